// printed.hpp: the output of a report as a text.
#pragma once
#include <functional>
#include <sstream>
#include <string>

#include "run/console/console.hpp"

namespace faultline {

/// Returns what `print` prints, without colours and without the last line break.
inline std::string printed(const std::function<void(const Console&)>& print) {
  std::ostringstream text;
  print(Console{text, text});
  std::string all = text.str();
  if (all.ends_with('\n')) all.pop_back();
  return all;
}

}  // namespace faultline
