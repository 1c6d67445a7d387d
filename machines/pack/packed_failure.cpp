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
#include "machines/pack/private_files.hpp"
#include "run/files/output_guard.hpp"
#include "run/nodes/programs.hpp"
#include "run/regression/regression.hpp"
#include "run/single/run_scenario.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/python_bytecode.hpp"
#include "sim/scenario/machines/shell_path.hpp"
#include "sim/scenario/machines/shell_variables.hpp"

namespace faultline {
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

using VariableValues = std::map<std::string, std::string>;

/// Returns the values that are withheld.
VariableValues add_packed_variables(Scenario& scenario, const std::vector<std::string>& included) {
  const auto used = variables_of_machines(scenario);
  for (const std::string& name : included) {
    const auto has_name = [&](const auto& variable) { return name_of_variable(variable.first) == name; };
    const auto found = std::ranges::find_if(used, has_name);
    if (found == used.end()) throw std::runtime_error("--env " + name + ": the scenario does not use this variable");
    if (!found->second) throw std::runtime_error("--env " + name + ": the variable is not set");
  }
  VariableValues withheld;
  scenario.host.variables.clear();
  for (const auto& [source, value] : used) {
    if (value && std::ranges::contains(included, name_of_variable(source))) {
      scenario.host.environment[source] = *value;
      continue;
    }
    scenario.host.variables[source] = value ? withheld_variable : "unset";
    if (value) withheld[source] = *value;
  }
  return withheld;
}

/// The private files that none of the `included` paths contains.
std::vector<std::string> find_withheld_files(const Scenario& scenario, const RunFacts& run,
                                             const std::vector<std::string>& included) {
  std::vector<std::string> withheld = find_private_files(scenario, run);
  for (const std::string& written : included) {
    const std::string path = HostView().resolve(std::filesystem::absolute(written));
    const auto is_named = [&](const std::string& file) { return !path.empty() && is_at_or_below(file, path); };
    if (std::ranges::none_of(run.host_files, is_named))
      throw std::runtime_error("--file " + written + ": the run reads no such file");
    std::erase_if(withheld, is_named);
  }
  return withheld;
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
}

/// An archive in a temporary directory.
struct DraftArchive {
  std::map<std::string, TarMember> members;
  PackingDirectory directory{};
  std::string path = directory.path + "/archive";

  void write(const Scenario& scenario) {
    members[std::string(packed_scenario_name)] = {.entry = {.mode = S_IFREG | 0644}, .text = to_json(scenario)};
    std::filesystem::remove(path);
    write_tar_archive(path, members);
  }

  /// Runs an unpacked copy, as a recipient with the withheld variables does.
  RunResult run(const VariableValues& withheld, const std::atomic<bool>& stop) const {
    const PackingDirectory parent;
    const std::filesystem::path copy = parent.path + "/copy";
    extract_tar_archive(path, copy, stop);
    auto loaded = load(copy / packed_scenario_name);
    if (const auto* problems = std::get_if<std::vector<Problem>>(&loaded))
      throw std::runtime_error("the packed scenario is invalid: " + problems->front().message);
    std::get<Loaded>(loaded).scenario.host.environment.insert(withheld.begin(), withheld.end());
    return run_with_lookups(std::get<Loaded>(loaded), stop).result;
  }
};

/// If the failure also happens where the withheld files do not exist, the archive contains that run. Otherwise it
/// keeps their metadata, so that a run which reads one has no verdict and names it.
void withhold_files(DraftArchive& archive, Scenario& scenario, PackedContents& contents, const VariableValues& withheld,
                    const std::atomic<bool>& stop) {
  std::map<std::string, TarMember> removed;
  for (const std::string& file : contents.withheld_files) {
    removed.insert(archive.members.extract(packed_snapshot_name + file));
    scenario.host.files.erase(file);
    contents.files.erase(file);
  }
  if (is_saved_failure(scenario)) {
    archive.write(scenario);
    if (const RunResult without = archive.run(withheld, stop); without.expected) {
      scenario.host.digest = digest_text(without.digest);
      return;
    }
  }
  contents.needs_withheld_files = true;
  for (const auto& [name, member] : removed)
    archive.members[name] = {.entry = member.entry, .text = omitted_file_text(member.entry.size)};
  contents.names.insert(contents.names.end(), contents.withheld_files.begin(), contents.withheld_files.end());
}

}  // namespace

PackedContents pack_failure(Loaded loaded, const PackRequests& requests, const std::atomic<bool>& stop,
                            std::ostream& out) {
  Scenario& scenario = loaded.scenario;
  for (const MachineGroup& group : scenario.machines)
    if (!S_ISDIR(HostView().mode(group.here))) throw std::runtime_error("there is no directory " + group.here);
  PackedContents contents;
  const VariableValues withheld = add_packed_variables(scenario, requests.variables);
  for (const auto& [source, value] : withheld) contents.withheld_variables.push_back(source);
  const RunWithLookups original = run_with_lookups(loaded, stop);
  if (is_saved_failure(scenario) && !original.result.expected)
    throw std::runtime_error("the saved failure does not reproduce on this host; `run` shows what has changed");
  const std::string whole_path = default_path_of_machines(scenario.host);
  scenario.host.path = used_search_path(scenario.host, original);
  scenario.host.files.clear();  // a missing one would bring back the shell's PATH

  RunWithLookups run = run_with_lookups(loaded, stop);
  if (run.result.digest != original.result.digest) {  // an entry below /tmp also makes the files of its package visible
    scenario.host.path = whole_path;
    run = run_with_lookups(loaded, stop);
  }
  contents.withheld_files = find_withheld_files(scenario, run.result.facts, requests.files);
  DraftArchive archive{snapshot_members(run, contents)};
  point_at_snapshot(scenario, run.result, contents);
  archive.write(scenario);
  const RunResult copy = archive.run(withheld, stop);
  if (copy.digest != original.result.digest || copy.verdict != original.result.verdict)
    throw std::runtime_error("the packed run has digest " + digest_text(copy.digest) + ", expected " +
                             digest_text(original.result.digest) +
                             "; check with `run --verify` that the run is deterministic");
  if (!contents.withheld_files.empty()) {
    withhold_files(archive, scenario, contents, withheld, stop);
    archive.write(scenario);
  }
  contents.host = scenario.host;
  out << std::ifstream(archive.path).rdbuf();
  return contents;
}

}  // namespace faultline
