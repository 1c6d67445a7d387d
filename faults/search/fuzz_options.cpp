#include "faults/search/fuzz_options.hpp"

#include <stdexcept>

#include "sim/core/random.hpp"

namespace faultline {

std::string_view name_of(Strategy strategy) {
  switch (strategy) {
    case Strategy::Swarm:
      return "swarm";
    case Strategy::Guided:
      return "guided";
    case Strategy::Priorities:
      return "pct";
    case Strategy::Mixed:
      return "mixed";
    case Strategy::Aimed:
      return "aimed";
  }
  throw std::logic_error("no such strategy");
}

std::uint64_t seed_of_run(const FuzzOptions& options, std::uint64_t run) {
  return run > 0 && options.second_seed ? *options.second_seed + (run - 1) : options.seed + run;
}

std::uint64_t independent_second_seed(std::uint64_t seed) {
  return seed == 1 ? 2 : Key(seed, stream("campaign")).value >> 12;  // small enough for each reader of JSON
}

}  // namespace faultline
