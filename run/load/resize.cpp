#include "run/load/resize.hpp"

#include <algorithm>
#include <charconv>

#include "run/system/modules.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/set.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {

using namespace std::string_literals;

bool sets_a_count(const std::string& set) { return is_set_by(set, "/processes/count") || is_set_by(set, "/clients"); }

/// The number in "processes=3" or "processes.count=3". Returns 0 for all other settings.
std::uint32_t servers_set_by(const std::string& set) {
  if (!is_set_by(set, "/processes/count")) return 0;
  std::uint32_t count = 0;
  const char* const end = set.data() + set.size();
  return std::from_chars(set.data() + set.find('=') + 1, end, count).ptr == end ? count : 0;
}

bool names_missing_id(const Problem& p) { return p.ids_out_of_range.has_value(); }

/// "process 3", or "processes 3 to 5".
std::string processes_from(std::uint32_t first, std::uint32_t count) {
  if (count == 1) return "process " + std::to_string(first);
  return "processes " + std::to_string(first) + (count == 2 ? " and " : " to ") + std::to_string(first + count - 1);
}

/// "servers (processes 0 to 2) and clients (processes 3 and 4)"
std::string roles_of_ids(const Processes& processes) {
  const std::uint32_t servers = processes.members(), twins = static_cast<std::uint32_t>(processes.twins.size());
  std::vector<std::string> roles{"servers (" + processes_from(0, servers) + ")"};
  if (twins > 0) roles.push_back("twins (" + processes_from(servers, twins) + ")");
  if (processes.clients > 0) roles.push_back("clients (" + processes_from(servers + twins, processes.clients) + ")");
  return enumerate(roles);
}

/// What an id stands for: a server, the twin of a server or a client, and which one.
std::pair<std::string_view, std::uint32_t> meaning_of(std::uint32_t id, const Processes& processes) {
  const std::uint32_t servers = processes.members(), first_client = processes.count - processes.clients;
  if (id < servers) return {"server", id};
  if (id < first_client) return {"twin", index(processes.twins[id - servers])};
  return {"client", id - first_client};
}

bool mean_the_same(ProcessIdRange ids, const Processes& before, const Processes& after) {
  if (ids.last >= after.count) return false;
  for (auto id = static_cast<std::uint32_t>(ids.first); id <= ids.last; ++id)
    if (meaning_of(id, before) != meaning_of(id, after)) return false;
  return true;
}

/// A problem for each place with an id from `first` on, apart from those that a setting replaces.
std::vector<Problem> uses_of_ids_from(std::size_t first, std::string text, const std::vector<std::string>& sets) {
  // The text keeps only the smaller ids, so the reader finds each other one.
  for (const std::string& set : {"clients=0"s, "twins=[]"s, "processes.count=" + std::to_string(first)})
    if (apply_set(text, set)) return {};
  std::vector<Problem> uses = read_partly(text, "").problems;
  std::erase_if(uses, [&](const Problem& p) {
    const auto replaces_it = [&](const std::string& set) { return is_set_by(set, p.pointer); };
    return !names_missing_id(p) || std::ranges::any_of(sets, replaces_it);
  });
  return uses;
}

/// Then the file does not load with fewer processes, so the settings have no other meaning.
bool has_last_id_in_region(const Scenario& s) {
  return std::ranges::any_of(s.network.regions, [&](const auto& region) {
    return std::ranges::contains(region.second, ProcessId{s.processes.count - 1});
  });
}

/// Are the faults, the requests and the protocol the same, apart from the ids of the clients that make requests?
bool asks_the_same(const Scenario& whole, const Scenario& smaller) {
  const auto is_same = [](const Work& before, Work after) {
    if (after.by.size() == before.by.size()) after.by = before.by;
    return after == before;
  };
  return smaller.faults == whole.faults && smaller.protocol == whole.protocol &&
         smaller.processes.twins == whole.processes.twins &&
         std::ranges::equal(whole.workload, smaller.workload, is_same);
}

}  // namespace

std::optional<Loaded> load_with_fewer_servers(const std::string& text, const std::string& file,
                                              const std::vector<std::string>& sets) {
  const std::uint32_t before = read_partly(text, file).scenario.processes.members();
  std::uint32_t servers = 0;
  std::vector<std::string> with_all = sets;  // "processes=3" becomes "processes=5", which drops the same keys
  for (std::string& set : with_all) {
    if (servers_set_by(set) == 0) continue;
    servers = servers_set_by(set);
    set = set.substr(0, set.find('=') + 1) + std::to_string(before);
  }
  if (servers == 0 || servers >= before) return std::nullopt;
  const auto read = load_text(text, file, with_all);
  if (!std::holds_alternative<Loaded>(read)) return std::nullopt;
  const Scenario& whole = std::get<Loaded>(read).scenario;
  if (!has_last_id_in_region(whole) || system_of(whole).why_not(SystemUse::Resize) || whole.schedule != Schedule{})
    return std::nullopt;

  Scenario smaller = whole;
  try {
    for (std::uint32_t count = before; count > servers; --count)
      smaller = run_extensions().without_process(smaller, ProcessId{count - 1});
  } catch (const std::invalid_argument&) {
    return std::nullopt;  // the protocol does not work with so few
  }
  if (!asks_the_same(whole, smaller)) return std::nullopt;
  std::erase_if(smaller.network.between, [&](const RegionLink& link) {
    return !smaller.network.regions.contains(link.from) || !smaller.network.regions.contains(link.to);
  });
  auto result = load_text(to_json(smaller), file);
  auto* const loaded = std::get_if<Loaded>(&result);
  if (!loaded) return std::nullopt;
  loaded->notes = std::get<Loaded>(read).notes;
  std::string note = "processes=" + std::to_string(servers) + " leaves out " +
                     processes_from(servers, before - servers) + " of the file";
  if (const std::uint32_t clients = smaller.processes.clients)
    note += "; its clients stay where they are, as " + processes_from(smaller.processes.count - clients, clients);
  loaded->notes.push_back(note);
  return std::move(*loaded);
}

std::optional<std::string> warning_of_missing_regions(const Scenario& s, const std::vector<std::string>& sets) {
  const auto set = std::ranges::find_if(sets.rbegin(), sets.rend(), sets_a_count);
  if (set == sets.rend() || s.network.regions.empty()) return {};
  std::size_t outside = s.processes.count;
  for (const auto& [_, members] : s.network.regions) outside -= members.size();
  if (outside == 0) return {};
  return "warning: " + *set + " leaves " + std::to_string(outside) + " of " + std::to_string(s.processes.count) +
         " processes and clients in no region, and \"between\" does not delay their messages. Write the file for the "
         "largest cluster";
}

std::optional<std::string> warning_of_shifted_ids(const std::string& text, const Scenario& s,
                                                  const std::vector<std::string>& sets) {
  if (sets.empty()) return std::nullopt;
  const auto before = read_partly(text, "").scenario.processes;
  const auto& after = s.processes;
  std::uint32_t same_ids = std::min(before.members(), after.members());
  if (before.members() == after.members()) {
    if (before.twins == after.twins) return std::nullopt;
    same_ids += static_cast<std::uint32_t>(std::ranges::mismatch(before.twins, after.twins).in1 - before.twins.begin());
  }
  std::vector<std::string> places;
  for (const Problem& use : uses_of_ids_from(same_ids, text, sets))
    if (!mean_the_same(*use.ids_out_of_range, before, after) && !std::ranges::contains(places, use.pointer))
      places.push_back(use.pointer);
  if (places.empty()) return std::nullopt;
  return "warning: the ids now refer to " + roles_of_ids(after) + ". So " +
         (places.size() == 1 ? "the id at " + places.front() + " means a different process"
                             : "the ids at " + enumerate(places) + " mean different processes") +
         " than in the file. Change the ids too";
}

void advise_on_missing_ids(const std::vector<std::string>& sets, std::vector<Problem>& problems) {
  const auto last = std::ranges::find_if(problems.rbegin(), problems.rend(), names_missing_id);
  if (std::ranges::none_of(sets, sets_a_count) || last == problems.rend()) return;
  last->message +=
      ". Regions follow a smaller number of servers only if each process has one, and if no fault, request or "
      "parameter would change. Change the ids too (in a sweep, + joins settings). Or keep all processes, and choose "
      "those that vote, as in --vary 'protocol.parameters.Raft.members=[0,1,2],[0,1,2,3,4]'";
}

}  // namespace faultline
