#include "sim/scenario/file/deploy.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <stdexcept>

#include "sim/fault/fault.hpp"
#include "sim/process/declared.hpp"
#include "sim/process/meant_stack.hpp"
#include "sim/process/transport.hpp"
#include "sim/scenario/machines/near_servers.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline {
namespace {

/// Adds the parameters of `p` that `choice` does not set. The exception may use other algorithms than the protocol, so
/// parameters of algorithms that it does not use are left out.
void inherit_parameters(Choice& choice, const Protocol& p) {
  std::vector<ChoiceProblem> ignored;
  const auto stack = Stack::make({choice.algorithm, choice.uses, {}}, ignored);
  for (const auto& [key, value] : p.parameters)
    if (!stack || stack->layer(key.substr(0, key.find('.')))) choice.parameters.emplace(key, value);
}

/// Takes the parameters of `algorithm` out of `from`.
std::map<std::string, std::string> take_parameters(std::string_view algorithm,
                                                   std::map<std::string, std::string>& from) {
  std::map<std::string, std::string> taken;
  for (auto at = from.begin(); at != from.end();) {
    const auto next = std::next(at);
    if (at->first.substr(0, at->first.find('.')) == algorithm) taken.insert(from.extract(at));
    at = next;
  }
  return taken;
}

/// The remote client of a program has the parameters of its node, such as the time-out.
std::map<std::string, std::string> parameters_from_node(const Algorithm& client, const Protocol& p) {
  std::map<std::string, std::string> all;
  for (const auto& [key, value] : p.parameters)
    if (client.runs_program && key.starts_with(p.algorithm + "."))
      all[std::string(client.name) + key.substr(p.algorithm.size())] = value;
  return all;
}

/// Marks the processes that lie at some time, and adds the copies of the processes that exist twice.
void add_liars(const Scenario& s, Deployment& deployment) {
  for (const Fault& fault : s.faults) {
    const auto* lie = std::get_if<LieFault>(&fault.what);
    if (!lie) continue;
    const auto liars = named_processes(s, lie->target).value_or(std::vector<ProcessId>());
    for (ProcessId p : liars) deployment.set_liar(p);
  }
  for (ProcessId p : s.schedule.liars) deployment.set_liar(p);
  for (const ScheduledEvent& e : s.schedule.events)
    if (e.kind == ScheduledEvent::Kind::Lie) deployment.set_liar(e.from);
  for (std::uint32_t twin = s.processes.members(); ProcessId p : s.processes.twins) {
    deployment.set(ProcessId{twin}, deployment.of(p));
    deployment.set_twin(ProcessId{twin++}, p);
  }
}

/// The number of equal answers for which a remote client waits by default if its servers may lie: f + 1, but at least
/// 2, because the client signs only then.
std::optional<std::int64_t> answers_against_liars(const Stack* servers, std::uint32_t count) {
  if (!servers) return {};
  for (const Layer* part : servers->root().parts)
    if (part && part->algorithm->about.model == Model::FailArbitrary)
      return std::max<std::int64_t>(part->algorithm->about.liars.at(count).value_or(0) + 1, 2);
  return {};
}

/// The key in `parameters` of the parameter with that role. Empty if the algorithm has none.
std::string key_with_role(const Choice& choice, ParameterRole role) {
  const Algorithm* const algorithm = catalog().algorithm(choice.algorithm);
  const std::string_view field = algorithm ? parameter_with_role(*algorithm, role) : std::string_view();
  return field.empty() ? "" : choice.algorithm + "." + std::string(field);
}

/// Gives a remote client its default number of answers. Returns a problem if the scenario sets an impossible number.
std::optional<ChoiceProblem> choose_answers(Choice& client, const Stack* servers, std::uint32_t count) {
  const std::string key = key_with_role(client, ParameterRole::EqualAnswers);
  if (key.empty()) return {};
  const auto against_liars = answers_against_liars(servers, count);
  if (against_liars) client.parameters.emplace(key, std::to_string(*against_liars));
  if (!client.parameters.contains(key)) return {};
  const std::string& text = client.parameters.at(key);
  std::int64_t answers = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), answers).ec != std::errc()) return {};  // Stack says why
  const std::int64_t least = against_liars ? 2 : 1, most = std::max<std::int64_t>(count, least);
  if (least <= answers && answers <= most) return {};
  std::string message = "found " + text + ", expected " + std::to_string(least) + " to " + std::to_string(most);
  if (answers > most) message += ", because each server responds once";
  else if (against_liars) message += ", because this log needs signed commands, and a client signs only above 1";
  return ChoiceProblem{"parameters/" + key, message};
}

/// Does the remote client get a list of `servers` with the nearest first? Only if the scenario leaves that choice open.
bool wants_near_servers(const Scenario& s, const Algorithm& algorithm, const Choice& client) {
  const auto has_default = [&](ParameterRole role) {
    const std::string_view field = parameter_with_role(algorithm, role);
    const auto parameter = std::ranges::find(algorithm.parameters, field, &ParameterInfo::field);
    if (parameter == algorithm.parameters.end()) return false;
    const auto given = client.parameters.find(client.algorithm + "." + std::string(field));
    return given == client.parameters.end() || given->second == parameter->by_default();
  };
  return !s.network.regions.empty() && has_default(ParameterRole::NearestFirst) && has_default(ParameterRole::Servers);
}

/// Calls `make` with the choice of all processes, of the remote clients, and of each exception.
template <class Make>
Deployment deploy_with(const Scenario& s, std::vector<ChoiceProblem>& problems, const Make& make) {
  const Processes& processes = s.processes;
  Protocol p = s.protocol;
  const Algorithm* const server = catalog().algorithm(p.algorithm);
  const Algorithm* const client = server && processes.clients > 0 ? catalog().client_of(*server) : nullptr;
  const auto of_clients = client ? take_parameters(client->name, p.parameters) : std::map<std::string, std::string>();
  Deployment deployment(make(Choice{p.algorithm, p.uses, p.parameters}, std::string()));
  const auto place_clients = [&](Choice choice, const std::string& place, const std::vector<ProcessId>& clients) {
    const std::size_t before = problems.size();
    choice.parameters.insert(of_clients.begin(), of_clients.end());
    if (problems.empty()) choice.parameters.merge(parameters_from_node(*client, p));  // or a problem would show twice
    if (const auto problem = choose_answers(choice, deployment.main().get(), processes.members()))
      problems.push_back({place + problem->where, problem->message});
    const auto transport = p.uses.find(std::string(reflect::type_name<Transport>()));
    if (transport != p.uses.end()) choice.uses.insert(*transport);
    const std::shared_ptr<const Stack> stack = make(choice, place);
    for (ProcessId process : clients) deployment.set(process, stack);
    if (problems.size() > before || !wants_near_servers(s, *client, choice)) return;
    NearServers near(s);
    std::map<NearServers::Order, std::shared_ptr<const Stack>> stacks;
    stacks[{}] = stack;
    for (ProcessId process : clients) {
      const auto [at, is_new] = stacks.try_emplace(near.of(process));
      if (is_new) {
        choice.parameters[key_with_role(choice, ParameterRole::Servers)] = json::encode(at->first.servers);
        if (const auto key = key_with_role(choice, ParameterRole::PreferredServers); !key.empty())
          choice.parameters[key] = std::to_string(at->first.nearest);
        at->second = make(choice, place);
      }
      deployment.set(process, at->second);
    }
  };
  if (client) {
    std::vector<ProcessId> clients;
    for (std::uint32_t i = 0; i < std::min(processes.clients, processes.count); ++i)
      clients.push_back(ProcessId{processes.count - 1 - i});
    place_clients({std::string(client->name), {}, {}}, "", clients);
  }
  for (std::size_t i = 0; i < p.except.size(); ++i) {
    const ProtocolException& e = p.except[i];
    const bool is_same = e.algorithm.empty() || e.algorithm == p.algorithm;
    Choice choice{is_same ? p.algorithm : e.algorithm, e.uses, e.parameters};
    if (is_same) {  // `insert` keeps the entries of the exception
      choice.uses.insert(p.uses.begin(), p.uses.end());
      inherit_parameters(choice, p);
    }
    const std::string place = "except/" + std::to_string(i) + "/";
    if (client && choice.algorithm == client->name) {
      place_clients(choice, place, e.processes);
    } else {
      const auto stack = make(choice, place);
      for (ProcessId process : e.processes) deployment.set(process, stack);
    }
    if (e.lies)
      for (ProcessId process : e.processes) deployment.set_liar(process);
  }
  add_liars(s, deployment);
  deployment.checks_invariants = s.protocol.invariants;
  return deployment;
}

}  // namespace

std::optional<std::vector<ProcessId>> named_processes(const Scenario& s, const Target& target) {
  if (const auto* named = std::get_if<std::vector<ProcessId>>(&target)) {
    if (!named->empty()) return *named;
    std::vector<ProcessId> all;
    for (std::uint32_t p = 0; p < s.processes.count; ++p) all.push_back(ProcessId{p});
    return all;
  }
  const auto* group = std::get_if<GroupTarget>(&target);
  if (!group) return {};
  for (const auto* groups : {&s.processes.groups, &s.network.regions})
    if (const auto at = groups->find(group->group); at != groups->end()) return at->second;
  return std::vector<ProcessId>();
}

ProcessId process_of_services(const Scenario& scenario) {
  const ProcessId last{scenario.processes.count - scenario.processes.clients - 1};
  for (const ProtocolException& other : scenario.protocol.except)
    if (other.algorithm == algorithm_of_services && std::ranges::count(other.processes, last) > 0) return last;
  return nobody;
}

/// The remote clients of a program for Maelstrom.
static std::optional<std::string> problem_of_clients_of_nodes(const Scenario& s, const Algorithm& node) {
  constexpr std::uint32_t most = 1000;  // the names of the clients rely on it
  if (!catalog().client_of(node))
    return "the workload " + std::string(find_workload(node.name)->name) +
           " takes no \"clients\", because its requests to one node overlap without them";
  if (s.processes.count > most)
    return "found " + std::to_string(s.processes.count) +
           " processes with the services and the clients, expected at most " + std::to_string(most);
  if (!s.processes.twins.empty()) return R"(a Maelstrom node takes "clients" or "twins", but not both)";
  if (process_of_services(s) == nobody)
    return R"("clients" come after the services process; name the program with "maelstrom", which adds it)";
  for (const Work& work : s.workload)
    for (const ProcessId p : work.by)
      if (index(p) < s.processes.members())
        return "\"by\" of the workload names process " + std::to_string(index(p)) +
               ", but only the \"clients\" send requests; the first of them is " +
               std::to_string(s.processes.members());
  return {};
}

/// Remote clients need a protocol that serves them.
static std::optional<std::string> problem_of_clients(const Scenario& s) {
  const Algorithm& main = *catalog().algorithm(s.protocol.algorithm);
  if (!main.client_of.empty())
    return std::string(main.name) + " is a client of " + std::string(main.client_of) + "; write " +
           std::string(main.client_of) + " here, and the number of clients as \"clients\"";
  if (s.processes.clients > 0 && s.processes.clients >= s.processes.count)
    return "all " + std::to_string(s.processes.count) + " processes are clients; at least one must serve them";
  if (s.processes.clients > 0 && find_workload(main.name)) return problem_of_clients_of_nodes(s, main);
  if (s.processes.clients == 0 || catalog().client_of(main)) return {};
  std::string servers;
  for (const Algorithm* client : catalog().remote_clients())
    servers.append(servers.empty() ? "" : ", ").append(client->client_of);
  return std::string(main.name) + " serves no \"clients\" outside of its processes; these do: " + servers;
}

/// A protocol numbers its processes from 0 without gaps.
static std::optional<std::string> problem_of_order(const Scenario& s, const Deployment& deployment) {
  const auto members = deployment.members(s.processes.count);
  for (std::uint32_t p = members; p < s.processes.count; ++p)
    if (deployment.takes_part(ProcessId{p}))
      return "process " + std::to_string(members) + " runs a protocol with a different port than process " +
             std::to_string(p) + " does; such processes come last, so give them the highest numbers";
  return {};
}

Deployment deploy(const Scenario& s, std::vector<ChoiceProblem>& problems) {
  const auto before = problems.size();
  bool is_clear = true;
  Deployment deployment = deploy_with(s, problems, [&](const Choice& choice, const std::string& place) {
    std::vector<ChoiceProblem> wrong;
    auto stack = make_meant_stack(choice, wrong);
    is_clear = is_clear && stack;
    for (ChoiceProblem& problem : wrong) problems.push_back({place + problem.where, std::move(problem.message)});
    return stack;
  });
  if (!is_clear) return Deployment(nullptr);
  if (problems.size() > before) return deployment;
  if (auto problem = problem_of_clients(s)) problems.push_back({"algorithm", std::move(*problem)});
  else if (auto problem = problem_of_order(s, deployment)) problems.push_back({"except", std::move(*problem)});
  return deployment;
}

Deployment deploy(const Scenario& s) {
  std::vector<ChoiceProblem> problems;
  Deployment deployment = deploy(s, problems);
  if (!problems.empty())
    throw std::invalid_argument("/protocol/" + problems.front().where + ": " + problems.front().message);
  return deployment;
}

}  // namespace faultline
