// system_view.hpp: what the commands and reports need to know about the system under test.
//
// This is the command line's counterpart of faults/target.hpp. The defaults describe actors, and each other kind of
// system overrides what differs. Only system_view.cpp knows which kinds exist.
#pragma once
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

class MachineNames;
namespace tools::explain {
struct Entry;
struct Run;
}  // namespace tools::explain
struct TargetDescription;

struct SystemView {
  // ---- vocabulary
  std::string process = "process", processes = "processes";
  std::string traffic_heading = "Messages";
  std::string unanswered = "without a response";
  /// Such as "3 processes of Raft".
  std::string (*summary)(const Scenario&) = nullptr;
  std::string (*message_name)(const std::string& type) = nullptr;
  /// Such as "process 2 crashes".
  std::string (*fault_sentence)(const Fault&) = sentence;

  /// What a campaign with the default fault model leaves out.
  std::string campaign_note{};

  // ---- what a run records
  bool has_port = true;          ///< the engine makes the requests, and can refuse one before it starts
  bool has_event_queues = true;  ///< events wait at a busy process
  bool has_instant_disk = true;  ///< storage takes no time unless the scenario says so
  bool notes_are_log_lines = false;
  /// Explains why runs lack this value of a sweep. Empty if they measure it.
  std::string (*why_not_measured)(const Scenario&, const std::string& value) = nullptr;

  // ---- how a run is explained
  bool has_decodable_messages = true, has_readable_state = true;
  bool has_client_processes = false;      ///< clients are always processes of their own, and report operations in notes
  bool prints_timeline = false;           ///< in `run`, because a violation is hard to understand without one
  bool has_messages_in_timeline = false;  ///< of `run`, which must then keep all events
  std::size_t longest_value = 60;         ///< in a sentence of the HTML report
  /// Adds the timeline entries that only this kind of system has.
  void (*add_entries)(const tools::explain::Run&, std::vector<tools::explain::Entry>&) = nullptr;

  // ---- what a run depends on
  std::string inputs = "the protocol";
  bool depends_on_host = false;  ///< on its files, CPU and ptrace, so any change can shift the whole run
  std::vector<std::string> (*program_files)(const Scenario&) = nullptr;

  // ---- what the commands can do. An empty reason means that they can.
  bool is_resizable = true;  ///< by the key "processes"
  std::string why_not_explorable{}, why_not_on_ranks{};
  /// A regression test extends a run to this multiple of its length, and to at least `shortest_extension`.
  int extension_factor = 10;
  Duration shortest_extension = std::chrono::minutes(1);
};

/// describe_target() for any scenario, which needs a look at the files of its programs.
const TargetDescription& target_of(const Scenario&);
const SystemView& view_of(const Scenario&);
/// For a result or trace, which has only the names of its processes.
const SystemView& view_of(const MachineNames&);

}  // namespace faultline
