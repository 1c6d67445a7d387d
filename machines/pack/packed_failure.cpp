#include "machines/pack/packed_failure.hpp"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "machines/host/changed_inputs.hpp"
#include "machines/host/host_facts.hpp"
#include "machines/host/machine_programs.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines.hpp"
#include "sim/scenario/python_bytecode.hpp"
#include "sim/scenario/shell_path.hpp"
#include "sim/scenario/write.hpp"
#include "tools/load/output_guard.hpp"
#include "tools/nodes/programs.hpp"
#include "tools/regression/regression.hpp"
#include "tools/run/run_scenario.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

constexpr const char* packed_snapshot_name = "files";

struct PackingDirectory {
  std::string path = std::filesystem::temp_directory_path() / "faultline-pack-XXXXXX";

  PackingDirectory() {
    if (!mkdtemp(path.data())) throw std::runtime_error("cannot create " + path + ": " + std::strerror(errno));
  }
  PackingDirectory(const PackingDirectory&) = delete;
  ~PackingDirectory() {
    std::error_code ignored;
    std::filesystem::remove_all(path, ignored);
  }
};

struct RunWithLookups {
  RunResult result;
  std::map<std::string, HostEntry> entries;
};

RunWithLookups run_with_lookups(const Loaded& loaded, const std::atomic<bool>& stop) {
  HostRecording recording;
  ScenarioRunOptions options;
  options.seed = loaded.scenario.seed;
  options.stop = &stop;
  RunResult result = run_scenario(loaded, options);
  if (stop) throw std::runtime_error("interrupted");
  return {std::move(result), std::move(recording.entries)};
}

/// Drops the entries of PATH in which the run found nothing, so that the archive does not disclose them.
std::string used_search_path(const HostFacts& host, const RunWithLookups& run) {
  std::set<std::string> used;
  for (const auto& [path, entry] : run.entries)
    if (!S_ISDIR(entry.mode)) used.insert(std::filesystem::path(path).parent_path());
  std::vector<std::string> directories = split_search_path(default_path_of_machines(host));
  std::erase_if(directories,
                [&](const std::string& directory) { return !used.contains(HostView().resolve(directory)); });
  return directories.empty() ? std::string(standard_search_path) : join_search_path(directories);
}

/// The fuzzer copies log lines and paths into triggers, and a program may have logged a secret.
void reject_value_in_faults(const Scenario& scenario, const std::string& name, const std::string& value) {
  constexpr std::size_t shortest_secret = 8;  // shorter values, such as "1" or "leader", occur by chance
  const std::string escaped = json_text::quote(value);
  const auto quotes_value = [&](const Fault& fault) {
    return to_json(fault).find(escaped.substr(1, escaped.size() - 2)) != std::string::npos;
  };
  if (value.size() >= shortest_secret && std::ranges::any_of(scenario.faults, quotes_value))
    throw std::runtime_error("a fault contains the value of " + name + "; shorten its \"text\", or pass --env " + name);
}

void add_packed_variables(Scenario& scenario, const std::vector<std::string>& included, PackedContents& contents) {
  const std::vector<std::string> used = variables_of_shell_in(scenario);
  for (const std::string& name : included) {
    const char* const value = std::getenv(name.c_str());
    if (!std::ranges::contains(used, name))
      throw std::runtime_error("--env " + name + ": the scenario does not use this variable");
    if (!value) throw std::runtime_error("--env " + name + ": the variable is not set");
    scenario.host.environment[name] = value;
  }
  scenario.host.variables.clear();
  add_variables_of_shell(scenario);
  for (auto& [name, hash] : scenario.host.variables) {
    const char* const value = std::getenv(name.c_str());
    if (!value) continue;
    reject_value_in_faults(scenario, name, value);
    hash = withheld_variable;
    contents.withheld_variables.push_back(name);
  }
}

std::string content_of_member(const TarMember& member) {
  if (member.source.empty()) return member.text;
  std::ostringstream content;
  content << std::ifstream(member.source).rdbuf();
  return content.str();
}

/// Ties each valid bytecode cache to the content of its source, so that the snapshot does not depend on file times.
void restamp_packed_bytecode(std::map<std::string, TarMember>& members) {
  for (auto& [name, cache] : members) {
    const std::string relative = source_of_bytecode(cache.source);
    if (relative.empty()) continue;
    const std::string path = HostView().resolve(std::filesystem::path(cache.source).parent_path() / relative);
    const auto source = members.find(packed_snapshot_name + path);
    if (path.empty() || source == members.end()) continue;
    cache = {.entry = cache.entry, .text = content_of_member(cache)};
    if (bytecode_stamp(cache.text) == static_cast<std::uint32_t>(source->second.entry.modified))
      set_bytecode_stamp(cache.text, snapshot_stamp_of(content_of_member(source->second)));
  }
}

std::map<std::string, TarMember> snapshot_members(const RunWithLookups& run, PackedContents& contents) {
  std::map<std::string, TarMember> members{{packed_snapshot_name, {.entry = {.mode = S_IFDIR | 0755}}}};
  for (const auto& [path, entry] : run.entries) {
    if (path == "/") continue;
    TarMember& member = members[packed_snapshot_name + path];
    member.entry = entry;
    if (S_ISDIR(entry.mode)) member.entry.modified = 0;  // or any use of /tmp would change the archive
    if (S_ISREG(entry.mode) && std::ranges::binary_search(run.result.facts.host_files, path)) {
      note_input(path);
      member.source = path;
      contents.files[path] = entry.size;
    } else {
      if (S_ISREG(entry.mode)) member.text = omitted_file_text(entry.size);
      contents.names.push_back(path);
    }
  }
  restamp_packed_bytecode(members);
  return members;
}

/// Replaces each group's "here" and the path of each Maelstrom node by its canonical path, after a prefix.
void prefix_project_paths(Scenario& scenario, const std::string& prefix) {
  const auto prefixed = [&](const std::string& path) {
    return prefix + HostView().resolve(std::filesystem::absolute(path));
  };
  for (MachineGroup& group : scenario.machines) group.here = prefixed(group.here);
  for (const std::string& program : program_files(scenario)) {
    const auto replace_in = [&](std::map<std::string, std::string>& parameters) {
      for (auto& [name, value] : parameters)
        if (value == json_text::quote(program)) value = json_text::quote(prefixed(program));
    };
    replace_in(scenario.protocol.parameters);
    for (ProtocolException& exception : scenario.protocol.except) replace_in(exception.parameters);
  }
}

/// Makes the scenario refer to the snapshot beside it.
void point_at_snapshot(Scenario& scenario, const RunResult& result, const PackedContents& contents) {
  const HostFacts today = host_facts_of(result.facts);
  HostFacts& host = scenario.host;
  host.processor = today.processor;
  host.features = today.features;
  host.files = today.files;
  std::erase_if(host.files, [&](const auto& file) {
    return !contents.files.contains(file.first) || !source_of_bytecode(file.first).empty();  // restamped
  });
  host.configuration = hash_of_configuration(scenario);
  host.digest = digest_text(result.digest);
  prefix_project_paths(scenario, "");
  host.directory = project_directory_of(scenario);
  host.snapshot = std::filesystem::path("/").lexically_relative(host.directory);
  prefix_project_paths(scenario, packed_snapshot_name);
  if (!contents.withheld_variables.empty()) scenario.about = {};  // it quotes logs
}

void verify_packed_run(const std::string& archive, const std::string& directory, const RunResult& original,
                       const std::atomic<bool>& stop) {
  extract_tar_archive(archive, directory, stop);
  const auto loaded = load(std::filesystem::path(directory) / packed_scenario_name);
  if (const auto* problems = std::get_if<std::vector<Problem>>(&loaded))
    throw std::runtime_error("the packed scenario is invalid: " + problems->front().message);
  const RunResult copy = run_with_lookups(std::get<Loaded>(loaded), stop).result;
  if (copy.digest != original.digest || copy.verdict != original.verdict)
    throw std::runtime_error("the packed run has digest " + digest_text(copy.digest) + ", expected " +
                             digest_text(original.digest) +
                             "; check with `run --verify` that the run is deterministic");
}

}  // namespace

PackedContents pack_failure(Loaded loaded, const std::vector<std::string>& variables, const std::atomic<bool>& stop,
                            std::ostream& out) {
  Scenario& scenario = loaded.scenario;
  for (const MachineGroup& group : scenario.machines)
    if (!S_ISDIR(HostView().mode(group.here))) throw std::runtime_error("there is no directory " + group.here);
  PackedContents contents;
  add_packed_variables(scenario, variables, contents);
  const RunWithLookups original = run_with_lookups(loaded, stop);
  if (is_saved_failure(scenario) && !original.result.expected)
    throw std::runtime_error("the saved failure does not reproduce on this host; `run` shows what has changed");
  scenario.host.path = used_search_path(scenario.host, original);
  scenario.host.files.clear();  // a missing one would bring back the shell's PATH

  const RunWithLookups run = run_with_lookups(loaded, stop);
  std::map<std::string, TarMember> members = snapshot_members(run, contents);
  point_at_snapshot(scenario, run.result, contents);
  members[std::string(packed_scenario_name)] = {.entry = {.mode = S_IFREG | 0644}, .text = to_json(scenario)};
  contents.host = scenario.host;

  const PackingDirectory directory;
  const std::string archive = directory.path + "/archive";
  write_tar_archive(archive, members);
  verify_packed_run(archive, directory.path + "/copy", original.result, stop);
  out << std::ifstream(archive).rdbuf();
  return contents;
}

}  // namespace faultline::tools
