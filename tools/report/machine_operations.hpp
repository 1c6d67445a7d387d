// machine_operations.hpp: the operations of the clients of machines in words, for the story and the page.
#pragma once
#include <map>

#include "check/history/history.hpp"
#include "check/judge.hpp"
#include "check/machine_history.hpp"
#include "tools/trace/machine_words.hpp"

namespace faultline::tools {

/// Must get all records of a run, and then its judge.
class MachineOperations final : public Sink {
 public:
  struct Told {
    std::uint64_t record = 0;  ///< of its end; of its beginning if it has no end
    Time at{};
    ProcessId client{};
    std::string text;  ///< such as: db0 acknowledges write("k0", 3) of client1
    bool is_impossible = false;
  };

  explicit MachineOperations(const Scenario&);
  void add(const Record&) override;
  void see(const Judge&);

  /// Is the record an event of the history?
  bool is_event(const Record&) const;
  /// The server that the event at this position of the trace names; nobody if it names none.
  ProcessId server_at(std::uint64_t record) const;
  /// The server that has answered the operation with this number, or that was asked; empty if no line names it.
  std::string server_of(std::size_t operation) const;
  /// The position in the trace of the event that ends the operation, or else of the one that begins it.
  std::uint64_t record_of(std::size_t operation) const;
  std::optional<std::size_t> impossible() const { return places_.impossible; }
  /// The operation that cannot be, and those that show it. If there are few, also all others but the final reads.
  std::vector<Told> tell() const;

 private:
  /// The two notes of an operation. MachineHistory has only the positions of their steps.
  struct Notes {
    std::uint64_t invoked = 0;
    std::optional<std::uint64_t> ended{};
  };

  Told told(std::size_t operation) const;

  const MachineNames names_;
  std::vector<bool> has_history_;  // by process
  std::uint64_t records_ = 0;
  std::map<std::uint64_t, ProcessId> servers_;                // by position in the trace
  std::multimap<std::pair<ProcessId, Time>, Notes> notes_;    // by the machine and the time of the invocation
  std::map<std::pair<ProcessId, std::string>, Notes*> open_;  // by machine, and "process" and command of the line
  history::History history_;
  MachineHistory places_;
};

/// An event of the history without its client, such as "asks db0: write k0 3" or "gets ok from db0: read k0 null".
std::string words_for_history_line(std::string_view line);

}  // namespace faultline::tools
