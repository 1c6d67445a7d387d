// pickle_text.hpp: shows the Python objects that mpi4py sends as bytes.
#pragma once
#include <string>
#include <string_view>

namespace faultline::libmpi {

/// Such as `{'term': 3, 'votes': [0, 2]}`, possibly cut. Empty unless the bytes are a pickle that consists of None,
/// booleans, 32-bit integers, floats, short strings, tuples, lists and dicts.
std::string pickle_text(std::string_view bytes);

}  // namespace faultline::libmpi
