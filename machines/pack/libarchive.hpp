// libarchive.hpp: loads libarchive on first use. It depends on libxml2 and ICU, which would add 40 MB to every command.
#pragma once
#include <stdexcept>
#include <string>

#if __has_include(<archive.h>)
#include <archive.h>
#include <archive_entry.h>
#endif
#include <dlfcn.h>

namespace faultline::tools {

inline constexpr const char* libarchive_is_missing =
    "this program was built without libarchive; install libarchive-dev, and build again";

inline void* libarchive_symbol(const char* name) {
  void* const library = dlopen("libarchive.so.13", RTLD_NOW | RTLD_LOCAL);
  if (void* const symbol = library ? dlsym(library, name) : nullptr) return symbol;
  throw std::runtime_error(std::string("cannot load libarchive (Debian package libarchive13): ") + dlerror());
}
#define LIBARCHIVE(function) reinterpret_cast<decltype(&(function))>(libarchive_symbol(#function))

}  // namespace faultline::tools
