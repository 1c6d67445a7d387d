#include "check/history/workload_notes.hpp"

#include <nlohmann/json.hpp>

namespace faultline::history {

WorkloadNote read_workload_note(std::string_view note) {
  if (!note.starts_with('{')) return {};
  const auto is_shallow = [](int depth, nlohmann::json::parse_event_t, nlohmann::json&) { return depth <= 200; };
  const auto event = nlohmann::json::parse(note, is_shallow, false);
  if (!event.is_object()) return {};
  const auto text_of = [&](const char* member) {
    const auto found = event.find(member);
    return found != event.end() && found->is_string() ? found->get<std::string>() : std::string();
  };
  if (text_of("type") != "invoke" || event.contains("final?")) return {.is_success = text_of("type") == "ok"};
  const auto value = event.find("value");
  return {.request = MachineWorkload::Request{.function = text_of("f"),
                                              .key = text_of("key"),
                                              .value = value == event.end() || value->is_null() ? "" : value->dump(),
                                              .node = text_of("node")}};
}

}  // namespace faultline::history
