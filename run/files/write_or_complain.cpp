#include "run/files/write_or_complain.hpp"

#include "run/console/problems.hpp"
#include "run/files/files.hpp"

namespace faultline {

bool write_or_complain(const std::string& file, const std::string& text, const Console& console) {
  const auto problem = write_file(file, text);
  if (problem) complain(*problem, console);
  return !problem;
}

}  // namespace faultline
