# shellcheck shell=bash
# Functions for the `run` script of a system. Each *_packages function unpacks its arguments into the cache on first
# use, and prints the directory. None needs root or starts a service. Assign the result before you export it, because
# `export NAME=$(...)` hides a failure.

packages_cache=${XDG_CACHE_HOME:-$HOME/.cache}/faultline/packages
packages_script=$(readlink -f "${BASH_SOURCE[0]}")

# maven_packages GROUP:ARTIFACT:VERSION...: the jars and their runtime dependencies, from Maven Central.
maven_packages() { cached_packages maven '' "$@"; }

# conda_packages NAME=VERSION...: an environment from conda-forge, with bin/ and lib/.
conda_packages() { cached_packages conda '' "$@"; }

# debian_packages NAME[=VERSION]...: the files of exactly these packages, such as usr/bin/, without dependencies.
debian_packages() { cached_packages debian "$(grep -s '^VERSION=' /etc/os-release)" "$@"; }

# python_packages NAME==VERSION...: a directory for PYTHONPATH, for the interpreter that python_program prints.
python_packages() {
  local python
  python=$(python_program) || return
  cached_packages python "$("$python" -c 'import sys; print(sys.implementation.cache_tag)')" "$@"
}

# Prints the interpreter behind $PYTHON or python3, so that machines need not run a wrapper such as a pyenv shim.
python_program() {
  require_program "${PYTHON:-python3}" 'apt install python3 python3-pip' || return
  "${PYTHON:-python3}" -c 'import sys; print(sys.executable)'
}

# require_program NAME HOW: fails with installation advice if the program is missing.
require_program() {
  command -v "$1" >/dev/null && return
  echo "$0: $1 is not in PATH; install it first ($2)" >&2
  return 2
}

# run_faultline ARGUMENT...: becomes $FAULTLINE, the Faultline of this checkout, or the faultline in PATH.
run_faultline() {
  local program=faultline of_checkout=${packages_script%/examples/systems/packages.sh}/tools/faultline
  if [[ -x $of_checkout ]]; then program=$of_checkout; fi
  program=${FAULTLINE:-$program}
  require_program "$program" 'or set FAULTLINE to its path' || exit
  # The commands that Faultline suggests must go through the script, which sets the scenario's variables.
  FAULTLINE_CALLED_AS=$0 exec -a "$0" "$program" "$@"
}

# cached_packages KIND PLATFORM PACKAGE...: calls unpack_KIND once for this platform and these packages. A conda
# environment cannot be renamed, so a marker file, written last, says that a directory is complete.
cached_packages() {
  local kind=$1 digest directory
  digest=$(printf '%s\n' "$@" | sha256sum)
  shift 2
  directory=$packages_cache/$kind-${1//[^A-Za-z0-9._]/-}-${digest:0:8}
  if [[ ! -e $directory/.complete ]]; then
    mkdir -p "$packages_cache" || return 2
    (
      flock 9 || exit
      [[ ! -e $directory/.complete ]] || exit 0
      echo "Unpacking $* into $directory"
      scratch=$(mktemp -d) || exit
      trap 'rm -rf "$scratch"' EXIT
      rm -rf "$directory"
      if ! (cd "$scratch" && "unpack_$kind" "$directory" "$@"); then
        rm -rf "$directory"
        echo "$0: cannot unpack $*"
        exit 1
      fi
      touch "$directory/.complete"
    ) 9>"$directory.lock" </dev/null >&2 || return 2
  fi
  echo "$directory"
}

# The unpack_KIND functions take DIRECTORY PACKAGE..., and run in an empty temporary directory.

unpack_maven() {
  local package group artifact version
  require_program mvn 'Maven 3.10' || return
  {
    echo '<project><modelVersion>4.0.0</modelVersion>'
    echo '<groupId>local</groupId><artifactId>packages</artifactId><version>1</version><dependencies>'
    for package in "${@:2}"; do
      IFS=: read -r group artifact version <<<"$package"
      echo "<dependency><groupId>$group</groupId><artifactId>$artifact</artifactId>"
      echo "<version>$version</version></dependency>"
    done
    echo '</dependencies></project>'
  } >pom.xml
  mvn --batch-mode --quiet --strict-checksums -DincludeScope=runtime \
    org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory="$1"
}

unpack_conda() {
  require_program micromamba 'see "Micromamba Installation" in the Mamba manual' || return
  # With --quiet, micromamba would not say why it fails.
  micromamba create --yes --root-prefix "$packages_cache/micromamba" --prefix "$1" \
    --override-channels --channel conda-forge "${@:2}" >log 2>&1 && return
  cat log
  echo "$0: to list the available versions, run: micromamba search --channel conda-forge ${2%%=*}"
  return 1
}

unpack_debian() {
  local package
  require_program apt-get 'these packages need Debian or Ubuntu' || return
  # If apt saw the installed packages, it could choose a version that no source offers.
  if ! apt-get download -qq -o Dir::State::Status=/dev/null -o Dir::Cache::pkgcache= "${@:2}"; then
    echo "$0: if the package lists are missing or outdated, run: sudo apt-get update"
    return 1
  fi
  for package in ./*.deb; do dpkg-deb --extract "$package" "$1" || return; done
}

# $python is that of python_packages: in another directory, pyenv might select another interpreter.
unpack_python() {
  if ! "$python" -m pip --version >/dev/null 2>&1; then
    echo "$0: $python has no pip; install it first (apt install python3-pip)"
    return 1
  fi
  PIP_ROOT_USER_ACTION=ignore "$python" -m pip install --quiet --disable-pip-version-check --target "$1" "${@:2}"
}
