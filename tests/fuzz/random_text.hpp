// random_text.hpp: random texts, bytes and choices for the samples of the targets.
#pragma once
#include <initializer_list>
#include <string>
#include <string_view>

#include "sim/core/random.hpp"

namespace faultline::fuzz {

std::string one_of(Draws&, std::initializer_list<std::string_view>);

/// At most `most` bytes of any value.
std::string random_bytes(Draws&, std::size_t most);
/// At most `most` characters as UTF-8, of each length. It has no control character and no byte order mark.
std::string random_line(Draws&, std::size_t most);
/// A number of 1 to `most` digits that does not begin with 0.
std::string random_digits(Draws&, std::size_t most);

/// The bytes that some editor makes of a text that is UTF-8 with LF: with other line ends, a byte order mark, or as
/// UTF-16.
std::string saved_by_editor(Draws&, std::string_view text);

}  // namespace faultline::fuzz
