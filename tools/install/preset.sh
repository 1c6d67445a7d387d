# shellcheck shell=bash
# A part of tools/faultline and tools/test: the build that both use.

# current_preset ROOT: prints `release` once the optimized program exists. Until then it installs clang and prints
# `quick`, which builds several times faster and computes the same results. FAULTLINE_PRESET overrides the choice.
current_preset() {
  if [[ ${FAULTLINE_PRESET:-} ]]; then
    echo "$FAULTLINE_PRESET"
  elif [[ -x $1/build/release/faultline ]] || ! is_debian; then
    echo release
  elif "$1/tools/setup" quick quick-compiler </dev/null; then
    echo quick
  else
    echo "faultline: continuing without these packages, so the first build takes longer" >&2
    echo release
  fi
}
