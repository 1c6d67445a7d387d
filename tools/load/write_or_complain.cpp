#include "tools/load/write_or_complain.hpp"

#include "tools/command_line/problems.hpp"
#include "tools/load/files.hpp"

namespace faultline::tools {

bool write_or_complain(const std::string& file, const std::string& text, const Console& console) {
  const auto problem = write_file(file, text);
  if (problem) complain(*problem, console);
  return !problem;
}

}  // namespace faultline::tools
