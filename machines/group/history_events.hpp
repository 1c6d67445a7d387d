// history_events.hpp: makes one history of the lines of all clients of a run.
#pragma once
#include <functional>
#include <map>
#include <variant>

#include "check/history/model.hpp"
#include "check/machines/machine_history.hpp"
#include "machines/group/history_lines.hpp"

namespace faultline {

/// A line that is meant as an event, and is none.
struct UnreadableEvent {
  std::string machine{}, text{}, why{};
  Time at{};
  std::uint64_t record = 0;
};

struct HistoryOfRun {
  history::History history{};
  MachineHistory of_machines{};
  std::vector<std::uint64_t> records{};         ///< the position in the trace of each event, by Moment::order - 1
  std::map<std::size_t, std::string> errors{};  ///< the member "error" of a "fail" or an "info", by operation
  std::vector<OperationContact> contacts{};     ///< by operation
  std::vector<Time> command_ends{};  ///< by operation: the end of the command that made it; Time::max() if it runs

  bool is_of_workload(std::size_t operation) const { return !contacts[operation].server.empty(); }

  /// Such as `; the usual error was "timed out"`, of the chosen operations. Empty if they have no errors.
  std::string usual_error(const std::function<bool(const history::Operation&)>& is_chosen) const;
};

class HistoryEvents {
 public:
  /// The machine has started, and has new clients from now on. Must be called before its first line.
  void boot(ProcessId, const std::string& name);
  void add(ProcessId, const HistoryReport::Line&, Time, std::uint64_t record);
  /// The open operations of a command, or of the whole machine, are not waited for any more.
  void end(ProcessId, std::optional<std::int32_t> command, Time);

  /// `initial` is JSON text, or empty. Returns the first wrong line, if there is one.
  std::variant<HistoryOfRun, UnreadableEvent> read(const history::Model&, const std::string& initial) const;

  /// One start of a command.
  struct Source {
    ProcessId machine{};
    std::uint32_t boot = 0;
    std::int32_t command = 0;
    auto operator<=>(const Source&) const = default;
  };
  struct Line {
    Source source{};
    std::string text{};
    Time at{};
    std::uint64_t record = 0;
    OperationContact contact{};
  };
  struct Writer {
    std::string name{};
    std::uint32_t boots = 0;
  };

 private:
  std::map<ProcessId, Writer> machines_;
  std::map<Source, Time> ends_;  // of each that has written a line; Time::max() while it runs
  std::vector<Line> lines_;
};

}  // namespace faultline
