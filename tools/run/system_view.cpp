#include "tools/run/system_view.hpp"

#include "faults/target.hpp"
#include "sim/scenario/machines.hpp"
#include "tools/explain/steps.hpp"
#include "tools/load/programs.hpp"
#include "tools/machines/machine_entries.hpp"
#include "tools/machines/machine_programs.hpp"
#include "tools/machines/machines_report.hpp"
#include "tools/report/report.hpp"
#include "tools/report/sweep_values.hpp"
#include "tools/trace/text.hpp"

namespace faultline {
namespace {

constexpr std::size_t longest_quote = 260;  // fits LastWords::clause()

SystemView make_actor_view() {
  return {.summary = tools::protocol_summary,
          .message_name = [](const std::string& type) { return type; },
          .why_not_measured = [](const Scenario&, const std::string&) { return std::string(); },
          .add_entries = tools::explain::add_steps,
          .program_files = tools::program_files};
}

/// Maelstrom nodes that are Linux binaries.
SystemView make_native_node_view() {
  SystemView view = make_actor_view();
  view.has_event_queues = false;
  view.longest_value = longest_quote;
  view.depends_on_host = true;
  view.why_not_explorable = "it has native programs, whose states explore cannot copy; use `faultline fuzz`";
  view.extension_factor = 2;
  view.shortest_extension = {};
  return view;
}

/// Calls the fault "crash" a power loss, because "db crashes" reads like a bug in the program.
std::string machine_fault_sentence(const Fault& fault) {
  const auto* const crash = std::get_if<CrashFault>(&fault.what);
  if (crash == nullptr || crash->keeps_power) return sentence(fault);
  return does(crash->target, "loses power", "lose power");
}

SystemView make_machine_view() {
  return {.process = "machine",
          .processes = "machines",
          .traffic_heading = "Packets",
          .unanswered = "whose outcome is not known",  // a server's error can leave it unknown too
          .summary = tools::machines_text,
          .message_name = readable,
          .fault_sentence = machine_fault_sentence,
          .has_port = false,
          .has_event_queues = false,
          .has_instant_disk = false,
          .notes_are_log_lines = true,
          .why_not_measured = tools::why_machines_lack,
          .has_decodable_messages = false,
          .has_readable_state = false,
          .has_client_processes = true,
          .prints_timeline = true,
          .longest_value = longest_quote,
          .add_entries = tools::explain::add_machine_entries,
          .inputs = "a program, a file, PATH, the processor",
          .depends_on_host = true,
          .program_files = tools::files_of_machine_programs,
          .is_resizable = false,
          .why_not_explorable = "it has machines, whose states explore cannot copy; use `faultline fuzz`",
          .why_not_on_ranks = "it has machines, which run only in simulated time; use `faultline run`",
          .extension_factor = 2,
          .shortest_extension = {}};
}

SystemView make_mpi_job_view() {
  SystemView view = make_machine_view();
  view.has_messages_in_timeline = true;
  view.campaign_note =
      "only delays, pauses and clock skew; --model outside adds crashes, loss and partitions, and\n"
      R"(--set 'machines.rank.mpi={"eager_limit": 0}' finds code that relies on buffered sends)";
  return view;
}

struct SystemViews {
  SystemView actors = make_actor_view(), native_nodes = make_native_node_view(), machines = make_machine_view();
  SystemView mpi_job = make_mpi_job_view();
};

const SystemViews& system_views() {
  static const SystemViews views;
  return views;
}

}  // namespace

const TargetDescription& target_of(const Scenario& scenario) {
  return describe_target(scenario, tools::has_real_programs(scenario));
}

const SystemView& view_of(const Scenario& scenario) {
  if (!scenario.machines.empty()) return has_mpi_job(scenario) ? system_views().mpi_job : system_views().machines;
  return tools::has_real_programs(scenario) ? system_views().native_nodes : system_views().actors;
}

const SystemView& view_of(const MachineNames& names) {
  return names.empty() ? system_views().actors : system_views().machines;
}

}  // namespace faultline
