#include "check/judge/judge.hpp"

#include <algorithm>

#include "check/assumptions.hpp"
#include "check/checker_error.hpp"
#include "check/judge/downgrades.hpp"
#include "check/judge/excuses.hpp"
#include "check/judge/mark_findings.hpp"
#include "check/judge/progress.hpp"
#include "check/judge/state_watcher.hpp"

namespace faultline {

Needs needs_of(const Layer& layer) {
  Needs needs = layer.algorithm->about.needs;
  for (const Layer* part : layer.parts)
    if (part) needs = needs | needs_of(*part);
  return needs;
}

std::uint32_t tolerated_by(const Layer& layer, std::uint32_t n) {
  std::int64_t most = std::min<std::int64_t>(n - 1, layer.algorithm->about.tolerates.at(n).value_or(0));
  for (const Layer* part : layer.parts)
    if (part) most = std::min<std::int64_t>(most, tolerated_by(*part, n));
  return static_cast<std::uint32_t>(std::max<std::int64_t>(most, 0));
}

std::uint32_t liars_tolerated_by(const Layer& layer, std::uint32_t n) {
  std::int64_t most = std::min<std::int64_t>(n - 1, layer.algorithm->about.liars.at(n).value_or(0));
  for (const Layer* part : layer.parts)
    if (part) most = std::min<std::int64_t>(most, liars_tolerated_by(*part, n));
  return static_cast<std::uint32_t>(std::max<std::int64_t>(most, 0));
}

bool may_recover(const Layer& root) {
  return root.algorithm->about.model == Model::FailRecovery &&
         std::ranges::all_of(root.parts, [](const Layer* part) { return !part || may_recover(*part); });
}

namespace {
/// The values of all parameters that are durations.
std::vector<Duration> timers(const Stack& stack) {
  std::vector<Duration> all;
  for (const auto& [_, layer] : stack.layers()) {
    for (const ParameterInfo& parameter : layer.algorithm->parameters) {
      auto value = json::parse(parameter.by_default());
      for (const auto& [index, chosen] : layer.parameters)
        if (index == parameter.index) value = chosen;
      const auto* text = value ? std::get_if<std::string>(&value->is) : nullptr;
      if (auto span = text ? json::duration_from(*text) : std::nullopt) all.push_back(*span);
    }
  }
  return all;
}
}  // namespace

Duration slowest_timer(const Stack& stack) {
  const std::vector<Duration> all = timers(stack);
  return all.empty() ? Duration{} : *std::ranges::max_element(all);
}
Duration quickest_timer(const Stack& stack) {
  std::vector<Duration> all = timers(stack);
  std::erase_if(all, [](Duration timer) { return timer <= Duration{}; });
  return all.empty() ? Duration{} : *std::ranges::min_element(all);
}

Judge::Judge(Deployment deployment, std::uint32_t processes, Depth depth)
    : deployment_(std::move(deployment)),
      processes_(processes),
      depth_(depth),
      memberships_(processes),
      progress_(std::make_shared<ServiceProgress>(*deployment_.main()->root().algorithm->port, processes,
                                                  deployment_.members(processes))),
      states_(StateWatcher::make(deployment_, processes)),
      bounds_(processes) {
  for (const auto& stack : deployment_.stacks()) add_stack(*stack);
}

/// Modules at the same path are judged together if they have the same port, whatever their algorithms are. Where the
/// path is taken by another port, the key also names the port.
static std::string key_at(const std::string& path, const PortInfo* port, const PortInfo* taken_by) {
  return !taken_by || taken_by == port ? path : path + "|" + std::string(port->name);
}

void Judge::add_stack(const Stack& stack) {
  add(stack, stack.root(), {}, std::string(stack.root().algorithm->name), Level::Outermost);
  for (const auto& [port, layer] : stack.services())
    add(stack, *layer, Process::service_path(port), std::string(layer->algorithm->name), Level::Service);
}

std::unique_ptr<Checker> Judge::make_checker(std::string_view name) const {
  std::unique_ptr<Checker> checker;
  try {
    checker = faultline::make_checker(name, processes_);
  } catch (const std::exception&) {
    blame_checker_when(name, "in its constructor");
  }
  if (!checker || !deployment_.has_liars()) return checker;
  std::vector<bool> liars;
  for (std::uint32_t p = 0; p < processes_; ++p) liars.push_back(deployment_.is_liar(ProcessId{p}));
  checker->know_liars(std::move(liars));
  return checker;
}

void Judge::add(const Stack& stack, const Layer& layer, const std::string& path, std::string name, Level level,
                bool may_retire) {
  const Algorithm& algorithm = *layer.algorithm;
  const auto taken = places_.find(path);
  const auto key = key_at(path, algorithm.port, taken == places_.end() ? nullptr : taken->second.algorithm->port);
  if (!places_.contains(key)) {
    const Needs needs =
        needs_of(layer) | Needs::Honest | Needs::FewDown | (may_recover(stack.root()) ? Needs::None : Needs::Stop);
    const Algorithm& source = source_of_properties(algorithm);
    Place place{&stack,
                &algorithm,
                name,
                level,
                may_retire,
                needs,
                make_checker(algorithm.port->name),
                source.properties.empty() ? nullptr : make_checker(source.name)};
    if (may_forget_) allow_forgetting(place);
    for (const StatusChange& change : status_changes_) report(place, change);
    places_.emplace(key, std::move(place));
    reports_ = reports_ || !algorithm.reports.empty();
  }
  if (depth_ == Depth::Outermost) return;
  const Place& place = places_.find(key)->second;
  Checker* const above = place.checker && place.checker->asks_for_below() ? place.checker.get() : nullptr;
  for (const PartInfo& part : algorithm.parts) {
    if (part.kind != PartKind::Use) continue;
    const std::string below = path + std::string(FieldAddress(part.field));
    add(stack, *layer.parts[part.index], below, name + "." + std::string(part.field), Level::Inner, may_retire);
    places_.find(below)->second.above = above;
  }
}

std::string Judge::key_of(const Module& module) const {
  const std::string path(module.path());
  const auto at = places_.find(path);
  return key_at(path, module.algorithm().port, at == places_.end() ? nullptr : at->second.algorithm->port);
}

/// The facts for the processes that run this module. Other processes are no part of its system.
RunFacts Judge::facts_for(const Place& place, const RunFacts& run) const {
  RunFacts own = run;
  if (place.stack->root().algorithm->port == deployment_.main()->root().algorithm->port) {
    own.processes = deployment_.members(processes_);
    for (std::uint32_t p = own.processes; p < processes_; ++p)
      if (deployment_.only_serves(ProcessId{p}) && !run.correct[p]) own.services_correct = false;
    if (place.level == Level::Outermost) return own;  // the remote clients use the same port
    const bool is_of_client = !place.stack->root().algorithm->client_of.empty();
    for (std::uint32_t p = 0; p < processes_; ++p)
      if (deployment_.is_remote_client(ProcessId{p}) != is_of_client) own.correct[p] = false;
    return own;
  }
  for (std::uint32_t p = 0; p < processes_; ++p)
    if (deployment_.of(ProcessId{p})->root().algorithm->port != place.stack->root().algorithm->port)
      own.correct[p] = false;
  return own;
}

Judge::Place& Judge::add_instance(const Module& module) {
  if (auto at = places_.find(module.path()); at != places_.end()) return at->second;
  const Module& parent = *module.parent();
  std::string family = add_instance(parent).name, name;
  for (const PartInfo& part : parent.algorithm().parts) {
    if (part.index != module.field()) continue;
    name = family.append(".").append(part.field);
    if (part.key) name += "[" + part.key(module.key()) + "]";
  }
  add(*places_.find(parent.path())->second.stack, module.layer(), std::string(module.path()), std::move(name),
      Level::Inner, true);
  Place& place = places_.find(module.path())->second;
  if (module.key() && scope_of_checker(place.algorithm->port->name) == Scope::Family)
    join_family(place, module, family);
  return place;
}

/// The path of the field that holds an instance.
static std::string family_path(const Module& instance) {
  const Module& parent = *instance.parent();
  for (const PartInfo& part : parent.algorithm().parts)
    if (part.index == instance.field()) return std::string(parent.path()).append(FieldAddress(part.field));
  throw std::logic_error("an instance whose parent has no such field");
}

/// Adds the instance to the family of its field. The family takes the checker of its first member.
void Judge::join_family(Place& place, const Module& module, const std::string& name) {
  const auto path = family_path(module);
  const bool may_retire = places_.find(module.parent()->path())->second.may_retire;
  Place none{place.stack, place.algorithm, name, Level::Inner, may_retire, place.needs, {}, {}};
  Place& all = places_.try_emplace(path, std::move(none)).first->second;
  if (!all.checker) all.checker = std::move(place.checker);
  all.family = &all;
  place.family = &all;
  place.checker.reset();
}

/// The shortest bound of a correct process at the beginning of the last slice of the run.
std::optional<Duration> Judge::settled_bound(const RunFacts& run) const {
  std::optional<Duration> shortest;
  for (std::uint32_t p = 0; p < processes_; ++p) {
    const auto& changes = bounds_[p];
    if (changes.empty() || !is_correct(run, ProcessId(p))) continue;
    Duration settled = changes.front().second;
    for (const auto& [at, bound] : changes)
      if (!is_late(run, at)) settled = bound;
    if (!shortest || settled < *shortest) shortest = settled;
  }
  return shortest;
}

void Judge::observe_mark(const MarkObservation& o) {
  if (!deployment_.is_liar(o.process)) marks_.add(o);
}

void Judge::observe_state(const StateObservation& o) {
  if (states_) states_->see(o, marks_);
}

void Judge::report(Place& place, const StatusChange& change) {
  place.each([&](Checker& checker) {
    if (change.up) checker.restart(change.process, change.at);
    else checker.crash(change.process, change.at);
  });
}
void Judge::crash(ProcessId p, Time at) {
  status_changes_.push_back({p, at, false});
  memberships_.crash(p);
  progress_->crash(p);
  for (auto& [_, place] : places_) report(place, status_changes_.back());
}
void Judge::restart(ProcessId p, Time at) {
  status_changes_.push_back({p, at, true});
  for (auto& [_, place] : places_) report(place, status_changes_.back());
}
void Judge::show_restarted(const std::function<const Process&(ProcessId)>& process, const RunFacts& run) {
  std::set<ProcessId> restarted;
  for (const StatusChange& change : status_changes_)
    if (change.up && is_correct(run, change.process)) restarted.insert(change.process);
  for (const ProcessId p : restarted)
    if (const auto& checker = places_.at(key_of(process(p).root())).checker) checker->see_restarted(p, process(p), run);
}

namespace {
/// The findings on properties without a checker.
std::vector<Finding> findings_without_checker(std::string_view who, std::span<const Property> properties) {
  Tally nothing;
  std::string name(who);
  for (const Property& p : properties)
    nothing.open(p.check, Reason::NoChecker, [&] {
      return "no checker is registered for " + name + "; know_checker<" + name + ", ...>() registers one";
    });
  return nothing.findings(who, properties, Needs::None, {});
}

Tally final_tally(Checker& checker, std::string_view name, const RunFacts& run) {
  try {
    return checker.finish(run);
  } catch (const std::exception&) {
    blame_checker(name, nullptr);
  }
}

/// The property READABLE: modules can read all messages that the network has not changed.
Finding readable(const RunFacts& run) {
  Finding f{.check = "READABLE", .kind = PropertyKind::Safety, .verdict = Verdict::Ok, .judged = 1};
  if (run.unreadable == 0) return f;
  const bool excused = run.corrupted > 0;
  f.verdict = excused ? Verdict::Inconclusive : Verdict::Violated;
  if (excused) {
    f.reason = Reason::BrokenAssumption;
    f.broken_assumptions = Needs::Fair;
  }
  f.set_violation({"unreadable", "no module could read {} messages", {run.unreadable}});
  if (excused) f.add_remark("; that proves nothing, because the network corrupted " + std::to_string(run.corrupted));
  else f.add_remark(", and the network had corrupted none: the receiver does not exist, or does not know their types");
  return f;
}
}  // namespace

std::vector<Finding> Judge::findings(Place& place, const RunFacts& run) {
  std::vector<Finding> all;
  const auto add = [&](Checker* checker, std::string_view name, std::span<const Property> properties) {
    auto some = checker ? final_tally(*checker, name, run).findings(name, properties, place.needs, run)
                        : findings_without_checker(name, properties);
    if (all.empty()) all = std::move(some);
    else std::move(some.begin(), some.end(), std::back_inserter(all));
  };
  const Algorithm& source = source_of_properties(*place.algorithm);
  const PortInfo& port = *place.algorithm->port;
  if (!place.family || place.family == &place) add(place.checker.get(), port.name, port.properties);
  if (place.family != &place) add(place.own.get(), source.name, source.properties);
  return all;
}

std::vector<Finding> Judge::finish(const RunFacts& facts) {
  RunFacts run = facts;
  run.settled_bound = settled_bound(run);
  run.most_search = most_search_;
  const std::uint32_t members = deployment_.members(run.processes);
  run.tolerated = tolerated_by(deployment_.main()->root(), members);
  run.tolerated_liars = liars_tolerated_by(deployment_.main()->root(), members);
  for (std::uint32_t p = members; p < run.processes && run.tolerated_liars > 0; ++p)  // any number of clients may lie
    run.liars -= deployment_.is_liar(ProcessId{p}) && !deployment_.is_twin(ProcessId{p});
  if (states_) states_->add_facts(run);
  run.voters = memberships_.explained(std::move(run.voters));
  std::vector<Finding> all;
  for (Level level : {Level::Outermost, Level::Service, Level::Inner}) {
    for (auto& [_, place] : places_) {
      if (place.level != level) continue;
      auto of_module = deployment_.is_uniform() ? findings(place, run) : findings(place, facts_for(place, run));
      apply_downgrades(DowngradeStage::Module, of_module, {.may_retire = place.may_retire});
      for (Finding& f : of_module) {
        if (level != Level::Outermost) f.module = place.name;
        if (f.kind == PropertyKind::Safety && f.verdict == Verdict::Violated) note_if_outside_model(f, run);
        all.push_back(std::move(f));
      }
    }
  }
  const auto lack = progress_->find_lack_among(all, run);
  const bool is_idle = !was_asked_ && !deployment_.main()->root().algorithm->port->request_infos.empty();
  apply_downgrades(DowngradeStage::Service, all, {.lack = lack ? &*lack : nullptr, .is_idle = is_idle});
  add_mark_findings(marks_, run, all);
  if (states_) states_->add_gap(all);
  const Algorithm& root = *deployment_.main()->root().algorithm;
  if (states_ && root.port->properties.empty())  // then the invariants are all that it promises, and decide its verdict
    for (Finding& f : all)
      if (is_check_of_marks(f.check)) f.port = root.name;
  all.push_back(readable(run));
  attach_missing_features(all, run.missing_features);
  excuse_violations(all, run.excuses);
  return all;
}

std::optional<ClientHistory> Judge::history() const {
  for (const auto& [_, place] : places_)  // the clients of machines have a port of their own
    if (place.level == Level::Outermost && place.checker)
      if (const auto clients = place.checker->history()) return clients;
  return std::nullopt;
}

const MachineHistory* Judge::machine_history() const {
  for (const auto& [_, place] : places_)
    if (const MachineHistory* known = place.checker ? place.checker->machine_history() : nullptr) return known;
  return nullptr;
}

Verdict verdict(std::span<const Finding> findings) {
  bool held = false, open = false;
  for (const Finding& f : findings) {
    if (f.verdict == Verdict::Violated) return Verdict::Violated;
    open = open || f.is_excused;
    if (!f.module.empty() || f.port.empty()) continue;
    held = held || f.verdict == Verdict::Ok;
    open = open || (f.verdict == Verdict::Inconclusive && f.reason != Reason::NotExercised);
  }
  return open || !held ? Verdict::Inconclusive : Verdict::Ok;
}

}  // namespace faultline
