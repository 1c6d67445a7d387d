#include "run/trace/machine_words.hpp"

#include <algorithm>
#include <cctype>

#include "run/trace/stored_notes.hpp"
#include "run/trace/text.hpp"
#include "sim/core/codec.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/machines/machine_messages.hpp"
#include "sim/process/type.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

/// Rounds the length to three digits, such as "41.9ms".
MachineRemark remark_on(const StallNote& stall) {
  Duration unit(1);
  while (stall.lasts / unit >= 1000) unit *= 10;
  const std::string length = time_text((stall.lasts + unit / 2) / unit * unit);
  return {.text = stall.thread + " stalls for " + length + " " + stall.place,
          .is_stall = true,
          .lasts = stall.lasts,
          .is_preemption = stall.is_preemption,
          .without_place = stall.thread + " stalls for " + length};
}

/// Names the largest loss first.
MachineRemark remark_on(DiskLossNote note) {
  using Loss = DiskLossNote::Loss;
  const bool keeps_data = !note.losses.empty() && note.losses.front().kind == Loss::Kind::DirectoryEntry;
  std::ranges::stable_sort(note.losses, std::greater(),
                           [](const Loss& loss) { return std::pair(loss.kind == Loss::Kind::FailedSync, loss.bytes); });
  std::string list;
  for (const Loss& loss : note.losses) list += (list.empty() ? "" : ", ") + loss.description;
  return {(keeps_data ? "the disk lost only directory changes: " : "the disk lost ") + list};
}

MachineRemark remark_on(const UpgradeNote& note) {
  const std::string upgrade = "upgrade " + std::to_string(note.number);
  return {.text = "the commands of " + upgrade + " start", .upgrade = upgrade};
}

MachineRemark remark_on(const MalformedNote& note) { return {note.text, note.is_stall}; }

}  // namespace

MachineNames::MachineNames(const Scenario& scenario) {
  for (const PlacedMachine& machine : placed_machines(scenario)) names_.push_back(machine.name);
}

MachineNames MachineNames::in_text(const std::string& scenario) {
  if (scenario.find("\"machines\"") == scenario.npos) return {};
  const Scenario read = read_partly(scenario, "the trace").scenario;
  const auto is_plain = [](unsigned char c) { return std::isalnum(c) || c == '-' || c == '_' || c == '.'; };
  std::uint64_t count = 0;
  for (const MachineGroup& group : read.machines) {
    count += group.count;
    if (count > most_machines || group.name.empty() || !std::ranges::all_of(group.name, is_plain)) return {};
  }
  return MachineNames(read);
}

std::optional<std::string> MachineNames::find(ProcessId p) const {
  return index(p) < names_.size() ? std::optional(names_[index(p)]) : std::nullopt;
}

std::string MachineNames::of(ProcessId p) const { return find(p).value_or(process_text(p)); }

std::string MachineNames::capitalize(const std::string& sentence) const {
  const std::string word = sentence.substr(0, sentence.find_first_of(" ,'"));
  return std::ranges::contains(names_, word) ? sentence : capitalized(sentence);
}

std::optional<Packet> packet_of(const Record& r) {
  static const std::uint32_t types[] = {type_of<IpPacket::Syn>.id,      type_of<IpPacket::SynAck>.id,
                                        type_of<IpPacket::Data>.id,     type_of<IpPacket::Ack>.id,
                                        type_of<IpPacket::Fin>.id,      type_of<IpPacket::Reset>.id,
                                        type_of<IpPacket::Datagram>.id, type_of<IpPacket::Unreachable>.id};
  if (!std::ranges::contains(types, r.type)) return {};
  auto message = codec::decode<IpPacket::Data>(r.body);  // all these types have the same bytes
  if (!message) return {};
  return std::move(message->packet);
}

std::string packet_text(const Packet& packet) {
  constexpr std::size_t most = 80;
  std::string text = "port " + std::to_string(packet.from_port) + " to " + std::to_string(packet.to_port);
  if (packet.bytes.empty()) return text;
  text += ", " + std::to_string(packet.bytes.size()) + (packet.bytes.size() == 1 ? " byte" : " bytes");
  const std::string_view beginning = std::string_view(packet.bytes).substr(0, most);
  const auto is_readable = [](char c) { return (c >= ' ' && c <= '~') || c == '\r' || c == '\n' || c == '\t'; };
  if (!std::ranges::all_of(beginning, is_readable)) return text;
  return text + " " + json_string(beginning) + (packet.bytes.size() > most ? "..." : "");
}

std::optional<std::string> text_of_mpi_frame(const Record& r) {
  static const std::uint32_t types[] = {type_of<Mpi::Message>.id, type_of<Mpi::Collective>.id, type_of<Mpi::Window>.id,
                                        type_of<Mpi::Acknowledgement>.id};
  if (!std::ranges::contains(types, r.type)) return {};
  const auto message = codec::decode<Mpi::Message>(r.body);  // all these types have the same bytes
  return message ? std::optional(message->frame.text) : std::nullopt;
}

bool is_kill_record(const Record& r) { return r.kind == Kind::Crash && is_kill_cause(r.body); }

std::optional<std::string> line_of_machine_log(const Record& r) {
  if (r.kind == Kind::Note && !machine_event_in(r.body)) return std::string(r.body);
  if (r.kind == Kind::Crash) return is_kill_record(r) ? "[the programs are killed]" : "[the machine loses power]";
  if (r.kind == Kind::Restart) return "[the machine restarts]";
  if (r.kind == Kind::Pause) return "[the machine is paused]";
  if (r.kind == Kind::Resume) return "[the machine resumes]";
  return {};
}

std::optional<MachineRemark> remark_for_story(std::string_view note) {
  const std::optional<StoredNote> stored = read_stored_note(note);
  if (!stored) return {};
  return std::visit([](const auto& values) { return remark_on(values); }, *stored);
}

bool is_routine_of_machine(const Record& r) {
  return (r.kind == Kind::Send && r.type == type_of<IpPacket::Ack>.id) ||
         (r.kind == Kind::SetTimer && r.type == type_of<MachineWake>.id);
}

}  // namespace faultline
