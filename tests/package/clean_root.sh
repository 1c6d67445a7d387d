# shellcheck shell=bash
# Creates a clean Debian 12 in $root, below the temporary directory $work. `inside SCRIPT` runs a script there.
#
# debootstrap fills the directory, so this needs root, debootstrap and a Debian mirror. Without them the test is
# skipped. FAULTLINE_CLEAN_ROOT names such a directory that exists already; it is copied.
skip() { echo "skipped: $1"; exit 77; }
((EUID == 0)) || skip "only root can make a clean system"
work=$(mktemp -d)
root=$work/root
clean_up() {
  umount "$root/proc" "$root/sys" "$root/dev/pts" 2>/dev/null || true
  rm -rf --one-file-system "$work"
}
trap clean_up EXIT

if [[ ${FAULTLINE_CLEAN_ROOT:-} ]]; then cp -a "$FAULTLINE_CLEAN_ROOT" "$root"
else
  command -v debootstrap >/dev/null || skip "debootstrap is missing"
  debootstrap --variant=minbase bookworm "$root" >"$work/log" 2>&1 || skip "no Debian mirror: $(tail -n 1 "$work/log")"
fi
mount -t proc proc "$root/proc"
mount -t sysfs sysfs "$root/sys"  # Open MPI looks there for cores
mount -t devpts -o newinstance,ptmxmode=666 devpts "$root/dev/pts"  # the test linux compares terminals with the host's
inside() {
  chroot "$root" env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive HOME=/root \
    bash -euc "$1"
}

# copy_installation DIRECTORY: copies a toolchain of this host, which Debian 12 lacks, to the same path in the root.
copy_installation() {
  [[ $1 != /usr ]] || skip "a toolchain of this host is part of its system, so it cannot be copied"
  mkdir -p "$root$1"
  cp -a "$1/." "$root$1"
}

add_python() {
  local prefix
  prefix=$(python3 -c 'import os, sys; print(os.path.realpath(sys.base_prefix))')
  copy_installation "$prefix"
  ln -sf "$prefix/bin/python3" "$root/usr/local/bin"
}

add_gcc_and_cmake() {
  local runtime cmake program
  runtime=$(readlink -f "$(g++ -print-file-name=libstdc++.so.6)") cmake=$(readlink -f "$(command -v cmake)")
  copy_installation "${runtime%%/lib*}"
  copy_installation "${cmake%/bin/cmake}"
  for program in cc gcc c++ g++ cmake ctest; do cp -P "$(command -v $program)" "$root/usr/local/bin"; done
  dirname "$runtime" >"$root/etc/ld.so.conf.d/00-gcc.conf"
  inside ldconfig
}
