# shellcheck shell=bash
# A part of tools/setup.

# The engine for WebAssembly programs (nodes/wasm). Faultline loads it when a scenario names the first such program. The
# package index of Python has it for these two processors.
fetch_wasmtime() {
  local version=50.0.1 cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline
  local engine=$cache/libwasmtime-$version.so part
  if [[ -e $engine ]]; then return; fi
  python3 -m pip --version >/dev/null 2>&1 || install_packages python3-pip ca-certificates
  say "fetching the engine Wasmtime $version, 10 MB"
  mkdir -p "$cache"
  part=$(mktemp -d "$cache/part.XXXXXX")
  # shellcheck disable=SC2064  # $part is local
  trap "rm -r '$part'" EXIT
  echo "wasmtime==$version" \
    --hash=sha256:cc14c3a17654e0394e0225b11813532ef0cd7bd1e222a0c5494cdedaabeddac4 \
    --hash=sha256:675484e525c028dc02762b777f1db4477ea70caa3fec6775426daff4d64edfb1 >"$part/wanted"
  python3 -m pip download -q --disable-pip-version-check --no-deps --only-binary=:all: --require-hashes \
    -d "$part" -r "$part/wanted"
  python3 -m zipfile -e "$part"/wasmtime-*.whl "$part/unpacked"
  mv "$part"/unpacked/wasmtime/linux-*/_libwasmtime.so "$engine"
}
