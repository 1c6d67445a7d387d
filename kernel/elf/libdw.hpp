// libdw.hpp: loads elfutils' libdw on first use, because most commands never need it, and a host may lack it.
#pragma once
#if __has_include(<elfutils/libdwfl.h>)
#define FAULTLINE_HAS_LIBDW
#include <dlfcn.h>
#include <dwarf.h>
#include <elfutils/libdwfl.h>

namespace faultline::nodes::os {

inline void* libdw_handle() {
  static void* const library = dlopen("libdw.so.1", RTLD_NOW | RTLD_LOCAL);
  return library;
}

}  // namespace faultline::nodes::os

#define LIBDW(function) reinterpret_cast<decltype(&(function))>(dlsym(libdw_handle(), #function))
#endif
