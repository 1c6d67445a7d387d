#include "machines/search/activity.hpp"

#include <algorithm>

#include "machines/computer/ports.hpp"
#include "sim/core/hash.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/process/type_names.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

constexpr std::string_view packet_of_datagram = "IpPacket::Datagram";
// A program may log words that are new each time. So the kinds of line have limits, and other events have their own.
constexpr std::size_t most_kinds_in_run = 2000, most_kinds_in_sample = 150, most_kinds_of_event = 300;

std::vector<Time> sample_of_times(std::span<const Time> all, std::size_t most) {
  const std::size_t count = std::min(all.size(), most);
  std::vector<Time> some;
  some.reserve(count);
  for (std::size_t i = 0; i < count; ++i)
    some.push_back(std::chrono::floor<std::chrono::milliseconds>(all[i * all.size() / count]));
  return some;
}

std::span<const Time> times_from(const std::vector<Time>& all, Time first) {
  return {std::ranges::lower_bound(all, first), all.end()};
}

bool is_digit_in_line(char c) { return c >= '0' && c <= '9'; }
bool is_in_word_of_line(char c) { return is_digit_in_line(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool is_unprintable_in_line(char c) { return c < ' ' || c > '~'; }

std::size_t count_kinds_of(TriggerEvent event, const MachineActivity& activity) {
  return static_cast<std::size_t>(std::ranges::count(activity.kinds, event, &KindOfMoment::event));
}

}  // namespace

std::string_view steady_part_of(std::string_view text) {
  std::string_view longest;
  std::size_t begin = 0;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t word = at++;
    while (at < text.size() && is_in_word_of_line(text[word]) && is_in_word_of_line(text[at])) ++at;
    if (is_unprintable_in_line(text[word]) || std::ranges::any_of(text.substr(word, at - word), is_digit_in_line))
      begin = at;
    else if (at - begin > longest.size()) longest = text.substr(begin, at - begin);
  }
  while (!longest.empty() && !is_in_word_of_line(longest.front()) && longest.front() != '/') longest.remove_prefix(1);
  longest = longest.substr(0, 60);
  while (longest.ends_with(' ')) longest.remove_suffix(1);
  return longest;
}

std::string_view steady_part_of_path(std::string_view path) {
  constexpr std::size_t shortest_name = 4;  // as "/wal"; a shorter part would also match unrelated paths
  const std::size_t slash = path.rfind('/');
  const std::string_view name = slash == path.npos ? "" : steady_part_of(path.substr(slash));
  return name.size() >= shortest_name ? name : steady_part_of(path);
}

MachineActivityWatch::MachineActivityWatch(const Scenario& scenario, std::uint64_t seed)
    : scenario_(scenario),
      types_with_data_(types_named(packet_of_stream)),
      types_of_connect_(types_named("IpPacket::Syn")),
      draws_(Key(seed, stream("survey"))),
      calls_(scenario) {
  for (const PlacedMachine& machine : placed_machines(scenario))
    groups_.push_back(
        {machine.group->name, machine.group->is_client, is_under_test(*machine.group), is_suite(*machine.group)});
  for (const std::uint32_t type : types_named(packet_of_datagram)) types_with_data_.push_back(type);
  for (const MachineGroup& group : scenario.machines)
    for (const auto& [name, _] : group.actions) actions_.try_emplace(name);
}

void MachineActivityWatch::add(const Record& r) {
  if (r.kind == Kind::Fault) has_fault_begun_ = true;
  if (r.process == nobody || r.at >= finale_of(scenario_)) return;
  const Group& group = groups_.at(index(r.process));
  if (r.kind == Kind::Note && group.is_under_test) add_note(r);
  if (r.kind != Kind::Send || r.peer == r.process) return;
  if (std::ranges::contains(types_of_connect_, r.type)) calls_.see_connection(r.process, r.peer, r.at);
  if (group.is_client && !first_client_packet_) first_client_packet_ = r.at;
  if (group.is_warming_up) return;
  if (group.is_client) first_packets_.try_emplace(group.name, r.at);
  else if (std::ranges::contains(types_with_data_, r.type))
    (groups_.at(index(r.peer)).is_client ? answers_ : packets_).push_back(r.at);
}

void MachineActivityWatch::add_note(const Record& r) {
  const auto seen = machine_event_in(r.body);
  if (!seen && r.body.starts_with('[') && r.body.ends_with(']')) {  // it is ours, and no line of a program
    has_thread_stalled_ = has_thread_stalled_ || is_stall_note(r.body);
    return;
  }
  if (!seen) add_event(TriggerEvent::Logs, r.body, r.at, r.process);
  else if (!is_file_change(seen->event) && seen->event != TriggerEvent::Syscall)
    add_event(seen->event, seen->text, r.at, r.process);
}

void MachineActivityWatch::observe(const Observation& o) {
  if (o.as<MachineReport::SuiteEnded>()) groups_.at(index(o.process)).is_warming_up = false;
  if (const auto* ended = o.as<MachineReport::ActionEnded>()) {
    ++actions_[ended->name].ended;
    actions_[ended->name].succeeded += ended->has_succeeded ? 1 : 0;
  }
}

void MachineActivityWatch::observe_syscall(const SyscallEvent& syscall) {
  const Group& group = groups_.at(index(syscall.process));
  if (syscall.at < finale_of(scenario_) && group.is_under_test && syscall.disk_error.empty())
    syscalls_.see(syscall, group.name);
}

void MachineActivityWatch::observe_file_change(const FileChange& change) {
  if (change.at < finale_of(scenario_) && groups_.at(index(change.process)).is_under_test)
    add_event(change.event, change.path, change.at, change.process);
}

void MachineActivityWatch::add_event(TriggerEvent event, std::string_view text, Time at, ProcessId process) {
  if (event == TriggerEvent::Logs) text = steady_part_of(text);
  else if (event != TriggerEvent::Accepts) text = steady_part_of_path(text);
  std::pair kind{event, std::string(text)};
  if (has_fault_begun_ || has_thread_stalled_)
    see_feature(Aspect::Step, hash_of(kind.second) + static_cast<std::uint64_t>(event), at, process);
  const bool is_limited = event == TriggerEvent::Logs || is_file_change(event);
  if (!is_limited || moments_.size() < most_kinds_in_run || moments_.contains(kind))
    moments_[std::move(kind)].push_back(at);
}

void MachineActivityWatch::observe_mark(const MarkObservation& mark) {
  if (mark.site->kind == MarkKind::Sometimes && mark.outcome == MarkOutcome::True && mark.at < finale_of(scenario_))
    see_feature(Aspect::Event, hash_of(mark.site->name), mark.at, mark.process);
}

void MachineActivityWatch::see_feature(Aspect aspect, std::uint64_t hash, Time at, ProcessId process) {
  if (RunMoment* moment = sampler_.see(aspect, hash, draws_)) *moment = {.at = at, .process = process};
}

/// A group that begins late only checks the result, so the faults do not wait for it.
std::optional<Time> MachineActivityWatch::beginning_of_clients() const {
  std::vector<Time> all;
  all.reserve(first_packets_.size());
  for (const auto& [group, first] : first_packets_) all.push_back(first);
  if (all.empty()) return std::nullopt;
  std::ranges::sort(all);
  const Time late = all.front() + (finale_of(scenario_) - all.front()) / 2;
  return *(std::ranges::upper_bound(all, late) - 1);
}

MachineActivity MachineActivityWatch::sample() const {
  MachineActivity activity{.clients_begin = beginning_of_clients()};
  const Time begin = activity.clients_begin.value_or(Time{});
  activity.answers = sample_of_times(times_from(answers_, begin), 64);
  activity.packets = sample_of_times(times_from(packets_, begin), 64);
  for (const bool is_of_boot : {false, true})
    for (const auto& [kind, times] : moments_) {
      const std::span<const Time> later = times_from(times, begin);
      if (later.empty() != is_of_boot || count_kinds_of(kind.first, activity) >= most_kinds_in_sample) continue;
      activity.kinds.push_back(
          {kind.first, kind.second, sample_of_times(later, 8), is_of_boot ? times.size() : later.size(), is_of_boot});
    }
  const bool awaits_answer = !activity.answers.empty() && std::ranges::none_of(scenario_.machines, is_suite);
  calls_.add_to(activity, awaits_answer ? activity.answers.front() : begin);
  calls_.add_boot_to(activity, first_client_packet_.value_or(Time{}));
  return activity;
}

void add_new_kinds_of_moment(MachineActivity& known, const MachineActivity& later) {
  add_new_kinds_of_call(known, later);
  for (const KindOfMoment& kind : later.kinds) {
    const auto is_same = [&](const KindOfMoment& old) { return old.event == kind.event && old.text == kind.text; };
    if (count_kinds_of(kind.event, known) >= most_kinds_of_event || std::ranges::any_of(known.kinds, is_same)) continue;
    known.kinds.push_back({.event = kind.event, .text = kind.text, .count = kind.count, .needs_fault = true});
  }
}

}  // namespace faultline
