#include "sim/process/unlisted.hpp"

#include <algorithm>

// An Unreadable effect has no event and no receiver. So its `value` is the Type that is not listed, and its `to` is
// `nobody` for a timer.

namespace faultline {
namespace {

bool is_in(std::span<const Type* const> list, const Type* type) { return std::ranges::contains(list, type); }

/// Changes nothing.
class PayloadFinder final : public Editor {
 public:
  std::vector<std::uint32_t> types;

  void payload(Payload& message) override { types.push_back(message.type()); }
  void flag(bool&) override {}
  void number(std::uint64_t&) override {}
  void process(ProcessId&) override {}
  void text(std::string&) override {}
  bool may_change(ProcessId) override { return false; }
  void sign(ProcessId&, std::optional<ProcessId>, std::uint32_t, std::string_view, std::string_view,
            std::string&) override {}
};

bool is_message_of_some_algorithm(const Type* type, const Deployment& deployment) {
  for (const auto& stack : deployment.stacks())
    for (const auto& [_, layer] : stack->layers())
      if (is_in(layer.algorithm->messages, type)) return true;
  return false;
}

/// The name of the type as the struct of the algorithm writes it: "Grant" for "LeaseLock::Grant".
std::string name_inside(const Algorithm& algorithm, const Type& type) {
  const std::string scope = std::string(algorithm.name) + "::";
  return std::string(type.name.substr(type.name.starts_with(scope) ? scope.size() : 0));
}

}  // namespace

void note_if_unlisted(Effect& e, std::uint32_t type, bool is_timer) {
  const Type* const known = find_type(type);
  const Algorithm& algorithm = e.module->algorithm();
  if (!known || is_in(is_timer ? algorithm.timers : algorithm.messages, known)) return;
  e.value = known;
  if (is_timer) e.to = nobody;
}

void note_if_unlisted(Effect& e, const Type& indication, const void* value) {
  const std::string bytes = indication.bytes_of(value);
  EventArena arena;
  PayloadFinder finder;
  if (const void* copy = arena.decode(indication, bytes)) indication.edit(const_cast<void*>(copy), finder);
  for (const std::uint32_t type : finder.types)
    if (!e.value) note_if_unlisted(e, type, false);
}

std::optional<std::string> explain_unlisted(const Effect& e, const Deployment& deployment) {
  const auto* const type = static_cast<const Type*>(e.value);
  if (!type) return std::nullopt;
  const bool is_timer = e.to == nobody;
  const bool may_be_foreign = !deployment.is_uniform() && is_message_of_some_algorithm(type, deployment);
  if (!is_timer && (deployment.has_liars() || may_be_foreign)) return std::nullopt;

  const Algorithm& algorithm = e.module->algorithm();
  const std::string list = is_timer ? "Timers" : "Messages";
  std::string line = "using " + list + " = types<";
  for (const Type* other : is_timer ? algorithm.timers : algorithm.messages)
    line += name_inside(algorithm, *other) + ", ";
  line += name_inside(algorithm, *type) + ">;";
  return std::string(is_timer ? "the timer " : "the message ") + std::string(type->name) + " is missing from the " +
         list + " of " + std::string(algorithm.name) + "; write `" + line + "`";
}

}  // namespace faultline
