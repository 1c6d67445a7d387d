#!/bin/sh
# ci.sh [TIME]: the CI job. It reruns the saved failures in regressions/, runs the scenario, and then fuzzes for TIME,
# by default ten minutes. It writes its reports to results/. To keep a failure as a regression test, move it from
# results/failures/ to regressions/.
set -eu
cd "$(dirname "$0")"
program=${FAULTLINE:-faultline}  # set FAULTLINE if the program is not in PATH
mkdir -p results
rm -f results/regressions.xml results/run.html results/failures.html  # not every job writes these

# The exit code is that of the first failed step, except that a later failure overrides 3 (inconclusive).
code=0
failed() {
  if [ "$code" -eq 0 ] || [ "$code" -eq 3 ]; then code=$1; fi
}
if [ -d regressions ] && [ -n "$(find -L regressions -iname '*.json*')" ]; then
  "$program" run regressions --regression --junit results/regressions.xml || failed $?
fi
"$program" run NAME.json --junit results/run.xml || failed $?
if [ "$code" -ne 0 ]; then
  "$program" report NAME.json --out results/run.html || true
fi
seed=${BUILD_NUMBER:-${GITHUB_RUN_NUMBER:-${CI_PIPELINE_IID:-1}}}
"$program" fuzz NAME.json --seed "$seed" --for "${1:-10m}" \
  --out results/failures --junit results/fuzz.xml || failed $?
if [ -d results/failures ]; then
  "$program" report results/failures --out results/failures.html || true  # earlier ones may be fixed by now
fi
exit "$code"
