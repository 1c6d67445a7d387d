#include "sim/process/handler_call.hpp"

namespace faultline {

static std::string with_value(std::string_view type, std::string value) {
  constexpr std::size_t longest = 200;
  if (value.size() > longest) {
    std::size_t end = longest;
    while ((static_cast<unsigned char>(value[end]) & 0xc0) == 0x80) --end;  // not inside a character
    value.replace(end, std::string::npos, "...");
  }
  return std::string(type) + value;
}

std::string describe_handler(const Module& module, const std::string& event) {
  return "the handler of " + std::string(module.algorithm().name) + " for " + event;
}

std::string describe_event(const Type& type, const void* value) {
  json::Writer out;
  type.put(out, value);
  return with_value(type.name, std::move(out.out));
}

std::string describe_input(std::uint32_t type, std::string_view body, ProcessId from) {
  const Type* const known = find_type(type);
  json::Writer out;
  const std::string what =
      known && known->json(body, out) ? with_value(known->name, std::move(out.out)) : "that cannot be read";
  return from == nobody ? "the timer " + what : "the message " + what + " from process " + std::to_string(index(from));
}

std::string describe_handler(const Process& process, std::string_view wire, ProcessId from) {
  Wire parts;
  if (!parts.read(wire)) return "the handler for a message that is cut short";
  const std::string event = describe_input(parts.type, parts.body, from);
  const Module* const module = process.at(parts.path);
  return module ? describe_handler(*module, event) : "the handler of a new instance for " + event;
}

}  // namespace faultline
