// Recognizes exceptions by their messages, as programs had to while workers dropped the type.
#include "check/checker_error.hpp"
#include "check/unknown_property.hpp"

namespace faultline {

bool tells_of_checker_error(std::string_view message) {
  return message.find(" has thrown an exception ") != message.npos;
}

bool tells_of_unknown_property(std::string_view message) {
  return message.find(" checks the unknown property ") != message.npos ||
         message.find(" judges the unknown property ") != message.npos;  // the text of the releases
}

}  // namespace faultline
