// Draws requests for the moments of a run.
#include <algorithm>

#include "faults/aimer.hpp"

namespace faultline {
namespace {

std::string last_name_of(const Type& type) { return std::string(type.name.substr(type.name.rfind(':') + 1)); }

}  // namespace

void Aimer::add_requests() {
  const PortInfo& port = *algorithms_.front()->port;
  if (port.usage == Usage::Once) return move_request();
  const bool is_step = moment_.process != nobody;
  if (port.usage == Usage::Sequential && below(100) < (is_step ? 40 : 60)) add_busy_clients();
  else if (s_.workload.empty() || !one_in(4)) add_single_requests();
  if (!port.traits.executes_commands) return;
  if (has(Habit::LeaderChanges) && (!is_step || one_in(2))) add_leader_changes();
  if (has(Habit::MemberChanges) && (!is_step || one_in(2))) add_member_changes();
}

/// Each process makes exactly one request. One that has not made it yet may make it at another time.
void Aimer::move_request() {
  if (s_.workload.empty() || !one_in(3)) return;
  Work& work = s_.workload[below(s_.workload.size())];
  if (work.first() > moment_.at) work.first() = moment_.at + any_scale(last_ - moment_.at, 8);
}

ProcessId Aimer::draw_client() {
  const auto choice = below(4);
  const ProcessId p = choice == 0 ? moment_.process : choice == 1 ? moment_.leader : nobody;
  return index(p) < processes_ ? p : any_process();
}

/// In most scenarios all commands have the same key, so that they depend on each other.
Work Aimer::draw_request(ProcessId by, Asks asks) {
  const auto& requests = algorithms_.front()->port->request_infos;
  const RequestInfo& request = requests[below(requests.size())];
  Work work;
  work.request = last_name_of(*request.type);
  work.by = {request.by_first ? ProcessId{0} : by};
  if (s_.processes.clients > 0 && algorithms_.front()->runs_program) {  // only its remote clients ask a program
    std::vector<ProcessId> own;
    for (std::uint32_t p = s_.processes.members(); p < s_.processes.count; ++p)
      if (p % processes_ == index(by)) own.push_back(ProcessId{p});
    work.by = {own.empty() ? ProcessId{s_.processes.members()} : own[below(own.size())]};
  }
  if (!request.process_fields.empty()) work.to = {draw_client()};
  if (!request.has_payload) return work;
  std::vector<const CommandInfo*> commands;
  for (const Algorithm* algorithm : algorithms_)
    for (const CommandInfo& command : algorithm->commands)
      if (!command.by_hand && (asks == Asks::Anything || command.type->read_only == (asks == Asks::Reads)))
        commands.push_back(&command);
  for (const CommandInfo* command : commands) {
    work.commands.mix.emplace(last_name_of(*command->type), 1);
    if (command->has_key && !has(Habit::ManyKeys)) work.commands.space.keys = 1;
  }
  return work;
}

void Aimer::add_single_requests() {
  for (auto n = 1 + below(4); n > 0; --n) {
    const ProcessId client = draw_client();
    Work work = draw_request(client, static_cast<Asks>(below(3)));
    work.at = moment_.at + (one_in(3) ? draw_delay() : any_scale(last_ - moment_.at, 5));
    s_.workload.push_back(std::move(work));
  }
}

/// A few requests close to the moment: one that changes the state, and then reads at all processes.
void Aimer::add_probes() {
  const PortInfo& port = *algorithms_.front()->port;
  if (port.usage == Usage::Once) return move_request();
  if (port.usage != Usage::Sequential || one_in(4)) return add_single_requests();
  if (port.traits.executes_commands && has(Habit::MemberChanges) && one_in(3)) return add_member_changes();
  const Duration apart = one_in(3) ? part_of(unit_) : 2 * latency_ + part_of(8 * latency_);
  const Time at = std::max(Time{}, one_in(3) ? moment_.at - apart : moment_.at + part_of(apart));
  add_write_and_reads(draw_client(), at, apart);
}

void Aimer::add_write_and_reads(ProcessId writer, Time at, Duration apart) {
  Work write = draw_request(writer, Asks::Writes);
  write.at = at;
  s_.workload.push_back(std::move(write));
  for (const ProcessId p : some_processes(processes_)) {
    Work read = draw_request(p, Asks::Reads);
    read.start = at + apart;
    read.count = 2;
    read.think = Distribution{Constant{apart}, {}, {}};
    s_.workload.push_back(std::move(read));
  }
}

/// Some clients only read, because a client that waits for a write cannot see an old value. The client at the process
/// of the moment usually does so, because the fault may cut it off.
void Aimer::add_busy_clients() {
  Duration span = last_ - moment_.at + unit_;
  if (moment_.process != nobody && one_in(2)) span = unit_ / (1 << below(3));
  const ProcessId reader = one_in(2) ? moment_.process : moment_.leader;
  for (std::uint32_t p = 0; p < processes_; ++p) {
    if (one_in(5)) continue;
    const bool is_reader = ProcessId{p} == reader && !one_in(4);
    Work work = draw_request(ProcessId{p}, is_reader ? Asks::Reads : static_cast<Asks>(below(3)));
    work.count = 2 << below(5);
    const Duration think = span / static_cast<std::int64_t>(work.count);
    work.start = moment_.at + part_of(think);
    work.think = Distribution{Uniform{{}, think * 2}, {}, {}};
    s_.workload.push_back(std::move(work));
  }
}

const CommandInfo* Aimer::find_command(EventMeaning meaning) const {
  for (const Algorithm* algorithm : algorithms_)
    for (const CommandInfo& command : algorithm->commands)
      if (command.means == meaning) return &command;
  return nullptr;
}

bool Aimer::can_ask_for(EventMeaning meaning) const {
  return algorithms_.front()->port->traits.executes_commands && find_command(meaning);
}

/// `value` is the first field of the command, as JSON.
void Aimer::add_command(const CommandInfo& command, const std::string& value, ProcessId by, Time at) {
  const RequestInfo& request = algorithms_.front()->port->request_infos.front();
  Work work;
  work.request = last_name_of(*request.type);
  work.by = {by};
  work.at = at;
  work.fields.emplace(request.payload_field, "{\"" + last_name_of(*command.type) + "\":{\"" +
                                                 std::string(command.first_field) + "\":" + value + "}}");
  s_.workload.push_back(std::move(work));
}

/// Leadership passes back and forth, so a process leads again while messages of its earlier term are on their way.
void Aimer::add_leader_changes() {
  const CommandInfo* command = find_command(EventMeaning::ChangesLeader);
  if (!command) return;
  ProcessId back = index(moment_.leader) < processes_ ? moment_.leader : any_process(), next = other_than(back);
  Time at = moment_.at + (moment_.process == nobody ? part_of(last_ - moment_.at) : any_scale(unit_, 8));
  for (auto n = 1 + below(4); n > 0 && at < last_; --n, at += any_scale(unit_, 4)) {
    add_command(*command, json::encode(next), any_process(), at);
    std::swap(back, next);
  }
}

void Aimer::ask_to_lead(ProcessId p, Time at) {
  if (const auto* command = find_command(EventMeaning::ChangesLeader)) add_command(*command, json::encode(p), p, at);
}

void Aimer::ask_for_members(const std::vector<ProcessId>& members, ProcessId by, Time at) {
  if (const auto* command = find_command(EventMeaning::ChangesMembers))
    add_command(*command, json::encode(members), by, at);
}

/// Most changes leave out one process, so that they differ little from each other and from the first members.
std::vector<ProcessId> Aimer::draw_members() {
  return some_processes(one_in(4) ? 1 + below(processes_) : std::max(processes_, 2u) - 1);
}

void Aimer::add_member_changes() {
  if (!find_command(EventMeaning::ChangesMembers)) return;
  for (auto n = 1 + below(4); n > 0; --n) {
    const auto members = draw_members();
    const Duration delay = moment_.process != nobody && one_in(3) ? draw_delay() : any_scale(last_ - moment_.at, 2);
    ask_for_members(members, draw_client(), moment_.at + delay);
    const ProcessId p = any_process();  // an operator switches off a process that is no member any more
    if (std::ranges::count(members, p) == 0 && one_in(2) && may_crash_for_good(p))
      add({moment_.at + delay + part_of(unit_), {}, CrashFault{std::vector{p}}});
  }
}

}  // namespace faultline
