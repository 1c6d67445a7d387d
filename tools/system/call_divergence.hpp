// call_divergence.hpp: the first syscall in which two runs differ.
#pragma once
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline::tools {

struct CallDivergence {
  std::string machine{};
  std::uint64_t number = 0;                  ///< of the call on this machine, from 1
  Time at{};                                 ///< on the clock of the machine
  std::string a{}, b{};                      ///< the call in each run, in words
  std::string what{};                        ///< such as "the result differs"
  std::vector<std::string> before{};         ///< the last calls that were the same
  std::vector<std::string> changed_files{};  ///< of the host, which programs have read, and which changed meanwhile
};

}  // namespace faultline::tools
