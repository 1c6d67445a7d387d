// read_faults.cpp: the plan of faults. What a fault has beside "at" and "for" follows from the fields of its kind
// (sim/fault/field.hpp).
#include <algorithm>

#include "sim/core/characters.hpp"
#include "sim/fault/kill.hpp"
#include "sim/scenario/file/check_triggers.hpp"
#include "sim/scenario/file/values.hpp"

namespace faultline {

using json_text::JsonType;

namespace {

template <class F>
concept HasOneTarget =
    std::is_same_v<decltype(F::target), Target> && !std::is_same_v<F, CallFault> && !std::is_same_v<F, SyscallFault>;

/// A number that changes nothing is the baseline of a sweep, such as "slow": 1.
template <class T>
constexpr bool may_be_baseline = std::is_same_v<T, Probability> || std::is_same_v<T, Duration> ||
                                 (std::is_integral_v<T> && !std::is_same_v<T, bool>);

void aim_at_process(Fault& fault, ProcessId process) {
  std::visit(
      [&]<class F>(F& what) {
        if constexpr (HasOneTarget<F>) what.target = std::vector<ProcessId>{process};
      },
      fault.what);
}

}  // namespace

struct ScenarioReader::FaultKind {
  std::string_view name;
  void (ScenarioReader::*read)(Value, Fault&);
};

const std::vector<ScenarioReader::FaultKind>& ScenarioReader::fault_kinds() {
  static const std::vector<FaultKind> kinds = [] {
    std::vector<FaultKind> all;
    for_each_fault_kind([&]<class F>() { all.push_back({F::about.name, &ScenarioReader::fault_of_kind<F>}); });
    all.push_back({about_kill.name, &ScenarioReader::fault_of_kind<CrashFault, true>});
    std::ranges::sort(all, {}, &FaultKind::name);
    return all;
  }();
  return kinds;
}

void ScenarioReader::fault(Value v, Fault& out) {
  if (!v.is(JsonType::Object)) return wrong(v, ", where a fault is expected, which is an object {...}");
  const auto word = v.find("fault");
  std::string name;
  if (word && word->is(JsonType::String)) name = word->string();
  const auto& kinds = fault_kinds();
  const auto kind = std::ranges::find(kinds, name, &FaultKind::name);
  if (kind != kinds.end()) return (this->*kind->read)(v, out);
  if (full()) return;
  std::vector<std::string> names;
  for (const FaultKind& k : kinds) names.emplace_back(k.name);
  if (!word)
    return problem(v, "a fault needs the key \"fault\", which specifies its type: " + enumerate(names, "or") +
                          lookalike_hint(json_text::compact(v)));
  wrong(*word, ", which is not a fault type" + did_you_mean(name, names) + " (types: " + enumerate(names) + ")");
  const auto meant = std::ranges::find(kinds, nearest(name, names), &FaultKind::name);
  if (meant != kinds.end()) (this->*meant->read)(v, out);
}

/// How the type of a field is read (sim/fault/field.hpp lists the types).
template <class T> ScenarioReader::Read ScenarioReader::fault_field(T& out, const FieldRule& rule) {
  if constexpr (std::is_same_v<T, Target>) return target(out);
  else if constexpr (std::is_same_v<T, std::vector<Target>>)
    return as(is::list<is::target>, out, {.expected = "groups of processes"});
  else if constexpr (std::is_same_v<T, bool>) return flag(out);
  else if constexpr (std::is_same_v<T, std::string>) return text(out);
  else if constexpr (std::is_same_v<T, Duration>) return rule.any_sign ? offset(out) : positive(out);
  else if constexpr (std::is_same_v<T, Probability>) return probability(out);
  else if constexpr (std::is_same_v<T, Distribution>) return as(is::distribution, out);
  else if constexpr (std::is_same_v<T, std::optional<std::int64_t>>) return as(is::optional<is::drift>, out);
  else if constexpr (std::is_enum_v<T>) return word(out);
  else return whole(out, rule.least, rule.most);
}

template <class F, bool as_kill> void ScenarioReader::fault_of_kind(Value v, Fault& out) {
  const std::string kind(as_kill ? about_kill.name : F::about.name);
  F& fault = out.what.emplace<F>();
  if constexpr (as_kill) fault.keeps_power = true;
  Members members{{"at", moment_before_end(out.at), !v.find("when")}, {"fault", [](Value) {}}};
  std::vector<std::string> changes;  // the keys of which the fault needs one
  F::fields([&]<class T>(std::string_view name, T F::* field, const FieldRule& rule) {
    if (as_kill && name == field_of_kill) return;
    const std::size_t first = members.size();
    if constexpr (std::is_same_v<T, LinkModel>) members.append_range(this->members(keys_of(fault.*field)));
    else members.push_back({name, fault_field(fault.*field, rule), rule.required});
    if (rule.is_change)
      for (std::size_t i = first; i < members.size(); ++i) changes.emplace_back(members[i].key);
  });
  if (F::about.lasts) members.push_back({"for", as(is::optional<is::length>, out.lasts)});
  members.push_back({"when", as(is::optional<is::trigger>, out.when)});
  if (F::about.lasts) members.push_back({"until", as(is::optional<is::trigger>, out.until)});
  members.push_back({"name", as(is::fault_name, out.name)});
  std::optional<Duration> every;
  std::optional<std::uint64_t> times;
  members.push_back({"every", as(is::optional<is::length>, every)});
  members.push_back({"times", [&](Value x) { whole(times.emplace(), 1, most_repeated_faults)(x); }});
  bool is_in_turn = false;
  if (HasOneTarget<F>) members.push_back({"in_turn", flag(is_in_turn)});
  const std::size_t before = problems_.size() + more_;
  object(v, with_article(kind) + " fault", members);
  if (problems_.size() + more_ > before) return;

  const std::uint32_t count = out_.processes.count, least = F::about.least_processes;
  if (count > 0 && count < least)
    problem(v, "found " + std::to_string(count) + " processes, but this fault needs at least " + std::to_string(least));
  bool has_change = changes.empty();
  F::fields([&]<class T>(std::string_view name, T F::* field, const FieldRule& rule) {
    has_change = has_change || (rule.is_change && fault.*field != F{}.*field);
    has_change = has_change || (rule.is_change && may_be_baseline<T> && v.find(name));
    if constexpr (std::is_same_v<T, Target>)
      if (const auto at = v.find(name)) {
        if (rule.is_one_process) check_one_process(*at, fault.*field, kind);
        if (rule.is_known) check_known(*at, fault.*field, kind);
      }
    if constexpr (std::is_same_v<T, std::vector<Target>>)
      if (v.find(name)) check_groups(*v.find(name), fault.*field, kind);
  });
  if (!has_change)
    problem(v, "found a " + kind + " fault that changes nothing; set at least one of " + enumerate(changes));
  if constexpr (HasOneTarget<F>)
    if (is_in_turn) return repeat_in_turn(v, out, fault.target, every, times);
  if (every || times) repeat(v, out, every, times);
}

/// Like repeat(), but each time the fault hits the next process of its target. By default it hits each one once.
void ScenarioReader::repeat_in_turn(Value v, const Fault& fault, const Target& target, std::optional<Duration> every,
                                    std::optional<std::uint64_t> times) {
  const Value key = v.find("in_turn")->key();
  if (!every) return problem(key, R"(found "in_turn" without "every", which sets the interval)");
  const auto* list = std::get_if<std::vector<ProcessId>>(&target);
  if (const auto* group = std::get_if<GroupTarget>(&target)) list = named(group->group);
  if (!list)
    return problem(key, R"(found "in_turn", but the target is not known before the run; name processes or a group)");
  const std::uint64_t count = list->empty() ? out_.processes.count : list->size();
  if (count == 0) return;  // "processes" is wrong or missing, which another problem says
  const std::size_t before = repetitions_.size();
  repeat(v, fault, every, times.value_or(count));
  if (repetitions_.size() == before) return;
  Repetition& r = repetitions_.back();
  for (std::uint32_t i = 0; i < std::min(count, r.more + 1); ++i)
    r.turns.push_back(list->empty() ? ProcessId{i} : (*list)[i]);
}

/// Ends the message about too many turns. Empty unless the target is "all", and that has remote clients.
static std::string turns_of_clients(json_text::Value fault, const Processes& processes) {
  const auto target = fault.find("target");
  const bool is_all = target && target->is(JsonType::String) && target->string() == "all";
  if (!is_all || processes.clients == 0 || processes.clients >= processes.count) return "";
  return R"(. "all" includes the remote clients, which have )" + std::to_string(processes.clients) +
         R"( of these turns; for the servers only, write "target": "0..)" + std::to_string(processes.members() - 1) +
         '"';
}

/// Notes how often the last fault comes again: `times` in all, or until the run ends.
void ScenarioReader::repeat(Value v, const Fault& fault, std::optional<Duration> every,
                            std::optional<std::uint64_t> times) {
  if (!every) return problem(v.find("times")->key(), "found \"times\" without \"every\", which sets the interval");
  if (!fault.name.empty())
    return problem(v.find("name")->key(),
                   "found a \"name\" for a fault with \"every\", but a name identifies a single fault");
  if (out_.until <= fault.at) return;  // "until" is wrong or missing, which another problem says
  const auto fit = static_cast<std::uint64_t>((out_.until - fault.at - Duration{1}) / *every);
  const std::uint64_t more = times ? *times - 1 : fit;
  if (more > fit && !v.find("times"))
    return wrong(*v.find("every"), ", but the run ends after " + std::to_string(fit + 1) + " of the " +
                                       std::to_string(more + 1) + " turns" + turns_of_clients(v, out_.processes));
  if (more > fit) return wrong(*v.find("times"), ", but the run ends after " + std::to_string(fit + 1) + " of them");
  if (more > most_repeated_faults - repeated_)
    return wrong(*v.find("every"), ", which generates more than 10,000 faults; set \"times\" or a longer interval");
  repeated_ += more;
  repetitions_.push_back({out_.faults.size() - 1, *every, more});
}

void ScenarioReader::add_repetitions() {
  for (const Repetition& r : repetitions_) {
    Fault& first = out_.faults[r.fault];
    // Each repetition has its own period. Otherwise one late event would begin all of them at once.
    if (first.when && !first.when->latest) first.when->latest = first.at + r.every - Duration{1};
    if (!r.turns.empty()) aim_at_process(first, r.turns.front());
    Fault next = first;
    for (std::uint64_t i = 0; i < r.more; ++i) {
      next.at += r.every;
      if (!r.turns.empty()) aim_at_process(next, r.turns[(i + 1) % r.turns.size()]);
      for (auto* trigger : {&next.when, &next.until})
        if (*trigger && (*trigger)->latest) *(*trigger)->latest += r.every;
      out_.faults.push_back(next);
    }
  }
}

void ScenarioReader::check_one_process(Value v, const Target& target, std::string_view kind) {
  const auto* list = std::get_if<std::vector<ProcessId>>(&target);
  const auto* random = std::get_if<RandomTarget>(&target);
  const auto* group = std::get_if<GroupTarget>(&target);
  if ((list && list->size() != 1) || (random && random->count != 1) || (group && named(group->group)->size() != 1) ||
      event_role_of(target) == EventRole::Others || !companions_of(target).empty())
    wrong(v, ", but a " + std::string(kind) + " is one process");
}

void ScenarioReader::check_known(Value v, const Target& target, std::string_view kind) {
  if (std::holds_alternative<RandomTarget>(target) || std::holds_alternative<RoleTarget>(target))
    wrong(v, ", but it must be known before the run which processes a " + std::string(kind) +
                 " affects; name them, or a group");
}

/// No process may be in two groups, as far as that is known before the run.
void ScenarioReader::check_groups(Value v, const std::vector<Target>& groups, std::string_view kind) {
  const std::string name(kind);
  if (groups.empty()) return problem(v, "found a " + name + " without groups; name at least one group");
  new_round();
  auto place = v.children().begin();
  for (const Target& side : groups) {
    const auto* list = std::get_if<std::vector<ProcessId>>(&side);
    const auto* group = std::get_if<GroupTarget>(&side);
    if (list && list->empty())
      return problem(*place, "found \"all\" as one side of a " + name + ", which leaves nobody for the other");
    if (group) list = named(group->group);
    if (list && marked_ > most_marked)
      return problem(*place, "the " + name + "s of this file name too many processes to check");
    if (const auto twice = list ? seen_before(*list) : std::nullopt)
      problem(*place, "found process " + std::to_string(index(*twice)) + " on two sides of one " + name);
    ++place;
  }
}

void ScenarioReader::check_triggers_of(Value root) {
  if (!problems_.empty()) return;  // a line that was read only in part would cause more problems
  const std::vector<TriggerProblem> all = check_triggers(out_);
  if (all.empty()) return;
  std::vector<Value> lines;
  for (const Value line : root.find("faults")->children()) lines.push_back(line);
  for (const TriggerProblem& found : all) {
    Value place = lines[found.line];
    for (const std::string& key : found.keys)
      if (const auto inner = place.is(JsonType::Object) ? place.find(key) : std::nullopt) place = *inner;
    problem(place, found.message);
  }
}

}  // namespace faultline
