// Recognizes ProgramChanged by its message, as programs had to while workers dropped the type.
#include "tools/nodes/programs.hpp"

namespace faultline::tools {

bool tells_of_changed_program(std::string_view message) {
  return message.find("a program of the scenario has changed while it ran") != message.npos;
}

}  // namespace faultline::tools
