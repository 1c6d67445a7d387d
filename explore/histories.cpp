#include "explore/histories.hpp"

#include <algorithm>

#include "check/judge/judge.hpp"
#include "check/judge/mark_findings.hpp"
#include "check/judge/progress.hpp"
#include "sim/process/invariants.hpp"

namespace faultline {

Histories::Histories(const Deployment& deployment, std::uint32_t processes) : stack_(deployment.main()) {
  const Layer& root = stack_->root();
  RunFacts& facts = first_facts_;
  facts.processes = deployment.members(processes);
  facts.crashed.assign(processes, false);
  facts.tolerated = tolerated_by(root, facts.processes);
  facts.tolerated_liars = liars_tolerated_by(root, facts.processes);
  for (std::uint32_t p = 0; p < processes; ++p) {
    const bool lies = deployment.is_liar(ProcessId{p});
    facts.correct.push_back(!lies);
    facts.liars += lies && p < facts.processes;
    if (deployment.has_liars()) liars_.push_back(lies);
  }
  add_modules(root, {}, std::string(root.algorithm->name), 0);
  if (has_invariants_to_check(deployment)) judged_.emplace(check_of(MarkKind::Always), 0);
  number_of(std::vector<std::uint32_t>{});
}

void Histories::add_modules(const Layer& layer, const std::string& path, const std::string& name, std::size_t depth) {
  const Algorithm& algorithm = *layer.algorithm;
  if (depth == 0 || algorithm.port->usage == Usage::Inner) {
    modules_.push_back({&layer, process_.at(path), path, depth == 0 ? "" : name, depth == 1});
    for (const auto& properties : {algorithm.port->properties, source_of_properties(algorithm).properties})
      for (const Property& p : properties) {
        judged_[std::string(p.check)] = 0;
        if (p.kind == PropertyKind::Liveness) liveness_.emplace(p.check);
      }
  }
  for (const PartInfo& part : algorithm.parts)
    if (part.kind == PartKind::Use)
      add_modules(*layer.parts[part.index], path + std::string(FieldAddress(part.field)),
                  name + "." + std::string(part.field), depth + 1);
}

std::optional<std::uint32_t> Histories::find_module(std::string_view path) const {
  for (std::uint32_t i = 0; i < modules_.size(); ++i)
    if (modules_[i].path == path) return i;
  return {};
}

std::uint32_t Histories::number_of(const SeenEvent& e) {
  const std::string key =
      codec::encode(std::tuple(static_cast<std::uint8_t>(e.kind), e.process, e.type ? e.type->id : 0, e.module)) +
      e.bytes;
  const auto [at, is_new] = event_numbers_.emplace(key, static_cast<std::uint32_t>(events_.size()));
  if (is_new) events_.push_back({e, e.type ? values_.decode(*e.type, e.bytes) : nullptr});
  return at->second;
}

std::uint32_t Histories::after(std::uint32_t history, std::uint32_t event) {
  const std::uint64_t step = std::uint64_t{history} << 32 | event;
  if (const std::uint32_t known = next_.find(step); known != NumberMap::none) return known;
  throw_if_frozen();
  std::vector<std::uint32_t> events = histories_[history].events;
  events.push_back(event);
  const std::uint32_t longer = number_of(std::move(events));
  next_.add(step, longer);
  return longer;
}

std::uint32_t Histories::number_of(std::vector<std::uint32_t> events) {
  const auto [at, is_new] = history_numbers_.emplace(key_of(events), static_cast<std::uint32_t>(histories_.size()));
  if (!is_new) return at->second;
  constexpr std::uint64_t of_entry = 100;  // in history_numbers_
  memory_ += sizeof(History) + of_entry + 2 * at->first.size();
  events.shrink_to_fit();
  histories_.push_back({std::move(events)});
  return at->second;
}

std::uint32_t Histories::exchanged(std::uint32_t history, std::uint32_t number,
                                   const std::vector<std::uint32_t>& events) {
  const std::uint64_t key = std::uint64_t{history} << 32 | number;
  if (const std::uint32_t known = exchanged_.find(key); known != NumberMap::none) return known;
  throw_if_frozen();
  std::uint32_t other = empty;
  for (std::uint32_t event : histories_[history].events) other = after(other, events[event]);
  exchanged_.add(key, other);
  return other;
}

/// If the order of events at different processes does not matter, histories that differ only in it have the same key.
/// It does not matter for inner modules, because their properties compare what the processes have at one position.
std::string Histories::key_of(const std::vector<std::uint32_t>& events) const {
  std::vector<std::uint32_t> key = events;
  const bool is_by_process = stack_->root().algorithm->port->is_judged_by_process;
  std::ranges::stable_sort(key, {}, [&](std::uint32_t number) {
    const SeenEvent& e = event(number);
    return std::pair(e.module, is_by_process || e.module > 0 ? e.process : nobody);
  });
  return {reinterpret_cast<const char*>(key.data()), key.size() * sizeof key[0]};
}

const Finding* Histories::broken(std::uint32_t number) {
  History& history = histories_[number];
  if (!history.is_judged) {
    throw_if_frozen();
    history.is_judged = true;
    history.broken = judge(history, {});
  }
  return history.broken.get();
}

const Finding* Histories::broken_at_end(std::uint32_t number, End end) {
  History& history = histories_[number];
  auto known = history.broken_at_end.find(end);
  if (known == history.broken_at_end.end()) {
    throw_if_frozen();
    known = history.broken_at_end.emplace(end, judge(history, end)).first;
  }
  return known->second.get();
}

/// `end` is nothing if the run goes on.
RunFacts Histories::facts_of(const History& history, std::optional<End> end) const {
  RunFacts facts = first_facts_;
  facts.quiescent = end.has_value();
  if (end) facts.lossless = facts.lossless_since_disturbance = facts.all_arrived = end->is_lossless;
  if (end && end->is_synchronous) facts.bound = std::chrono::hours(1);
  for (std::uint32_t number : history.events) {
    const SeenEvent& e = event(number);
    if (e.kind == SeenEvent::Kind::Crash) {
      facts.crashed[index(e.process)] = true;
      facts.correct[index(e.process)] = false;
    } else if (e.kind == SeenEvent::Kind::Restart) {
      facts.crashes_final = false;
      facts.correct[index(e.process)] = stack_->root().algorithm->about.model == Model::FailRecovery;
    }
  }
  facts.last_disturbance = Time{std::chrono::milliseconds(history.events.size())};
  facts.end = facts.last_disturbance + std::chrono::hours(1);
  return facts;
}

/// Shows the events of a module to a checker, one in each millisecond.
void Histories::show(const History& history, std::uint32_t module, Checker& checker) const {
  checker.know_liars(liars_);
  Time at{};
  std::uint64_t record = 0;
  for (std::uint32_t number : history.events) {
    at += std::chrono::milliseconds(1);
    const auto& [e, value] = events_[number];
    if (e.kind >= SeenEvent::Kind::Problem) continue;  // it is for no checker
    const Observation o{at,     ++record, e.process, modules_[e.module].module, e.kind == SeenEvent::Kind::Request,
                        e.type, value,    at};
    if (e.kind == SeenEvent::Kind::Crash || e.kind == SeenEvent::Kind::Restart) {
      if (e.module != module) continue;
      if (e.kind == SeenEvent::Kind::Crash) checker.crash(e.process, at);
      else checker.restart(e.process, at);
    } else if (e.module == module) {
      checker.see(o);
    } else if (module == 0 && modules_[e.module].is_below_root && checker.asks_for_below()) {
      checker.see_below(o);
    }
  }
}

/// The violation, if the event is one by itself.
static std::optional<Finding> finding_of_event(const SeenEvent& e) {
  if (e.kind == SeenEvent::Kind::Problem)
    return Finding{.check = "READABLE", .verdict = Verdict::Violated, .text = e.bytes};
  if (e.kind != SeenEvent::Kind::BrokenAlways && e.kind != SeenEvent::Kind::BrokenUnreachable) return {};
  const MarkKind kind = e.kind == SeenEvent::Kind::BrokenAlways ? MarkKind::Always : MarkKind::Unreachable;
  return finding_of_broken_mark(kind, e.bytes, describe_broken_mark(kind, e.bytes) + " in " + text_of(e.process));
}

/// The findings of new checkers, up to the first violation. Those on liveness are left out if the run goes on.
std::vector<Finding> Histories::findings_of(const History& history, std::optional<End> end) const {
  std::vector<Finding> all;
  const RunFacts facts = facts_of(history, end);
  const Needs of_all = Needs::Honest | (may_recover(stack_->root()) ? Needs::None : Needs::Stop);
  for (std::uint32_t module = 0; module < modules_.size(); ++module) {
    const Layer& layer = *modules_[module].layer;
    const Algorithm& a = source_of_properties(*layer.algorithm);
    for (const auto& [name, properties] :
         {std::pair(a.port->name, a.port->properties), std::pair(a.name, a.properties)}) {
      const auto checker =
          properties.empty() ? nullptr : make_checker(name, static_cast<std::uint32_t>(facts.correct.size()));
      if (!checker) continue;
      show(history, module, *checker);
      for (Finding& f : checker->finish(facts).findings(name, properties, needs_of(layer) | of_all, facts)) {
        if (f.kind == PropertyKind::Liveness && !end) continue;
        all.push_back(std::move(f));
        if (all.back().verdict != Verdict::Violated) continue;
        all.back().module = modules_[module].name;
        return all;
      }
    }
  }
  return all;
}

/// Returns the first property that new checkers find broken, or null.
std::unique_ptr<Finding> Histories::judge(const History& history, std::optional<End> end) {
  for (std::uint32_t number : history.events)
    if (auto found = finding_of_event(event(number))) return std::make_unique<Finding>(std::move(*found));
  for (Finding& f : findings_of(history, end)) {
    judged_[f.check] += f.judged;
    if (f.verdict == Verdict::Inconclusive && f.missed) excused_.emplace(f.check, f.text);
    if (f.verdict == Verdict::Violated) return std::make_unique<Finding>(std::move(f));
  }
  return nullptr;
}

std::map<std::string, std::string> Histories::find_undecided() const {
  std::map<std::string, std::string> undecided;
  for (const History& history : histories_)
    for (const auto& [end, _] : history.broken_at_end)
      for (const Finding& f : findings_of(history, end))
        if (f.reason == Reason::Undecided) undecided.emplace(f.check, f.text);
  return undecided;
}

namespace {
/// Shows the events of a history to the rule of progress.
struct ProgressWatcher final : Checker {
  explicit ProgressWatcher(ServiceProgress rule) : progress(std::move(rule)) {}
  void see(const Observation& o) override {
    has_request = has_request || o.request;
    progress.see(o);
  }
  void crash(ProcessId, Time) override { has_crash = true; }
  Tally finish(const RunFacts&) override { return {}; }

  ServiceProgress progress;
  bool has_request = false, has_crash = false;
};
}  // namespace

bool Histories::is_never_served() const {
  const auto processes = static_cast<std::uint32_t>(first_facts_.correct.size());
  bool is_asked = false;
  for (const History& history : histories_) {
    ProgressWatcher watcher(ServiceProgress(*stack_->root().algorithm->port, processes, first_facts_.processes));
    show(history, 0, watcher);
    if (!watcher.has_request || watcher.has_crash) continue;  // a client that crashes needs no service
    std::vector<Finding> lack;
    watcher.progress.judge(lack, facts_of(history, End{true, false}));
    if (lack.empty()) return false;
    is_asked = true;
  }
  return is_asked;
}

void Histories::save(SavedFile& file) const {
  file.write(std::uint64_t{events_.size()});
  for (const auto& [e, _] : events_)
    file.write_text(codec::encode(
        std::tuple(static_cast<std::uint8_t>(e.kind), e.process, e.type ? e.type->id : 0, e.bytes, e.module)));
  file.write(std::uint64_t{histories_.size()});
  for (const History& h : histories_) {
    SavedHistory saved{h.events, h.is_judged && !h.broken, {}};
    for (const auto& [end, _] : h.broken_at_end) std::get<2>(saved).emplace_back(end.is_lossless, end.is_synchronous);
    file.write_text(codec::encode(saved));
  }
  file.write_text(codec::encode(judged_));
  file.write_text(codec::encode(excused_));
}

void Histories::load(SavedFile& file) {
  std::uint64_t count = 0;
  file.read(count);
  for (std::uint64_t i = 0; i < count; ++i) {
    const auto [kind, process, type, bytes, module] = file.read_value<SavedEvent>();
    file.check(is_kind_of_event(kind) && module < modules_.size(), "an event has an unknown kind or module");
    const Type* const known = type ? type_with(type, module) : nullptr;
    if (number_of(SeenEvent{static_cast<SeenEvent::Kind>(kind), process, known, bytes, module}) != i)
      throw SavedIsWrong{};
    if (known && !events_[i].value) throw SavedIsWrong{};
  }
  file.read(count);
  for (std::uint64_t i = 0; i < count; ++i) {
    const auto [events, is_judged, ends] = file.read_value<SavedHistory>();
    for (const std::uint32_t event : events)
      file.check(event < events_.size(), "a history refers to a nonexistent event");
    if (number_of(events) != i) throw SavedIsWrong{};
    History& history = histories_[i];
    history.is_judged = is_judged;
    for (const auto& [is_lossless, is_synchronous] : ends)
      history.broken_at_end.emplace(End{is_lossless, is_synchronous}, nullptr);
  }
  auto judged = file.read_value<decltype(judged_)>();
  for (const auto& [check, _] : judged_)
    if (!judged.contains(check)) throw SavedIsWrong{"the checkpoint did not check the property " + check};
  const std::string invariants(check_of(MarkKind::Always));
  if (judged.contains(invariants) && !judged_.contains(invariants)) throw SavedIsWrong{};
  judged_ = std::move(judged);
  excused_ = file.read_value<decltype(excused_)>();
}

/// The type of a request, an indication or a report.
const Type* Histories::type_with(std::uint32_t id, std::uint32_t module) const {
  const PortInfo& port = *modules_.at(module).layer->algorithm->port;
  for (const auto& types : {port.requests, port.indications})
    for (const Type* type : types)
      if (type->id == id) return type;
  const Type* const report = find_type(id);
  if (!report) throw std::runtime_error("the checkpoint contains an event from a different protocol");
  return report;
}

}  // namespace faultline
