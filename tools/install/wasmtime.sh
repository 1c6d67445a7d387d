# shellcheck shell=bash
# A part of tools/setup.

# The engine for WebAssembly programs (nodes/wasm). Faultline loads it when a scenario names the first such program. The
# package index of Python has it for these two processors.
fetch_wasmtime() {
  local version=51.0.0 cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline
  local engine=$cache/libwasmtime-$version.so part
  if [[ -e $engine ]]; then return; fi
  python3 -m pip --version >/dev/null 2>&1 || install_packages python3-pip ca-certificates
  say "fetching the engine Wasmtime $version, 10 MB"
  mkdir -p "$cache"
  part=$(mktemp -d "$cache/part.XXXXXX")
  # shellcheck disable=SC2064  # $part is local
  trap "rm -r '$part'" EXIT
  echo "wasmtime==$version" \
    --hash=sha256:cb4a48bae3de3c0ca99a67e05debbe4bfe48bea7f25ac71ee42fb3fd681ef93c \
    --hash=sha256:4c1ea115c98b1b0fe6dca5f7feb72691ec570fd153a6f9402920233118cacadb >"$part/wanted"
  python3 -m pip download -q --disable-pip-version-check --no-deps --only-binary=:all: --require-hashes \
    -d "$part" -r "$part/wanted"
  python3 -m zipfile -e "$part"/wasmtime-*.whl "$part/unpacked"
  mv "$part"/unpacked/wasmtime/linux-*/_libwasmtime.so "$engine"
}
