#include "check/history/read/workload_notes.hpp"

#include "check/history/read/history_line.hpp"

namespace faultline::history {

WorkloadNote read_workload_note(std::string_view note) {
  if (!note.starts_with('{')) return {};
  const HistoryLine line = parse_history_line(note);
  if (line.type != HistoryLine::Type::Invoke || line.is_final)
    return {.is_success = line.type == HistoryLine::Type::Ok};
  return {.request = MachineWorkload::Request{.function = line.function,
                                              .key = line.key,
                                              .value = line.value == "null" ? "" : line.value,
                                              .node = line.node}};
}

}  // namespace faultline::history
