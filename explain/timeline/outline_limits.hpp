// outline_limits.hpp: how much text a RunLog with Scope::Outline keeps.
#pragma once
#include <cstddef>

namespace faultline::explain {

/// An outline keeps at most this many calls, and as many distinct log lines. Typical ones then take about 50 MB.
inline constexpr std::size_t most_texts_in_outline = 100'000;

}  // namespace faultline::explain
