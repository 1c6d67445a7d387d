// algorithms_page.hpp: makes docs/reference/algorithms.md.
#pragma once
#include <iosfwd>

namespace faultline::cli {

/// Prints every port with its algorithms as Markdown.
void print_algorithms(std::ostream&);

}  // namespace faultline::cli
