# shellcheck shell=bash disable=SC2034,SC2154  # `check` sets name, ranks and faultline, and uses the other variables
# What the cases of `check` share: starting ranks, and replaying their recordings.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1
# Give the ranks real-time priority if possible. Otherwise a busy machine breaks the timing assumptions of the run.
first=()
if chrt -f 1 true 2>/dev/null; then first=(chrt -f 1); fi
# Ranks may exit without MPI_Finalize, which would hang after another rank has died. Open MPI 4 reads the first setting,
# and Open MPI 5 the second.
may_die=(--mca orte_allowed_exit_without_sync 1 --mca prte_allowed_exit_without_sync 1)
mpirun=(timeout -k 5 60 mpirun --oversubscribe "${may_die[@]}" --bind-to none)
start=("${first[@]}" "${mpirun[@]}")

fail() {
  echo "$name: $1"
  tail -n 200 "$work"/out "$work"/err "$work"/replay 2>/dev/null || true
  exit 1
}
need_cluster() {
  local reason
  reason=$(tools/cluster permitted 2>&1) || { echo "skipped: ${reason#cluster: }"; exit 77; }
}
# mpi RANKS ARGUMENTS...: its exit code goes to `code`; never waits for ever.
mpi() {
  local n=$1
  shift
  code=0
  "${start[@]}" -n "$n" "$ranks" "$@" >"$work/out" 2>"$work/err" </dev/null || code=$?
  ((code != 124 && code != 137)) || fail "it hangs"
}
# The same in the background, for a case that disturbs it.
mpi_in_background() {
  "${start[@]}" -n "${ranks_in_background:-5}" "$ranks" "$@" >"$work/out" 2>"$work/err" </dev/null &
  job=$!
}
# Waits for a rank to be in the middle of its run; its process.
wait_for_rank() {
  local i
  for ((i = 0; i < 200; i++)); do
    if [[ -s $work/r/rank-$1.pid ]]; then sleep 2; cat "$work/r/rank-$1.pid"; return; fi
    sleep 0.1
  done
}
# Waits for a rank to have its share of a campaign; its process, the child of what mpirun has started.
wait_for_worker() {
  local i rank
  for ((i = 0; i < 300; i++)); do
    rank=$(pgrep -P "$(cat "$work/pid-$1" 2>/dev/null)" 2>/dev/null) || true
    if [[ $rank ]] && pgrep -P "$rank" >/dev/null; then echo "$rank"; return; fi
    sleep 0.05
  done
}
same_campaign() {
  local real_time='"(real_|baseline_)?seconds"'
  diff <(grep -Ev "$real_time" "$work/alone") <(grep -Ev "$real_time" "$work/out") \
    >"$work/diff" || fail "ranks find something else than one process: $(cat "$work/diff")"
}
expect_verdict() { grep -q "$1" "$work/out" || fail "found no '$1'"; }
replay_exactly() {
  local again=0
  rm -f "$work/again.json"  # it may be a saved failure
  "$faultline" replay "$work/r" --trace "$work/trace" --to-scenario "$work/again.json" \
    >"$work/replay" 2>"$work/replay.err" || again=$?
  ((again == ${1:-0})) || fail "the replay has exit code $again"
  grep -q '^replayed exactly' "$work/replay" || fail "the replay is not exact"
  diff <(grep -v '^  took' "$work/out") <(grep -v '^  took' "$work/replay") >"$work/diff" ||
    fail "the replay tells another story: $(cat "$work/diff")"
  "$faultline" export "$work/trace" --format jsonl >"$work/jsonl" || fail "the trace cannot be exported"
  again=0
  "$faultline" run "$work/again.json" >"$work/again" 2>"$work/again.err" || again=$?
  if grep -q '^  extended ' "$work/again"; then  # only a simulation can continue until liveness is decided
    ((again == 0)) || fail "the extended scenario has exit code $again"
    diff -b <(grep '^  digest ' "$work/replay") <(grep '^  digest ' "$work/again") || fail "the digests differ"
    return
  fi
  ((again == ${1:-0})) || fail "as a scenario it has exit code $again"
  diff <(grep -v '^  took\|^replayed exactly' "$work/replay") <(grep -v '^  took' "$work/again") >"$work/diff" ||
    fail "as a scenario it tells another story: $(cat "$work/diff")"
}

expect_gossip() {
  expect_verdict 'processes crashed: 50'
  expect_verdict 'partition .* messages cut: [1-9]'
  "$faultline" replay "$work/r" >"$work/replay" || fail "the replay fails"
  grep -q '^replayed exactly' "$work/replay" || fail "the replay is not exact"
  diff <(grep '^  digest' "$work/out") <(grep '^  digest' "$work/replay") || fail "the digests differ"
}
