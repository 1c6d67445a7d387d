// machines.hpp: the machines of a scenario one by one, and the placeholders in their texts (docs/guide/machines.md).
#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

inline constexpr std::uint32_t most_machines = 1'000;
inline constexpr std::size_t most_preemption_points = 4;  ///< for each program: the debug registers of x86-64
inline constexpr std::uint32_t first_address_of_machines = 0x0a'00'00'01;
inline std::uint32_t address_of_process(ProcessId p) { return first_address_of_machines + index(p); }
/// Each move adds this to the address of a machine, which stays in 10.0.0.0/16 by starting over after 63 moves.
inline constexpr std::uint32_t address_step_of_move = 1024, most_distinct_moves = 63;
/// Commands start in this folder, and relative paths of "files" lie in it.
inline constexpr std::string_view folder_of_machines = "/data";

// nodes/workload_names.cpp defines these, because nodes/ has the algorithms.
extern const std::string_view algorithm_of_machines;
extern const std::string_view algorithm_of_client_machines;
extern const std::string_view algorithm_of_workload_machines;
extern const std::string_view algorithm_of_mpi_machines;

struct PlacedMachine {
  ProcessId process{};
  std::string name{};
  std::uint32_t address = 0;  ///< of IPv4, in the byte order of the host
  std::uint32_t index = 0;    ///< in its group
  const MachineGroup* group = nullptr;
  const HostFacts* host = nullptr;
};

/// Returns the machines in the order of their ids. They point into the scenario.
std::vector<PlacedMachine> placed_machines(const Scenario&);

/// The names in the key "roles" of all groups.
std::set<std::string> machine_roles_of(const Scenario&);

bool has_mpi_job(const Scenario&);
/// The processes of all groups with "mpi", in the order of their ranks.
std::vector<ProcessId> mpi_ranks_of(const Scenario&);

/// The beginning of the last fifth of the run. Workloads then read everything, and the final commands start.
inline Time finale_of(const Scenario& scenario) { return scenario.until - scenario.until.time_since_epoch() / 5; }

/// The written requests of one client that are due before `end`, in the order in which it makes them.
std::vector<MachineWorkload::Request> written_requests_of(const MachineWorkload&, std::uint32_t client, Time end);

/// Such as "10.0.0.1".
std::string dotted_address(std::uint32_t address);

/// The value of Scenario::protocol that follows from the machines.
Protocol protocol_of_machines(std::span<const PlacedMachine>);

/// The host directories in which a machine looks for programs, unless its "environment" has a PATH: those of the
/// shell's PATH, then the standard ones. A saved run keeps its own, unless one of its files is gone.
std::string default_path_of_machines(const HostFacts& saved);

/// The path on the host for a path of the group, such as "./server" or MachineFile::from. An absolute one stays.
std::string path_from_here(std::string_view path, const MachineGroup&);

/// Is this absolute path on a machine one of the "files" of the group, or does it lie in one of them?
bool is_prepared_file(std::string_view path, const MachineGroup&);

/// What a machine starts for the first word of a command. A word with a slash is a file of the host, unless it is a
/// prepared file. A word without one stays, because the machine looks for it in its PATH.
std::string path_of_program(const std::string& written, const MachineGroup&);

/// Replaces {name}, {address}, {index}, {here}, {address of NAME}, {each GROUP: text}, {env NAME} and
/// {env NAME: default}. "{{name}}" becomes "{name}". All other braces stay, and so does "${name}". Throws
/// std::runtime_error, with a sentence for users, if a variable is not set or if a placeholder is wrong.
std::string fill_placeholders(std::string_view text, const PlacedMachine&, std::span<const PlacedMachine> all);

/// The same for a text that programs see, in which {here} is a fixed path (sim/scenario/machines/project_paths.hpp).
std::string fill_placeholders_on_machine(std::string_view text, const PlacedMachine&,
                                         std::span<const PlacedMachine> all);

/// Says what is wrong with the placeholders of the text. It does not look at Faultline's environment.
std::optional<std::string> why_wrong_placeholders(std::string_view text, const PlacedMachine&,
                                                  std::span<const PlacedMachine> all);

/// The NAME of each {env NAME} of the text, also inside of other placeholders. The search ends at a wrong placeholder.
std::set<std::string> variables_in_placeholders(std::string_view text, const PlacedMachine&,
                                                std::span<const PlacedMachine> all);

}  // namespace faultline
