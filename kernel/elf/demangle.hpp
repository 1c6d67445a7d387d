// demangle.hpp: the names of C++ and Rust functions, from their symbols.
#pragma once
#include <string>

namespace faultline::kernel {

/// The name as the source writes it, but for Rust without generic arguments. Any other symbol stays as it is.
std::string demangle(const std::string& symbol);

}  // namespace faultline::kernel
