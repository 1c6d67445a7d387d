#include "sim/process/struct_names.hpp"

#include <algorithm>

namespace faultline {

std::string_view name_of_struct(const Type& type) {
  std::string_view name = type.name;
  for (int depth = 0; !name.empty() && (depth > 0 || name.back() == '>'); name.remove_suffix(1)) {
    if (name.back() == '>') ++depth;
    if (name.back() == '<') --depth;
  }
  return name.substr(name.rfind(':') + 1);
}

std::vector<std::string> names_of_sent_structs(const Stack& stack) {
  std::vector<std::string> names;
  for (const auto& [_, layer] : stack.layers()) {
    if (layer.algorithm->port->traits.carries_messages) continue;
    for (const Type* message : layer.algorithm->messages) {
      std::vector<const Type*> types;
      message->list_structs(types);
      for (const Type* type : types) names.emplace_back(name_of_struct(*type));
    }
  }
  std::ranges::sort(names);
  return names;
}

}  // namespace faultline
