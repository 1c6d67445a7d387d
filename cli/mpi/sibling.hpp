// sibling.hpp: finds the program that simulates, and that the same build has made: `faultline` for `faultline-mpi`.
//
// The file of a sweep names the executable that has made each run. The two programs have the same protocols and the
// same engine, so one of them may go on where the other one has stopped.
#pragma once
#include <cstdint>

namespace faultline::cli {

/// The ID that the linker has given to the sibling, in hexadecimal digits. faultline_program() generates this function
/// (cmake/program.cmake). In a program that was linked in another way, it returns "".
const char* link_id_of_sibling();

/// Returns the build_id() of the sibling if it is in the folder of this program, and else that of this program.
std::uint64_t build_id_of_sibling();

}  // namespace faultline::cli
