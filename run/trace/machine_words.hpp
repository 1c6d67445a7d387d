// machine_words.hpp: the names of machines and their packets in words, for reports, logs, pages and exports.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "sim/machines/packet.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/trace/record.hpp"

namespace faultline {

/// The names of the machines of a scenario. It is empty if the scenario has none.
class MachineNames {
 public:
  MachineNames() = default;
  explicit MachineNames(const Scenario&);
  /// For the scenario of a trace, which may be damaged.
  static MachineNames in_text(const std::string& scenario);

  bool empty() const { return names_.empty(); }
  const std::vector<std::string>& all() const { return names_; }
  std::optional<std::string> find(ProcessId) const;
  /// Such as "etcd2". It is "p2" for a process that is no machine.
  std::string of(ProcessId) const;
  /// Capitalizes a sentence, unless it begins with a name.
  std::string capitalize(const std::string& sentence) const;

 private:
  std::vector<std::string> names_;  // by process
};

/// The packet of a Send, or of a Deliver that was corrupted. Nothing for any other record.
std::optional<Packet> packet_of(const Record&);
/// Such as: port 40001 to 2379, 1234 bytes "GET /health HTTP/1.1\r\n"... Only readable bytes are shown.
std::string packet_text(const Packet&);
/// What the Send of an MPI rank says, such as "tag 7: 1, 2, 3". Nothing for any other record.
std::optional<std::string> text_of_mpi_frame(const Record&);
/// Is it a line that a program wrote, or a remark in the log of its machine? The notes of actors are neither.
inline bool is_log_note(const MachineNames& names, const Record& r) { return r.kind == Kind::Note && !names.empty(); }

/// Is it the Crash of a fault that ends only the programs, and not the power?
bool is_kill_record(const Record&);
/// The line that a record adds to the log of its machine, if any. Faultline's own remarks are in square brackets.
std::optional<std::string> line_of_machine_log(const Record&);
/// A remark of Faultline that belongs into the story of a run: what a disk has lost, an upgrade, or a stall.
struct MachineRemark {
  std::string text;  ///< without its brackets
  bool is_stall = false;
  Duration lasts{};             ///< of a stall
  std::string upgrade{};        ///< such as "upgrade 1", if one starts
  bool is_preemption = false;   ///< the stall is between two syscalls
  std::string without_place{};  ///< `text` of a stall whose stack is shown
};
std::optional<MachineRemark> remark_for_story(std::string_view note);
/// Is it the Send of an acknowledgement, or the SetTimer with which a machine goes on? Both are too many to be shown.
bool is_routine_of_machine(const Record&);

}  // namespace faultline
