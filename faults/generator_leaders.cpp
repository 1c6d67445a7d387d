// Draws faults and requests that concern leaders and members: leaders that fail one after the other, leadership that
// passes between processes while single messages are late, and changes of the members of a replicated log.
#include <algorithm>

#include "faults/generator.hpp"
#include "sim/process/declared.hpp"

namespace faultline {

// ---- leaders that fail

/// The process that leads is cut off, paused or crashed, again and again, and there are no other faults. Some bugs need
/// several leaders in a row, each of which reaches only some processes (figure 8 of the Raft paper). They show in one
/// of a thousand such runs, but only in one of hundreds of thousands of other runs.
void Generator::attack_leaders() {
  const Target leader = RoleTarget{"leader"};
  std::vector<decltype(Fault::what)> ways;
  if (chaos_.lost) ways = {PartitionFault{{leader}}, CutFault{leader, some_processes(count_targets()), half()}};
  if (chaos_.late) ways.push_back(PauseFault{leader});
  if (recovers()) ways.push_back(CrashFault{leader});
  for (auto n = ways.empty() ? 0 : 1 + below(3); n > 0; --n) {
    const auto& way = ways[below(ways.size())];
    const Duration apart = part_of(2 * unit_), lasts = part_of(unit_);
    for (Duration at = part_of(apart); at < active_; at += apart)
      s_.faults.push_back({Time{at}, std::min(lasts, active_ + unit_ - at), way});
  }
}

// ---- leadership that passes from one process to another

/// Chooses the times at which the leader changes. They are close to each other, so that several terms pass while one
/// message is on its way. Leadership passes between two processes, so that a process leads again while messages of its
/// earlier term are on their way. In the end one of the two is cut off, and may believe that it still leads.
void Generator::choose_leader_changes() {
  rivals_ = shuffled_processes();
  rivals_.resize(std::min<std::size_t>(2, rivals_.size()));
  // By this time the processes have elected their first leader.
  Time at = std::min(Time{unit_ + part_of(active_ / 4)}, Time{active_ / 2});
  for (auto n = 2 + below(4); n > 0 && at < Time{active_}; --n, at += part_of(shortened(2 * unit_, 6)))
    leader_changes_.push_back(at);
  cut_off_ = {std::min(leader_changes_.back() + part_of(shortened(unit_, 8)), Time{active_}),
              rivals_[below(rivals_.size())]};
}

/// Clients request the changes of the leader. They also make other requests, some before and some after one process was
/// cut off. Some of these go to the process that is cut off, because it may answer reads with old values.
void Generator::request_leader_changes() {
  choose_leader_changes();
  for (std::size_t i = 0; i < leader_changes_.size(); ++i)
    if (below(4) > 0)
      request_log_command(EventMeaning::ChangesLeader, leader_changes_[i], {rivals_[i % rivals_.size()]});
  std::vector<std::string> reads;
  for (const Algorithm* algorithm : algorithms_of(stack_->root()))
    for (const CommandInfo& command : algorithm->commands)
      if (command.type->read_only) reads.emplace_back(command.type->name.substr(command.type->name.rfind(':') + 1));
  for (auto n = 3 + below(4); n > 0; --n) {
    const bool is_before = below(4) == 0, by_cut_off = half();
    const Time first = is_before ? Time{part_of(active_)} : cut_off_.at + part_of(shortened(2 * unit_, 5));
    Work work;
    work.request = name_of_request(*request_for_commands());
    work.by = {by_cut_off ? cut_off_.process : any_process()};
    if (!reads.empty() && by_cut_off) work.commands.mix.emplace(reads[below(reads.size())], 1);
    limit_keys(work, 1);
    work.start = std::min(first, Time{active_ + unit_});
    work.count = 1 + below(shortened_count(32) + 1);
    work.think = Distribution{Constant{part_of(shortened(unit_ / 2, 6))}, {}, {}};
    s_.workload.push_back(work);
  }
}

/// Draws a fault that makes the processes elect another leader.
Fault Generator::draw_leader_change(Time at) {
  Target target = RoleTarget{"leader"};
  if (half()) target = std::vector{rivals_[below(rivals_.size())]};
  std::vector<decltype(Fault::what)> ways;
  if (chaos_.lost) ways = {PartitionFault{{target}}, PartitionFault{{some_processes(count_targets())}}};
  if (chaos_.late) ways.push_back(PauseFault{target});
  if (recovers()) ways.push_back(CrashFault{target});
  if (ways.empty()) return {at, {}, HealFault{}};
  at = std::min(at, Time{active_});
  return {at, std::min(part_of(2 * unit_), Time{active_ + unit_} - at), ways[below(ways.size())]};
}

/// Draws the last cut. Either one process is cut off, or it cannot receive but still send, or the two rivals cannot
/// reach each other but reach all others.
Fault Generator::last_cut() {
  const auto way = below(3);
  const Time at = way == 2 && half() ? leader_changes_.front() : cut_off_.at;
  Fault cut{at, Time{active_ + unit_} - at, {}};
  const Target process = std::vector{cut_off_.process}, all = std::vector<ProcessId>{};
  if (way == 0) cut.what = PartitionFault{{process}};
  else if (way == 1) cut.what = CutFault{all, process, false};
  else cut.what = CutFault{std::vector{rivals_.front()}, std::vector{rivals_.back()}, true};
  return cut;
}

/// Leadership passes several times from one process to another, because clients request it or because the leader fails.
/// Messages of earlier terms arrive late. Such a message may do harm in a later term, above all if the leader of that
/// term is then cut off and does not learn of the next term.
void Generator::change_leaders() {
  if (leader_changes_.empty()) choose_leader_changes();
  for (auto n = chaos_.late ? 1 + below(3) : 0; n > 0; --n) {
    const Time sent = std::max(Time{}, leader_changes_[below(leader_changes_.size())] - part_of(shortened(unit_, 6)));
    const Duration apart = part_of(shortened(unit_, 4));
    s_.faults.push_back(late_message(sent, std::max<Duration>(cut_off_.at + (half() ? apart : -apart) - sent, apart)));
  }
  for (Time at : leader_changes_)
    if (below(4) == 0) s_.faults.push_back(draw_leader_change(at + part_of(shortened(unit_, 6))));
  if (chaos_.lost) s_.faults.push_back(last_cut());
}

// ---- single messages

/// Draws the name of a message type of the stack. Returns "", which means all types, if the stack has none.
std::string Generator::draw_message_type() {
  std::vector<const Type*> types;
  for (const Algorithm* algorithm : algorithms_of(stack_->root()))
    types.insert(types.end(), algorithm->messages.begin(), algorithm->messages.end());
  return types.empty() ? "" : std::string(types[below(types.size())]->name);
}

/// Delays one message that is sent at `at` or soon afterwards. It is usually a message between rivals.
Fault Generator::late_message(Time at, Duration late) {
  HoldFault hold = draw_held_message();
  const std::vector<ProcessId> all;
  if (!rivals_.empty() && below(4) > 0) {
    hold.from = half() ? rivals_ : all;
    hold.to = rivals_;
  }
  return {at, std::min(late, Time{active_ + unit_} - at), hold};
}

// ---- commands that the log itself executes

/// Returns all lists of processes in the parameters and commands of the scenario, such as the members of a log.
std::vector<std::vector<ProcessId>> Generator::groups() const {
  std::vector<std::vector<ProcessId>> groups;
  const auto add = [&](const auto& add, const json::Value& value) -> void {
    std::vector<ProcessId> group;
    std::string allowed;
    if (json::get(value, group, allowed) && !group.empty()) groups.push_back(std::move(group));
    if (const auto* object = std::get_if<json::Object>(&value.is))
      for (const auto& [_, field] : *object) add(add, field);
  };
  const auto add_text = [&](const std::string& text) {
    if (text.find('[') == text.npos) return;
    if (const auto value = json::parse(text)) add(add, *value);
  };
  for (const auto& [_, text] : s_.protocol.parameters) add_text(text);
  for (const Work& work : s_.workload)
    for (const auto& [_, text] : work.fields) add_text(text);
  return groups;
}

/// May these processes be faulty? Each of the groups() must keep a majority of correct processes. A brief run is judged
/// only for safety, so there any process may be faulty.
bool Generator::may_be_faulty(const std::set<ProcessId>& faulty) const {
  return brief_ || std::ranges::all_of(groups(), [&](const std::vector<ProcessId>& group) {
           const auto lost = std::ranges::count_if(group, [&](ProcessId p) { return faulty.contains(p); });
           return 2 * static_cast<std::size_t>(lost) < group.size();
         });
}

/// Draws new members. Usually they have one process more or less than the members that a client has requested last.
std::vector<ProcessId> Generator::other_members() {
  if (members_.empty()) members_ = shuffled_processes();
  if (below(4) == 0) members_ = some_processes(count_targets());
  else {
    const ProcessId p = any_process();
    const bool leaves = std::erase(members_, p) > 0;
    if (!leaves || members_.empty()) members_.push_back(p);
  }
  std::ranges::sort(members_);
  return members_;
}

/// The request with which clients execute commands. Null if the port has none, or if neither the port nor a command of
/// the outermost algorithm says that commands concern leaders and members.
const RequestInfo* Generator::request_for_commands() const {
  const Algorithm& root = *stack_->root().algorithm;
  const auto has_meaning = [](const CommandInfo& command) { return command.means != EventMeaning::None; };
  if (!root.port->traits.executes_commands && std::ranges::none_of(root.commands, has_meaning)) return nullptr;
  const auto request = std::ranges::find_if(root.port->request_infos, &RequestInfo::has_payload);
  return request == root.port->request_infos.end() ? nullptr : &*request;
}

/// Adds a request for the command with this meaning, if the stack has one. `about` are the new members, or the new
/// leader.
void Generator::request_log_command(EventMeaning means, Time at, const std::vector<ProcessId>& about) {
  const CommandInfo* const command = find_command_that(means, *stack_);
  const RequestInfo* const request = request_for_commands();
  if (!command || !request) return;
  const std::string name(command->type->name.substr(command->type->name.rfind(':') + 1));
  const std::string value = means == EventMeaning::ChangesMembers ? json::encode(about) : json::encode(about.front());
  Work work;
  work.request = name_of_request(*request);
  work.by = {any_process()};
  work.at = std::min(at, Time{active_});
  work.fields.emplace(request->payload_field,
                      "{\"" + name + "\":{\"" + std::string(command->first_field) + "\":" + value + "}}");
  s_.workload.push_back(work);
}

/// Clients change the members and the leader.
void Generator::request_log_commands() {
  for (auto n = 1 + below(shortened_count(8) + 1); n > 0; --n) {
    if (half()) request_log_command(EventMeaning::ChangesMembers, draw_time(), other_members());
    else request_log_command(EventMeaning::ChangesLeader, draw_time(), {any_process()});
  }
}

}  // namespace faultline
