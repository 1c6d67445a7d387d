#include "check/check.hpp"

#include <algorithm>
#include <stdexcept>

#include "check/assumptions.hpp"
#include "check/built_in_checkers.hpp"
#include "check/judged_position.hpp"
#include "check/unknown_property.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {

std::string_view name_of(Reason reason) {
  switch (reason) {
    case Reason::None:
      return "";
    case Reason::NotExercised:
      return "not exercised";
    case Reason::BrokenAssumption:
      return "assumption broken";
    case Reason::Blocked:
      return "blocked";
    case Reason::NoProgress:
      return "no progress";
    case Reason::Undecided:
      return "undecided";
    case Reason::TooShort:
      return "too short";
    case Reason::NeverHappened:
      return "never happened";
    case Reason::Retired:
      return "retired";
    case Reason::NoChecker:
      return "no checker";
    case Reason::Gap:
      return "gap";
  }
  throw std::logic_error("no such reason");
}

void Tally::judged(std::string_view check, std::uint64_t times) { entry(check).judged += times; }

void Tally::broken(std::string_view check, std::optional<std::uint64_t> record, const MakeViolation& make) {
  Entry& e = entry(check);
  ++e.breaks;
  if (e.violation) return;
  e.violation = make();
  e.record = record;
  e.certain_at = JudgedPosition::current();
}

void Tally::broken(std::string_view check, std::optional<std::uint64_t> record, const Sentence& sentence) {
  broken(check, record, [&] { return Violation{"broken", "{}", {sentence()}}; });
}

void Tally::broken_by_cause(std::string_view check, std::uint64_t record, const Violation& violation) {
  constexpr std::size_t most_causes = 32;  // a program can log ever new ones
  Entry& e = entry(check);
  if (!e.violation) return broken(check, record, [&] { return violation; });
  const auto is_same = [&](const Violation& other) { return other.cause == violation.cause; };
  if (is_same(*e.violation) || std::ranges::any_of(e.later, is_same, &LaterViolation::violation)) return;
  if (e.later.size() < most_causes) e.later.push_back({violation, record});
}

void Tally::open(std::string_view check, const Sentence& why, bool missed) {
  open(check, missed ? Reason::TooShort : Reason::NotExercised, why, missed);
}

void Tally::open(std::string_view check, Reason reason, const Sentence& why, bool missed) {
  Entry& e = entry(check);
  e.missed = e.missed || missed;
  if (!e.open.empty()) return;
  e.open = why();
  e.reason = reason;
}

void Tally::open_by_cause(std::string_view check, Reason reason, std::string_view cause, const Sentence& why) {
  if (Entry& e = entry(check); e.open.empty()) e.cause = cause;
  open(check, reason, why);
}

void Tally::ask_for_time(std::string_view check, const Sentence& why) {
  open(check, Reason::TooShort, why);
  entry(check).needs_time = true;
}

void Tally::missing(std::string_view check, Time since) {
  Entry& e = entry(check);
  e.missing_since = e.missing == 0 ? since : std::min(e.missing_since, since);
  ++e.missing;
}

bool Tally::is_broken(std::string_view check) const {
  const Entry* e = find(check);
  return e && e->breaks > 0;
}
std::uint64_t Tally::times_judged(std::string_view check) const {
  const Entry* e = find(check);
  return e ? e->judged : 0;
}

const Tally::Entry* Tally::find(std::string_view check) const {
  const auto at = std::ranges::find(entries_, check, &decltype(entries_)::value_type::first);
  return at == entries_.end() ? nullptr : &at->second;
}
Tally::Entry& Tally::entry(std::string_view check) {
  const auto at = std::ranges::find(entries_, check, &decltype(entries_)::value_type::first);
  return at == entries_.end() ? entries_.emplace_back(check, Entry{}).second : at->second;
}

std::vector<Finding> Tally::findings(std::string_view name, std::span<const Property> properties, Needs needs,
                                     const RunFacts& run) const {
  std::vector<Finding> all;
  all.reserve(properties.size());
  const Entry untouched{};
  std::size_t used = 0;
  for (const Property& property : properties) {
    const Entry* known = find(property.check);
    used += known != nullptr;
    const Entry& e = known ? *known : untouched;
    Finding f{.port = std::string(name),
              .label = std::string(property.label),
              .check = std::string(property.check),
              .kind = property.kind,
              .judged = e.judged,
              .missed = e.missed,
              .missing = e.missing,
              .missing_since = e.missing_since,
              .last_reached = e.last_reached,
              .cause = e.cause};
    if (e.breaks > 0) {
      const Needs missing{static_cast<std::uint32_t>(needs) & ~static_cast<std::uint32_t>(held(run))};
      const bool certain = property.kind == PropertyKind::Safety || missing == Needs::None;
      f.verdict = certain ? Verdict::Violated : Verdict::Inconclusive;
      f.set_violation(*e.violation);
      f.later = e.later;
      f.record = e.record;
      f.certain_at = e.certain_at;
      f.missed = property.kind == PropertyKind::Liveness;
      if (e.breaks > 1) f.add_remark(" (the first of " + std::to_string(e.breaks) + ")");
      if (!certain) {
        f.reason = would_hold(run, missing) ? Reason::TooShort : Reason::BrokenAssumption;
        if (f.reason == Reason::BrokenAssumption) f.broken_assumptions = missing;
        f.add_remark("; that proves nothing, because " + why_not(run, missing));
      }
    } else if (e.has_unclosed_goals) {
      f.reason = Reason::NoChecker;
      f.text = "the checker added goals but did not call Goals::close";
    } else if (e.judged == 0) {
      f.reason = e.open.empty() ? Reason::NotExercised : e.reason;
      f.text = e.open.empty() ? "no event of the run could have violated it" : e.open;
    } else if (!e.open.empty()) {
      f.reason = e.reason;
      f.text = e.open;
    } else f.verdict = Verdict::Ok;
    f.needs_time = e.needs_time && f.reason == Reason::TooShort;
    all.push_back(std::move(f));
  }
  if (used == entries_.size()) return all;
  for (const auto& [check, _] : entries_) {
    bool promised = false;
    for (const Finding& f : all) promised = promised || f.check == check;
    if (!promised) throw UnknownProperty(unknown_property(check, name, properties));
  }
  return all;
}

namespace {
struct Known {
  CheckerFactory make;
  Scope scope;
};
struct KnownCheckers {
  std::map<std::string, Known, std::less<>> all, own;
};
KnownCheckers& known_checkers() {
  static KnownCheckers known;
  return known;
}
const Known* find_known(std::string_view port) {
  const auto& known = catalog().has_own_properties(port) ? known_checkers().own : known_checkers().all;
  const auto at = known.find(port);
  return at == known.end() ? nullptr : &at->second;
}
}  // namespace

void know_checker(std::string_view port, CheckerFactory make, Scope scope) {
  known_checkers().all[std::string(port)] = known_checkers().own[std::string(port)] = {make, scope};
}
void know_built_in_checkers(void (*know_all)()) {
  auto own = known_checkers().own;
  know_all();
  known_checkers().own = std::move(own);
}
std::unique_ptr<Checker> make_checker(std::string_view port, std::uint32_t processes) {
  const Known* known = find_known(port);
  return known ? known->make(processes) : nullptr;
}
Scope scope_of_checker(std::string_view port) {
  const Known* known = find_known(port);
  return known ? known->scope : Scope::Instance;
}

void Finding::set_violation(Violation first) {
  violation = std::move(first);
  remarks = remarks.value_or("");
  text = violation->sentence() + *remarks;
}

void Finding::add_remark(const std::string& remark) {
  text += remark;
  if (remarks) *remarks += remark;
}

void note_if_outside_model(Finding& f, const RunFacts& run) {
  const auto beyond = run.too_many_down_from;  // a later crash cannot have caused the violation
  const bool had_too_many_down = beyond && f.certain_at.value_or(f.record.value_or(*beyond)) >= *beyond;
  const Needs broken = (run.liars > run.tolerated_liars ? Needs::Honest : Needs::None) |
                       (had_too_many_down ? Needs::FewDown : Needs::None);
  if (broken == Needs::None) return;
  f.broken_assumptions = broken;
  f.add_remark("; this is outside the model, because " + why_not(run, broken));
}

void Finding::replace_text(std::string other) {
  text = std::move(other);
  remarks.reset();
}

}  // namespace faultline
