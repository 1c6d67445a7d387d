// matrix_page.hpp: makes docs/reference/matrix.md, the assumption matrix.
#pragma once
#include <iosfwd>
#include <span>

#include "faults/generate/matrix.hpp"

namespace faultline::cli {

/// The row of the table for one algorithm without one assumption.
std::string matrix_row(const MatrixCell&);
/// Prints the page. `rows` is the number of rows that were asked for; it is larger than `cells` after an interrupt.
void print_matrix(std::span<const MatrixCell>, std::size_t rows, std::ostream&);

}  // namespace faultline::cli
