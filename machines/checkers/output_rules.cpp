#include "machines/checkers/output_rules.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/judged_position.hpp"
#include "nodes/last_words.hpp"

namespace faultline {
namespace {

constexpr std::string_view check_of_agreement = property_of_agreed_lines.check;
constexpr std::string_view check_of_exclusion = property_of_exclusive_roles.check;

/// A runtime needs only a few syscalls between its last flush and its exit.
constexpr std::chrono::milliseconds longest_exit{1};

}  // namespace

void OutputRules::see(const Observation& o, Tally& tally) {
  if (const auto* boot = o.as<MachineReport::Booted>()) {
    names_[o.process] = boot->machine;
    for (const std::string& text : boot->agreed) was_compared_.try_emplace({boot->group, text}, false);
    if (!boot->exclusive.empty()) roles_[boot->exclusive].candidates.insert(o.process);
  } else if (const auto* line = o.as<MachineReport::WroteAgreedText>()) {
    compare_line(o, *line, tally);
  } else if (const auto* wrote = o.as<MachineReport::WroteExclusiveText>()) {
    if (wrote->begins) take_role(o, *wrote);
    else leave_role(o, *wrote);
  } else if (const auto* end = o.as<MachineReport::Ended>()) {
    if (!end->leaves_daemon) end_command(o, end->command);
  } else if (const auto* daemon = o.as<MachineReport::DaemonEnded>()) {
    end_command(o, daemon->command);
  }
}

void OutputRules::compare_line(const Observation& o, const MachineReport::WroteAgreedText& wrote, Tally& tally) {
  const std::string& name = names_[o.process];
  const FirstLine& first =
      first_lines_.try_emplace({wrote.group, wrote.text, wrote.key}, FirstLine{name, wrote.rest}).first->second;
  const bool agrees = wrote.rest == first.rest;
  if (agrees && name == first.machine) return;
  tally.judged(check_of_agreement);
  was_compared_[{wrote.group, wrote.text}] = true;
  if (agrees) return;
  tally.broken_by_cause(check_of_agreement, o.record,
                        {"lines-disagree",
                         R"({} logged "{}" at {}, but {} had logged "{}")",
                         {name, nodes::shortened(wrote.rest), o.at, first.machine, nodes::shortened(first.rest)},
                         wrote.text});
}

void OutputRules::take_role(const Observation& o, const MachineReport::WroteExclusiveText& wrote) {
  Role& role = roles_[wrote.role];
  std::vector<Holder>& holders = role.holders[wrote.key];
  for (const Holder& holder : holders) {
    const auto is_known = [&](const Overlap& other) {
      return other.role == wrote.role && other.first == holder.machine && other.second == o.process;
    };
    if (holder.machine == o.process || std::ranges::any_of(overlaps_, is_known)) continue;
    overlaps_.push_back(
        {wrote.role, holder.machine, o.process, o.record, JudgedPosition::current(),
         Violation{"two-holders",
                   R"({} logged "{}" at {}, but {} has had that role since {})",
                   {names_[o.process], nodes::shortened(wrote.line), o.at, names_[holder.machine], holder.since},
                   wrote.role}});
  }
  const auto is_writer = [&](const Holder& h) { return h.machine == o.process && h.command == wrote.command; };
  if (std::ranges::any_of(holders, is_writer)) return;
  ++role.times_taken;
  holders.push_back({o.process, wrote.command, o.at, wrote.write, wrote.can_end});
}

void OutputRules::leave_role(const Observation& o, const MachineReport::WroteExclusiveText& wrote) {
  auto& by_key = roles_[wrote.role].holders;
  std::vector<Holder>& holders = by_key[wrote.key];
  const auto own = std::ranges::find_if(
      holders, [&](const Holder& h) { return h.machine == o.process && h.command == wrote.command; });
  if (own != holders.end()) {
    if (own->write == wrote.write) buffered_.insert(o.process);
    holders.erase(own);
  }
  if (holders.empty()) by_key.erase(wrote.key);
}

/// A process that has outlived its command has none, so the end of any command may be its own.
void OutputRules::end_command(const Observation& o, std::uint32_t command) {
  const auto ends = [&](const Holder& h) {
    return h.machine == o.process && h.can_end && h.command.value_or(command) == command;
  };
  for (auto& [text, role] : roles_) {
    for (auto& [key, holders] : role.holders) {
      for (const Holder& holder : holders)
        if (ends(holder) && o.at - holder.since <= longest_exit) ++role.times_left_at_once;
      std::erase_if(holders, ends);
    }
  }
}

void OutputRules::crash(ProcessId p) {
  for (auto& [text, role] : roles_)
    for (auto& [key, holders] : role.holders)
      std::erase_if(holders, [&](const Holder& h) { return h.machine == p && h.can_end; });
}

void OutputRules::finish_roles(Tally& tally) const {
  for (const Overlap& overlap : overlaps_) {
    if (buffered_.contains(overlap.first) || buffered_.contains(overlap.second)) continue;
    const JudgedPosition position(overlap.certain_at);
    tally.broken_by_cause(check_of_exclusion, overlap.record, overlap.violation);
  }
  const auto leave_open = [&](Reason reason, std::string_view cause, const std::string& why) {
    tally.open_by_cause(check_of_exclusion, reason, cause, [&] { return why; });
  };
  if (!buffered_.empty())
    leave_open(Reason::Undecided, "buffered",
               names_.at(*buffered_.begin()) +
                   " logged the beginning and the end of its role in one write, so an overlap could not show; flush "
                   "the output after each line");
  for (const auto& [text, role] : roles_) {
    tally.judged(check_of_exclusion, role.times_taken);
    if (role.times_taken == 0)
      leave_open(Reason::NoProgress, "vacant", fmt::format(R"(no machine logged "{}" of "exclusive")", text));
    else if (role.candidates.size() < 2)
      leave_open(Reason::Undecided, "alone", fmt::format(R"(only one machine has "{}" in "exclusive")", text));
    else if (role.times_left_at_once == role.times_taken)
      leave_open(Reason::Undecided, "buffered",
                 fmt::format(R"(commands logged "{}" only as they exited, so an overlap could not show; flush the )"
                             "output after each line",
                             text));
  }
}

void OutputRules::finish(Tally& tally) const {
  finish_roles(tally);
  for (const auto& [rule, was_compared] : was_compared_) {
    if (was_compared) continue;
    tally.open_by_cause(check_of_agreement, Reason::NoProgress, "uncompared", [&] {
      return fmt::format(R"(no two machines of {} logged comparable lines with "{}" of "agree")", rule.first,
                         rule.second);
    });
  }
}

}  // namespace faultline
