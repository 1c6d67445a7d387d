# shellcheck shell=bash
# A part of tools/setup: installs packages of Debian.

is_debian() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

# quietly COMMAND...: shows the output of the command only if it fails.
quietly() {
  local output
  output=$("$@" </dev/null 2>&1) || { echo "$output"; return 1; }
}

# mirror_of LABEL: prints this system's mirror of the archive Debian or Debian-Security, if it has one.
# shellcheck disable=SC2016  # apt fills it in
mirror_of() { apt-get indextargets --format '$(REPO_URI)' "Label: $1" | sed -n 1p; }

# install_packages PACKAGE...: installs those that are missing. If it cannot, it tells the user how, and fails.
install_packages() {
  local installed missing=() package as_root=()
  if ! is_debian; then
    say "this is no Debian: there is no apt-get. Install by hand what Debian calls"
    say "  $*"
    return 1
  fi
  installed=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' "$@" 2>/dev/null || true)
  for package; do
    grep -qx "installed $package" <<<"$installed" || missing+=("$package")
  done
  if ((${#missing[@]} == 0)); then return; fi

  if ((EUID != 0)); then
    # Without a terminal sudo cannot ask for a password, so it must not need one.
    if command -v sudo >/dev/null && { [[ -t 0 ]] || sudo -n true 2>/dev/null; }; then
      as_root=(sudo)
    else
      say "packages are missing, and installing them needs root or sudo without a password. As root, run:"
      say "  apt-get update && apt-get install -y --no-install-recommends ${missing[*]}"
      return 1
    fi
  fi
  say "installing the Debian packages ${missing[*]}"
  local apt=("${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q -o DPkg::Lock::Timeout=300
    -o Dpkg::Use-Pty=0)
  local install=(install -y --no-install-recommends "${missing[@]}")
  quietly "${apt[@]}" update || return 1
  if [[ $(mirror_of Debian) && ! $(mirror_of Debian-Security) ]] && ! apt-get -s "${install[@]}" &>/dev/null; then
    apt_with_security_archive "${install[@]}"
  else
    quietly "${apt[@]}" "${install[@]}"
  fi
}

# apt_with_security_archive ARGUMENT...: runs the caller's ${apt[@]}, taking from the security archive only what the
# main archive lacks, such as clang-tidy 22. debootstrap omits that archive. The system's sources stay unchanged.
apt_with_security_archive() {
  local sources mirror release status=0
  sources=$(mktemp --suffix .list) mirror=$(mirror_of Debian)
  release=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  say "looking for the remaining packages in $release-security"
  echo "deb ${mirror%/}-security $release-security main" >"$sources"
  [[ ! -e /etc/apt/sources.list ]] || cat /etc/apt/sources.list >>"$sources"
  local command=("${apt[@]}" -o "Dir::Etc::SourceList=$sources")
  quietly "${command[@]}" update && quietly "${command[@]}" --target-release "$release" "$@" || status=1
  rm "$sources"
  return $status
}

# unpack_from_release RELEASE FOLDER PACKAGE...: unpacks packages of another release of Debian into FOLDER. It uses the
# mirror of this system, and changes neither its sources nor its packages. apt must not see the installed packages or
# the pins, because it would then choose a version that RELEASE does not have.
unpack_from_release() {
  local release=$1 to=$2 work mirror package status=0
  shift 2
  mirror=$(mirror_of Debian)
  [[ $mirror ]] || { say "apt knows no mirror of Debian. As root, run: apt-get update"; return 1; }
  mkdir -p "${to%/*}"
  work=$(mktemp -d "$to.XXXXXX")
  mkdir -p "$work/lists/partial" "$work/unpacked"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $release main" >"$work/sources.list"
  local apt=(apt-get -q -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=-
    -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work" -o Acquire::Languages=none
    -o Dir::State::Status=/dev/null -o Dir::Etc::Preferences=/dev/null -o Dir::Etc::PreferencesParts=/dev/null
    -o APT::Default-Release=)
  if quietly "${apt[@]}" update && (cd "$work" && quietly "${apt[@]}" download "$@"); then
    for package in "$work"/*.deb; do dpkg-deb --extract "$package" "$work/unpacked" || status=1; done
  else
    status=1
  fi
  if ((status == 0)); then mv -T "$work/unpacked" "$to"; fi
  rm -r "$work"
  return $status
}
