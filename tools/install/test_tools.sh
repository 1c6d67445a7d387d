# shellcheck shell=bash
# A part of tools/setup: installs the programs that the long parts of the tests run.

lint_packages=(git python3 clang-tidy-22 shellcheck flake8 mypy eslint node-typescript)
test_packages=(
  "${lint_packages[@]}"                                                  # the tests of tools/lint
  procps python3-pip ca-certificates
  python3-pandas                                                         # docs/guide/results.md
  python3-clang-19 libclang-19-dev                                       # tests/compatibility/declarations.py
  mkdocs                                                                 # tools/manual/site
  iproute2 iptables                                                      # tools/cluster
  chromium zsh fish                                                      # the page, and completion
  clang-format-19                                                        # tools/format
  clang-19 lld-19 wasi-libc libc++-19-dev-wasm32 libclang-rt-19-dev-wasm32     # programs in WebAssembly
  # For the presets clang and fuzz. It can upgrade the C library, which after a build invalidates the compiler cache.
  libclang-rt-19-dev
  python3-mpi4py                                                         # tests/libmpi
  libsqlite3-dev                                                         # tests/machines/disk_campaigns
  default-jre-headless maven                                             # tests/machines/systems
  tshark python3-pytest python3-pytest-xdist python3-venv patchelf       # pcap export, and the Python package
  gdb                                                                    # run --gdb
  valgrind time                                                          # bench/instructions, bench/peers
  debootstrap dpkg-dev file                                              # the Debian packages
)

# Go compiles to WebAssembly with WASI from version 1.21 on, and Debian 12 has 1.19. So we unpack the Go of Debian 13
# into the cache. tools/test puts the link `go` of the cache at the head of the path.
install_go() {
  local version=1.24 cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline platforms
  if [[ -x $cache/go/bin/go ]]; then return; fi
  platforms=$(go tool dist list 2>/dev/null || true)
  if [[ $platforms == *wasip1/wasm* ]]; then return; fi
  say "fetching Go $version of Debian 13, 50 MB"
  if [[ ! -d $cache/go-$version ]]; then
    unpack_from_release trixie "$cache/go-$version" "golang-$version-go" "golang-$version-src" || return 1
  fi
  ln -sfn "go-$version/usr/lib/go-$version" "$cache/go"
}

install_rust_target() {
  if ! command -v rustup >/dev/null || rustup target list --installed | grep -qx wasm32-wasip1; then return; fi
  say "adding the target wasm32-wasip1 to Rust"
  quietly rustup target add wasm32-wasip1
}

# Installs all that it can, and fails if something is left.
install_test_tools() {
  local status=0
  install_packages "${test_packages[@]}" || status=1
  install_go || status=1
  install_rust_target || status=1
  tools/setup release wasmtime || status=1
  unpack_servers || status=1
  return $status
}
