# shellcheck shell=bash
# A part of tools/setup: installs the programs that the long parts of the tests run.

lint_packages=(git clang-22 clang-tidy-22 shellcheck)
test_packages=(
  "${lint_packages[@]}"                                                  # the tests of tools/lint
  procps ca-certificates
  iproute2 iptables                                                      # tools/cluster
  chromium zsh fish                                                      # the page, and completion
  clang-format-22                                                        # tools/format
  clang-22 lld-22 wasi-libc libc++-22-dev-wasm32 libclang-rt-22-dev-wasm32     # programs in WebAssembly
  # For the presets with sanitizers. It can upgrade the C library, which after a build invalidates the compiler cache.
  libclang-rt-22-dev
  python3-mpi4py                                                         # tests/libmpi
  libsqlite3-dev                                                         # tests/machines/disk_campaigns
  openjdk-17-jre-headless                                                # Cassandra 5 runs on no later Java
  tshark patchelf                                                        # pcap export, and the Python wheel
  gdb                                                                    # run --gdb
  valgrind time                                                          # bench/instructions, bench/peers
  debootstrap dpkg-dev file                                              # the Debian packages
)

install_lint_tools() {
  install_packages "${lint_packages[@]}" &&
    install_python_packages flake8==7.5.0 mypy==2.5.0 pytest==9.2.0 &&  # the plugin uses the types of pytest
    install_node_packages eslint@10.17.0 @eslint/js@10.0.1 globals@17.16.0 typescript@7.1.2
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
  install_lint_tools || status=1
  install_python_packages pytest-xdist==3.9.0 pandas==3.1.2 mkdocs==1.6.1 || status=1
  require_version go 1.27 version || status=1
  require_version rustc 1.100 || status=1
  require_version javac 25 || status=1
  require_version mvn 3.10 || status=1
  install_rust_target || status=1
  tools/setup release wasmtime || status=1
  unpack_servers || status=1
  return $status
}
