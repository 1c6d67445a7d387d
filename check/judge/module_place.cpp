#include "check/judge/module_place.hpp"

namespace faultline {

std::string place_without_keys(std::string_view module) {
  std::string place;
  int depth = 0;
  for (char c : module) {
    if (c == ']') --depth;
    if (depth <= 0) place += c;
    if (c == '[') ++depth;
  }
  return place;
}

}  // namespace faultline
