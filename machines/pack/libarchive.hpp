// libarchive.hpp: loads libarchive on first use. It depends on libxml2 and ICU, which would add 40 MB of address space
// to every command, and a sixth to its start-up time.
#pragma once
#include <archive.h>
#include <archive_entry.h>
#include <dlfcn.h>

#include <stdexcept>
#include <string>

namespace faultline {

inline void* libarchive_symbol(const char* name) {
  void* const library = dlopen("libarchive.so.13", RTLD_NOW | RTLD_LOCAL);
  if (void* const symbol = library ? dlsym(library, name) : nullptr) return symbol;
  throw std::runtime_error(std::string("cannot load libarchive (Debian package libarchive13): ") + dlerror());
}
#define LIBARCHIVE(function) reinterpret_cast<decltype(&(function))>(libarchive_symbol(#function))

}  // namespace faultline
