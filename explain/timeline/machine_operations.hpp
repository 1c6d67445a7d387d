// machine_operations.hpp: the operations of the clients of machines in words, for the story and the page.
#pragma once
#include <map>
#include <set>

#include "check/history/history.hpp"
#include "check/judge/judge.hpp"
#include "check/machines/machine_history.hpp"
#include "run/trace/machine_words.hpp"

namespace faultline::explain {

/// Must get all records of a run, and then its judge.
class MachineOperations final : public Sink {
 public:
  struct Told {
    std::uint64_t record = 0;  ///< of its end; of its beginning if it has no end
    Time at{};
    ProcessId client{};
    std::string text;  ///< such as: db0 acknowledges write("k0", 3) of client1
    bool is_impossible = false;
    Time asked_at{};
    std::string open_invocation{};  ///< if its outcome is unknown, such as: client1 invokes write("k0", 3) on db0
  };
  /// An operation in a few words, for a diagram.
  struct Brief {
    ProcessId client{}, server = nobody;
    std::uint64_t invoked = 0;             ///< position in the trace
    std::optional<std::uint64_t> ended{};  ///< the same
    std::string call{};                    ///< such as: write("k0", 3)
    std::string result{};                  ///< such as "ok" or "nil"; empty unless it has succeeded
    bool has_failed = false;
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
  const std::string& summary() const { return places_.summary; }
  /// The operation that cannot be, and those that show it. If there are few, also all others but the final reads.
  std::vector<Told> tell() const;
  /// All operations, by their numbers.
  std::vector<Brief> in_brief() const;
  std::size_t count_final_reads() const;

 private:
  /// The two notes of an operation. MachineHistory has only the positions of their steps.
  struct Notes {
    std::uint64_t invoked = 0;
    std::optional<std::uint64_t> ended{};
  };

  /// The last crash of a machine.
  struct Crash {
    std::uint64_t position = 0, serial = 0;
    bool is_over = false;
  };

  void follow_crashes(const Record&, std::uint64_t position);
  bool has_crashed_after_answer(ProcessId server, ProcessId client, std::uint64_t invoked) const;
  ProcessId find_server(std::size_t operation) const;
  Told told(std::size_t operation) const;

  const MachineNames names_;
  std::vector<bool> has_history_;  // by process
  std::uint64_t records_ = 0;
  std::map<std::uint64_t, ProcessId> servers_;                // by position in the trace
  std::multimap<std::pair<ProcessId, Time>, Notes> notes_;    // by the machine and the time of the invocation
  std::map<std::pair<ProcessId, std::string>, Notes*> open_;  // by machine, and "process" and command of the line
  std::map<ProcessId, Crash> crashes_;
  std::map<std::pair<ProcessId, ProcessId>, std::uint64_t> delivered_;  // serial of the last Send, by its two ends
  std::set<std::uint64_t> after_crash_;  // positions of the answers whose server had crashed while they travelled
  history::History history_;
  MachineHistory places_;
};

/// An event of the history without its client, such as "asks db0: write k0 3" or "gets ok from db0: read k0 null".
std::string words_for_history_line(std::string_view line);

}  // namespace faultline::explain
