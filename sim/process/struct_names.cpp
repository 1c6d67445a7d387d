#include "sim/process/struct_names.hpp"

namespace faultline {

std::string_view name_of_struct(const StructType& type) {
  std::string_view name = type.name;
  for (int depth = 0; !name.empty() && (depth > 0 || name.back() == '>'); name.remove_suffix(1)) {
    if (name.back() == '>') ++depth;
    if (name.back() == '<') --depth;
  }
  return name.substr(name.rfind(':') + 1);
}

std::vector<const StructType*> structs_sent_by(const Algorithm& algorithm) {
  std::vector<const StructType*> all;
  for (const Type* message : algorithm.messages) message->list_structs(all);
  return all;
}

}  // namespace faultline
