// changed_inputs.hpp: the changes since a failure was saved that could have fixed its bug.
#pragma once
#include <string>
#include <vector>

namespace faultline::tools {

struct ChangedInputs {
  bool configuration = false;
  std::vector<std::string> files{}, variables{};
  bool empty() const { return !configuration && files.empty() && variables.empty(); }
};

}  // namespace faultline::tools
