// The longer changes of shrink.hpp: removing a process, naming lost messages, and writing out requests.
#include "faults/shrinking/shrink.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

/// Removes a process from a list. Returns false if the list is now empty, because an empty list means all processes.
bool remove_from(std::vector<ProcessId>& list, ProcessId gone) {
  const bool had = !list.empty();
  std::erase(list, gone);
  for (ProcessId& p : list)
    if (index(p) > index(gone)) p = ProcessId{index(p) - 1};
  return !had || !list.empty();
}

bool remove_from(Target& target, ProcessId gone) {
  if (auto* role = std::get_if<RoleTarget>(&target)) remove_from(role->companions, gone);
  auto* named = std::get_if<std::vector<ProcessId>>(&target);
  return !named || remove_from(*named, gone);
}

/// Returns false if the event can no longer happen.
bool remove_from(FaultTrigger& trigger, ProcessId gone) {
  return remove_from(trigger.process, gone) && remove_from(trigger.peer, gone);
}

/// Returns false if the fault had no other target, or if it can no longer begin.
bool remove_from(Fault& fault, ProcessId gone) {
  if (fault.until && !remove_from(*fault.until, gone)) fault.until.reset();
  bool is_left = !fault.when || remove_from(*fault.when, gone);
  std::visit(
      [&]<class F>(F& f) {
        F::fields([&]<class T>(std::string_view, T F::* field, const FieldRule&) {
          if constexpr (std::is_same_v<T, Target>) is_left = remove_from(f.*field, gone) && is_left;
          if constexpr (std::is_same_v<T, std::vector<Target>>) {
            std::erase_if(f.*field, [&](Target& group) { return !remove_from(group, gone); });
            is_left = is_left && !(f.*field).empty();
          }
        });
      },
      fault.what);
  return is_left;
}

std::string short_name(std::string_view type) { return std::string(type.substr(type.rfind(':') + 1)); }
std::optional<ProcessId> renumbered(ProcessId p, ProcessId gone) {
  if (p == gone) return {};
  return index(p) > index(gone) ? ProcessId{index(p) - 1} : p;
}

/// Returns the JSON text with its processes renumbered, or nothing if it named only `gone`.
std::optional<std::string> without(const std::string& text, RenameInJson rename, ProcessId gone) {
  const auto value = json::parse(text);
  if (!rename || !value) return text;
  return rename(*value, [&](ProcessId p) { return renumbered(p, gone); });
}

/// Removes a process from the parameters that name processes, such as the members of a log.
void remove_from(Protocol& protocol, const Stack& stack, ProcessId gone) {
  for (const auto& [_, layer] : stack.layers()) {
    for (const ParameterInfo& parameter : layer.algorithm->parameters) {
      const auto at = protocol.parameters.find(std::string(layer.algorithm->name) + "." + std::string(parameter.field));
      if (at == protocol.parameters.end()) continue;
      if (auto text = without(at->second, parameter.rename, gone)) at->second = *text;
      else protocol.parameters.erase(at);
    }
  }
}

/// Returns false if a command of the line named only that process.
bool remove_from(Work& work, const Stack& stack, ProcessId gone) {
  if (!remove_from(work.by, gone) || !remove_from(work.to, gone)) return false;
  for (auto& [field, text] : work.fields) {
    const auto spelled = nlohmann::ordered_json::parse(text, nullptr, false);
    if (!spelled.is_object() || spelled.size() != 1) continue;
    for (const auto& [_, layer] : stack.layers()) {
      for (const CommandInfo& command : layer.algorithm->commands) {
        const std::string name = spelled.begin().key();
        if (command.type->name.substr(command.type->name.rfind(':') + 1) != name) continue;
        const auto renamed = without(spelled.begin().value().dump(), command.rename, gone);
        if (!renamed) return false;
        text = nlohmann::ordered_json{{name, nlohmann::ordered_json::parse(*renamed)}}.dump();
      }
    }
  }
  return true;
}

/// Writes a workload line for each request of a run.
class Requests final : public Sink {
 public:
  Requests(const PortInfo& port, const Stack& stack) : port_(port) {
    for (const auto& [_, layer] : stack.layers())
      for (const CommandInfo& command : layer.algorithm->commands) commands_.insert(short_name(command.type->name));
  }
  std::vector<Work> lines;

  void add(const Record& r) override {
    if (r.kind != Kind::Request && r.kind != Kind::Skipped) return;
    for (const RequestInfo& request : port_.request_infos)
      if (request.type->id == r.type) lines.push_back(line(r, request));
  }

 private:
  Work line(const Record& r, const RequestInfo& request) const {
    Work work;
    work.request = short_name(request.type->name);
    work.by = {r.process};
    work.at = r.at;
    const auto fields = fields_of(request, r.body);
    for (const auto& [name, field] : fields.items()) {
      const bool is_process = std::ranges::find(request.process_fields, name) != request.process_fields.end();
      if (is_process) work.to = {ProcessId{field.get<std::uint32_t>()}};
      else if (auto command = spelled(field)) work.fields.emplace(name, *command);
      else if (accepts(request, name, field.dump())) work.fields.emplace(name, field.dump());
    }
    return work;
  }
  static nlohmann::ordered_json fields_of(const RequestInfo& request, std::string_view bytes) {
    json::Writer text;
    request.type->json(bytes, text);
    auto fields = nlohmann::ordered_json::parse(text.out, nullptr, false);
    return fields.is_object() ? fields : nlohmann::ordered_json::object();
  }
  /// Can a scenario set the field to that value? It cannot set items, which the workload makes.
  static bool accepts(const RequestInfo& request, const std::string& name, const std::string& text) {
    const auto value = json::parse(text);
    return value && !request.problem({.fields = {{name, *value}}});
  }
  /// Returns a command as a scenario writes it, or nothing for an item, which the workload makes.
  std::optional<std::string> spelled(const nlohmann::ordered_json& payload) const {
    if (!payload.is_object() || payload.size() != 1) return {};
    const std::string name = short_name(payload.begin().key());
    if (!commands_.contains(name)) return {};
    return nlohmann::ordered_json{{name, payload.begin().value()}}.dump();
  }

  const PortInfo& port_;
  std::set<std::string> commands_;
};

/// Writes a fault for each message that was lost at random.
class Losses final : public Sink {
 public:
  std::vector<Fault> faults;

  void add(const Record& r) override {
    const bool was_lost = r.kind == Kind::Drop && r.cause == last_send_ && r.process == from_ &&
                          r.number == static_cast<std::uint64_t>(DropReason::Loss);
    if (was_lost) faults.push_back({at_, {}, DropFault{std::vector{from_}, std::vector{to_}, {}, number_, 1}});
    if (r.kind == Kind::Send && r.process != r.peer) note(r);
  }

 private:
  /// Messages that a link sends at the same time are numbered from 1.
  void note(const Record& r) {
    if (r.at != at_) sent_now_.clear();
    last_send_ = r.id();
    at_ = r.at;
    from_ = r.process;
    to_ = r.peer;
    number_ = ++sent_now_[{from_, to_}];
  }

  RecordId last_send_;
  std::uint64_t number_ = 0;
  Time at_{};
  ProcessId from_{}, to_{};
  std::map<std::pair<ProcessId, ProcessId>, std::uint64_t> sent_now_;
};

}  // namespace

Scenario with_losses_named(const Scenario& s) {
  Scenario t = s;
  auto remove_losses = [](LinkModel& m) {
    m.loss.reset();
    m.burst.reset();
  };
  remove_losses(t.network.base);
  for (LinkOverride& link : t.network.links) remove_losses(link.model);
  for (RegionLink& link : t.network.between) remove_losses(link.model);
  for (Fault& f : t.faults)
    if (auto* link = std::get_if<LinkFault>(&f.what)) remove_losses(link->model);
  if (t == s) return s;  // no message is lost at random
  Losses losses;
  try_scenario(s, {.liveness = false, .sink = &losses});
  auto is_nothing = [](const auto& entry) { return entry.model == LinkModel{}; };
  std::erase_if(t.network.links, is_nothing);
  std::erase_if(t.network.between, is_nothing);
  std::erase_if(t.faults, [&](const Fault& f) {
    auto* link = std::get_if<LinkFault>(&f.what);
    return (link && is_nothing(*link)) ||
           std::holds_alternative<DropFault>(f.what);  // its losses are among the new faults
  });
  remove_orphans(t.faults);
  t.faults.insert(t.faults.end(), losses.faults.begin(), losses.faults.end());
  std::ranges::stable_sort(t.faults, {}, &Fault::at);
  return t;
}

Scenario without_process(const Scenario& s, ProcessId gone) {
  const auto& twins = s.processes.twins;
  const std::uint32_t members = s.processes.members();
  if (const auto twin = std::ranges::find(twins, gone); twin != twins.end()) {  // its copy goes first
    const ProcessId copy{members + static_cast<std::uint32_t>(twin - twins.begin())};
    return without_process(without_process(s, copy), gone);
  }
  Scenario t = s;
  const bool is_copy = index(gone) >= members && index(gone) < members + twins.size();
  if (is_copy) t.processes.twins.erase(t.processes.twins.begin() + (index(gone) - members));
  else remove_from(t.processes.twins, gone);
  const bool is_client = index(gone) >= s.processes.count - s.processes.clients;
  --t.processes.count;
  t.processes.clients -= is_client;
  for (auto* groups : {&t.processes.groups, &t.network.regions}) {
    for (auto& [_, members] : *groups) remove_from(members, gone);
    std::erase_if(*groups, [](const auto& group) { return group.second.empty(); });
  }
  std::erase_if(t.network.links,
                [&](LinkOverride& l) { return !remove_from(l.from, gone) || !remove_from(l.to, gone); });
  std::erase_if(t.clocks, [&](Clock& c) { return !remove_from(c.processes, gone); });
  const auto stack = deploy(s).main();
  remove_from(t.protocol, *stack, gone);
  std::erase_if(t.protocol.except, [&](ProtocolException& e) { return !remove_from(e.processes, gone); });
  std::erase_if(t.workload, [&](Work& w) { return !remove_from(w, *stack, gone); });
  std::erase_if(t.faults, [&](Fault& f) { return !remove_from(f, gone); });
  remove_orphans(t.faults);
  return t;
}

std::vector<Work> spelled_out(const Scenario& s) {
  const auto stack = deploy(s).main();
  Requests requests(*stack->root().algorithm->port, *stack);
  try_scenario(s, {.liveness = false, .sink = &requests});
  for (Work& line : requests.lines)  // the text is the same for all lines of a request
    for (const Work& work : s.workload)
      if (work.request == line.request && !work.text.empty()) line.text = work.text;
  return requests.lines;
}

Duration rounded(Duration span, int digits) {
  std::int64_t unit = 1;
  for (auto left = std::abs(span.count()); left >= 10; left /= 10) unit *= 10;
  for (; digits > 1 && unit > 1; --digits) unit /= 10;
  return Duration{(span.count() + (span.count() < 0 ? -unit : unit) / 2) / unit * unit};
}

/// A scenario file may name a value only if it is stale.
static void forget_unused_value(LieFault& lie) {
  if (lie.says != Says::Stale && lie.hears != LiarHears::Stale) lie.value.clear();
}

std::vector<LieFault> simpler_lies(const Fault& fault) {
  std::vector<LieFault> all;
  const auto* lie = std::get_if<LieFault>(&fault.what);
  if (!lie || (lie->hears != LiarHears::Truth && lie->says == Says::Truth)) return all;
  constexpr std::uint64_t most_tried = 6;
  std::vector<Says> words;  // the lies that are simpler to understand, and then this one
  for (const Says says : {Says::Nothing, Says::Other, Says::Old}) {
    if (says == lie->says) break;
    words.push_back(says);
  }
  words.push_back(lie->says);
  for (const Says says : words) {
    LieFault simpler = *lie;
    simpler.says = says;
    forget_unused_value(simpler);
    if (lie->count != 1)
      for (simpler.first = 1, simpler.count = 1; simpler.first <= most_tried; ++simpler.first) all.push_back(simpler);
    simpler.first = lie->first;
    simpler.count = lie->count;
    if (says != lie->says) all.push_back(simpler);
  }
  return all;
}

void leave_out(Fault& fault, std::size_t number) {
  std::visit(
      [&]<class F>(F& f) {
        F left = f;
        bool has_change = false, needs_change = false;
        F::fields([&, n = std::size_t{0}]<class T>(std::string_view, T F::* field, const FieldRule& rule) mutable {
          const bool may_go = (std::is_same_v<T, bool> || rule.is_change) && !std::is_same_v<T, LinkModel>;
          if (n++ == number && may_go) left.*field = F{}.*field;
          needs_change = needs_change || rule.is_change;
          has_change = has_change || (rule.is_change && left.*field != F{}.*field);
        });
        if (has_change || !needs_change) f = left;
      },
      fault.what);
  if (auto* lie = std::get_if<LieFault>(&fault.what)) forget_unused_value(*lie);
}

}  // namespace faultline
