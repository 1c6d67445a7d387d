# shellcheck shell=bash
# A part of tools/setup: checks the toolchains that the user provides, and installs packages of PyPI and npm in build/.

# require_version PROGRAM LEAST [ARGUMENT]: fails unless the first version that the program prints is LEAST or later.
require_version() {
  local found=''
  if [[ $("$1" "${3:---version}" 2>&1) =~ [0-9]+(\.[0-9]+)+ ]]; then found=${BASH_REMATCH[0]}; fi
  if [[ $found ]] && sort --version-sort --check=quiet <<<"$2"$'\n'"$found"; then return; fi
  say "needs $1 $2 or later in PATH, and found ${found:-none}; see docs/guide/install.md"
  return 1
}

# install_python_packages NAME==VERSION...: installs those that build/python lacks. Nothing else changes.
install_python_packages() {
  local package name missing=()
  require_version python3 3.15 || return
  for package; do
    name=${package%==*}
    compgen -G "build/python/lib/*/site-packages/${name//-/_}-${package#*==}.dist-info" >/dev/null ||
      missing+=("$package")
  done
  if ((${#missing[@]} == 0)); then return; fi
  say "installing the Python packages ${missing[*]} in build/python"
  quietly python3 -m venv build/python && quietly build/python/bin/python3 -m pip install "${missing[@]}"
}

# install_node_packages NAME@VERSION...: installs them in build/node, unless it has exactly these.
install_node_packages() {
  require_version node 26 || return
  if grep -qsxF "$*" build/node/installed; then return; fi
  say "installing the npm packages $* in build/node"
  mkdir -p build/node
  quietly npm install --prefix build/node --no-audit --no-fund --ignore-scripts "$@" && echo "$*" >build/node/installed
}
