#include <spdlog/fmt/fmt.h>

#include "explain/export/tla_run.hpp"

namespace faultline::explain::tla {
namespace {

std::string to_expression(const Json& value) {
  if (!value.is_array()) return value.dump();
  std::string items;
  for (const Json& item : value) items += (items.empty() ? "" : ", ") + to_expression(item);
  return "<<" + items + ">>";
}

}  // namespace

const Action& Run::question_of(const Action& action) const {
  if (!action.received)
    throw OutsideSpecification("record " + std::to_string(action.record) + " is not a response to any message");
  return actions[*action.received];
}

std::set<std::uint32_t> Run::find_restarted_senders() const {
  std::set<std::uint32_t> senders, restarted, found;
  for (const Action& a : actions) {
    if (a.kind == Kind::Restart && senders.contains(a.process)) restarted.insert(a.process);
    if (a.kind != Kind::Send) continue;
    senders.insert(a.process);
    if (restarted.contains(a.process)) found.insert(a.process);
  }
  return found;
}

void Translation::add(const Action& action, const char* event, const Json& fields) {
  std::string text = "[event |-> \"" + std::string(event) + "\", process |-> " + std::to_string(action.process);
  for (const auto& field : fields.items()) text += ", " + field.key() + " |-> " + to_expression(field.value());
  events.push_back(text + ", record |-> " + std::to_string(action.record) + "]");
}

void Translation::add_once(const Action& action, const char* event, const Json& fields) {
  if (added_[action.process].insert(event + fields.dump()).second) add(action, event, fields);
}

std::size_t Translation::number_of(const Json& value) {
  return values_.emplace(value.dump(), values_.size() + 1).first->second;
}

std::string to_range(std::uint64_t first, std::uint64_t last) {
  return std::to_string(first) + " .. " + std::to_string(last);
}

std::string to_set(const std::set<std::uint32_t>& numbers) { return fmt::format("{{{}}}", fmt::join(numbers, ", ")); }

}  // namespace faultline::explain::tla
