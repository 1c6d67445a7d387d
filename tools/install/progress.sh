# shellcheck shell=bash
# A part of tools/setup: the progress line of a build.
#
# Build steps range from milliseconds to minutes, so each step is weighted by the size of the sources that it compiles.
# The remaining time follows from the bytes per second that the build has achieved so far.

# The prefix that show_progress expects before each finished step, with the elapsed seconds.
export NINJA_STATUS='[step] %e '

# plan_build DIRECTORY TARGET...: prints "WEIGHT OBJECT" for each object file that ninja will compile.
plan_build() {
  local header_bytes=10000 # parsing the headers of a file takes about as long as compiling this much of our code
  local object unity_file sources bytes
  # A dry run of build.ninja itself stops at the step that would regenerate it.
  ninja -C "$1" -n -f <(echo 'include build.ninja') "${@:2}" 2>/dev/null | sed -n 's/.*Building CXX object //p' |
    while read -r object; do
      unity_file=$1/${object%.o}
      mapfile -t sources < <(sed -n 's/^#include "\(.*\)"/\1/p' "$unity_file" 2>/dev/null)
      bytes=$(cat "${sources[@]}" </dev/null 2>/dev/null | wc -c)
      echo "$((header_bytes + bytes)) $object"
    done
}

# show_progress DIRECTORY PLAN: reads the output of ninja. Updates one line on a terminal, and otherwise prints a line
# after each tenth of the work.
show_progress() {
  local -A weights
  local weight object total=0 finished=0 prefix elapsed step percent left line shown=0
  local least_percent=15 # before that, the steps that are still running distort the estimate too much
  while read -r weight object && [[ $object ]]; do
    weights[$object]=$weight
    total=$((total + weight))
  done <<<"$2"
  if ((total > 0)); then echo "faultline: building $1"; fi

  while read -r prefix elapsed step; do
    if [[ $prefix != '[step]' || $step != 'Building CXX object '* ]] || ((total == 0)); then continue; fi
    finished=$((finished + ${weights[${step#Building CXX object }]:-0}))
    percent=$((100 * finished / total))
    elapsed=${elapsed%[.,]*}
    line="faultline: $percent% after $elapsed s"
    if ((percent >= least_percent && percent < 100)); then
      left=$((elapsed * (total - finished) / finished))
      if ((left < 90)); then line+=", about $left s left"; else line+=", about $(((left + 30) / 60)) min left"; fi
    fi
    if [[ -t 1 ]]; then
      printf '\r%s\e[K' "$line"
    elif ((percent / 10 > shown)); then
      echo "$line"
      shown=$((percent / 10))
    fi
  done
  if [[ -t 1 ]] && ((finished > 0)); then echo; fi
}
