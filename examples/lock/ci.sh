#!/bin/sh
# ci.sh [TIME]: what a build server does. Builds the lock, runs its saved failures and its scenario, and looks for
# faults that break it, for ten minutes or for TIME. The folder results/ then has the reports and, if something failed,
# the scenario and its page.
set -eu
cmake -B build
cmake --build build
mkdir -p results
rm -f results/regressions.xml results/run.html results/failures.html  # not every job writes these

# The exit code is that of the first step that fails, but 3 (inconclusive) gives way to a later one.
code=0
failed() {
  if [ "$code" -eq 0 ] || [ "$code" -eq 3 ]; then code=$1; fi
}
if [ -d regressions ] && [ -n "$(find -L regressions -iname '*.json*')" ]; then
  build/lock run regressions --regression --junit results/regressions.xml || failed $?
fi
build/lock run lock.json --junit results/run.xml || failed $?
if [ "$code" -ne 0 ]; then
  build/lock report lock.json --out results/run.html || true
fi
seed=${BUILD_NUMBER:-${GITHUB_RUN_NUMBER:-${CI_PIPELINE_IID:-}}}
build/lock fuzz lock.json --seed "${seed:-1}" --for "${1:-10m}" \
  --out results/failures --junit results/fuzz.xml || failed $?
if [ -d results/failures ]; then
  build/lock report results/failures --out results/failures.html || true  # earlier ones may be fixed by now
fi
exit "$code"
