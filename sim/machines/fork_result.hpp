// fork_result.hpp: the outcome of forking a simulation together with its real programs.
#pragma once
#include <cstdint>
#include <string>

namespace faultline {

struct ForkResult {
  enum class Kind : std::uint8_t {
    Parent,  ///< this process is now a snapshot: it must outlive its branches, and run no event while one lives
    Child,   ///< this process is the branch
    NotNow,  ///< a program is in a transient state, so try again after some events
    Never,
  };
  Kind kind;
  int child = 0;         ///< for Parent: the process id of the branch
  std::string reason{};  ///< for NotNow and Never, which leave no branch and let the run continue
};

}  // namespace faultline
