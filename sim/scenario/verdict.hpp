// verdict.hpp: the result of a check, which a scenario may also expect.
#pragma once
#include <cstdint>

namespace faultline {

enum class Verdict : std::uint8_t { Ok, Violated, Inconclusive };

}  // namespace faultline
