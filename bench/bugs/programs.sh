# shellcheck shell=bash
# Functions for the `run` script of a system, beside those of the examples.

# shellcheck source=examples/systems/packages.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../../examples/systems/packages.sh"

# built_program NAME COMMAND...: runs the command with a last argument for its output, and prints the program's path.
# An unchanged program keeps its file, because a campaign may be running it.
built_program() {
  local program=$packages_cache/bench-$1
  mkdir -p "$packages_cache" && "${@:2}" "$program.$$" >&2 || return 2
  if cmp -s "$program.$$" "$program"; then rm "$program.$$"; else mv "$program.$$" "$program"; fi
  echo "$program"
}

# go_program NAME DIRECTORY: the same for a Go module.
go_program() {
  require_program go 'go.mod names the version' || return
  built_program "$1" env CGO_ENABLED=0 go -C "$2" build -buildvcs=false -o
}

# cargo_program DIRECTORY CRATE@VERSION: builds the directory's package `store` with the crate, and prints its path.
cargo_program() {
  local package=$1 installed
  installed=$(cached_packages cargo "$(cksum <"$package/src/main.rs")" "$2") && echo "$installed/bin/store"
}

# $package is that of cargo_program.
unpack_cargo() {
  require_program cargo 'see "Installation" in the Cargo Book' || return
  cp -r "$package/Cargo.toml" "$package/src" . && cargo add --quiet "$2" && cargo install --quiet --path . --root "$1"
}

# npm_packages NAME@VERSION...: a directory with node_modules.
npm_packages() { cached_packages npm '' "$@"; }

unpack_npm() {
  require_program npm 'Node.js 26' || return
  npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$1" "${@:2}"
}
