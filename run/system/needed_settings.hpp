// needed_settings.hpp: restarts a command with the settings that its first attempt has found to be necessary.
#pragma once
#include <string>
#include <vector>

#include "sim/core/words.hpp"

namespace faultline {

/// Thrown instead of a result. It is no std::exception, so no handler of errors catches it.
struct NeededSettings {
  std::vector<std::string> values;  ///< for --set

  std::string note() const {
    return "note: a thread waits in a loop without syscalls, so Faultline starts again with " + enumerate(values);
  }
};

}  // namespace faultline
