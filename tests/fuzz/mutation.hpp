// mutation.hpp: the changes that the quick tests make to valid inputs. libFuzzer has changes of its own.
#pragma once
#include <string>

#include "sim/core/random.hpp"

namespace faultline::fuzz {

/// Makes one to three changes. It flips bits, cuts, removes and repeats parts, and puts in extreme numbers and pieces
/// of syntax.
std::string mutated(std::string bytes, Draws&);

}  // namespace faultline::fuzz
