#!/bin/sh
# ci.sh [TIME]: what a build server does. It runs the saved failures in regressions/, then the scenario, and then
# searches for new failures, for ten minutes or for TIME. The reports are in results/. To keep a failure as a test, move
# it from results/failures/ to regressions/.
set -eu
cd "$(dirname "$0")"
program=${FAULTLINE:-faultline}  # set FAULTLINE if PATH does not have the program
rm -rf results
mkdir results

# The exit code is that of the first step that fails, but 3 (inconclusive) gives way to a later one.
code=0
failed() {
  if [ "$code" -eq 0 ] || [ "$code" -eq 3 ]; then code=$1; fi
}
if [ -d regressions ] && [ -n "$(find -L regressions -iname '*.json*')" ]; then
  "$program" run regressions --regression --junit results/regressions.xml || failed $?
fi
"$program" run new-scenario.json --junit results/run.xml || failed $?
if [ "$code" -ne 0 ]; then
  "$program" report new-scenario.json --out results/run.html || true
fi
seed=${BUILD_NUMBER:-${GITHUB_RUN_NUMBER:-${CI_PIPELINE_IID:-1}}}
"$program" fuzz new-scenario.json --seed "$seed" --for "${1:-10m}" \
  --out results/failures --junit results/fuzz.xml || failed $?
if [ -d results/failures ]; then
  "$program" report results/failures --out results/failures.html || failed $?
fi
exit "$code"
