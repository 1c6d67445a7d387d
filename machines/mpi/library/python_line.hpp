// python_line.hpp: the source line of a call through mpi4py, whose return address lies in the extension module.
#pragma once
#include <string>

namespace faultline::libmpi {

/// Such as "ring.py:7". Empty unless the thread runs Python code. It takes the GIL.
std::string python_line();

}  // namespace faultline::libmpi
