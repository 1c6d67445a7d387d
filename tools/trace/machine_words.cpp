#include "tools/trace/machine_words.hpp"

#include <algorithm>
#include <cctype>
#include <regex>

#include "sim/core/codec.hpp"
#include "sim/engine/machine_messages.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/process/type.hpp"
#include "sim/scenario/machines.hpp"
#include "sim/scenario/read.hpp"
#include "tools/trace/text.hpp"

namespace faultline {
namespace {

/// Turns "sends IpPacket::Data" into "sends data". A text in quotes behind it stays.
std::string with_packets_in_words(std::string sentence) {
  constexpr std::pair<std::string_view, std::string_view> words[] = {
      {"SynAck", "a SYN-ACK"}, {"Syn", "a SYN"}, {"Datagram", "a datagram"}, {"Data", "data"},
      {"Ack", "an ACK"},       {"Fin", "a FIN"}, {"Reset", "a reset"},       {"Unreachable", "\"port unreachable\""}};
  for (const auto& [type, word] : words) {
    const std::string name = "IpPacket::" + std::string(type);
    for (std::size_t at = sentence.find(name); at != sentence.npos; at = sentence.find(name, at + 1))
      if (std::ranges::count(std::string_view(sentence).substr(0, at), '"') % 2 == 0)
        sentence.replace(at, name.size(), word);
  }
  return sentence;
}

constexpr std::string_view before_losses = "the disk lost ";

/// The list of SimulatedDisk::lose_power(), with the largest loss first. It has all data before all names, so no data
/// is lost if it begins with a name.
std::string losses_by_weight(const std::string& list) {
  for (const std::string_view name : {"the new name ", "the removal of ", "the rename to "})
    if (list.starts_with(name)) return "only directory changes: " + list;
  static const std::regex comma(
      R"(, (?=\d+ (of \d+ )?changes? of |the (new name|removal of|rename to) |and \d+ more$))");
  static const std::regex size(R"(\((\d{1,18}) bytes? from offset )");
  const auto weight = [](const std::string& loss) {
    if (loss.starts_with("the data of a failed sync")) return ~0ULL;
    std::smatch found;
    return std::regex_search(loss, found, size) ? std::stoull(found[1]) : 0;
  };
  std::vector<std::string> losses(std::sregex_token_iterator(list.begin(), list.end(), comma, -1), {});
  std::ranges::stable_sort(losses, std::greater(), weight);
  std::string text;
  for (const std::string& loss : losses) text += (text.empty() ? "" : ", ") + loss;
  return text;
}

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

std::string MachineNames::put_into(const std::string& sentence) const {
  if (names_.empty()) return sentence;
  static const std::regex processes(R"(\b[Pp]rocess (\d{1,9})\b|\b[Pp]rocesses ((?:\d{1,9}, )*\d{1,9} and \d{1,9})\b)");
  static const std::regex number(R"(\d+)");
  const std::size_t first_quote = sentence.find('"');
  const std::size_t last_quote = sentence.rfind('"');
  std::string text;
  std::size_t copied = 0;
  for (std::sregex_iterator found(sentence.begin(), sentence.end(), processes), end; found != end; ++found) {
    const auto at = static_cast<std::size_t>(found->position());
    if (at > first_quote && at < last_quote) continue;
    text += sentence.substr(copied, at - copied);
    const std::string list = found->str(1) + found->str(2);
    for (std::sregex_iterator id(list.begin(), list.end(), number); id != end; ++id)
      text += id->prefix().str() + of(ProcessId{static_cast<std::uint32_t>(std::stoul(id->str()))});
    copied = at + static_cast<std::size_t>(found->length());
  }
  return with_packets_in_words(text + sentence.substr(copied));
}

std::string MachineNames::capitalize(const std::string& sentence) const {
  const std::string word = sentence.substr(0, sentence.find_first_of(" ,'"));
  return std::ranges::count(names_, word) > 0 ? sentence : capitalized(sentence);
}

std::optional<nodes::Packet> packet_of(const Record& r) {
  static const std::uint32_t types[] = {type_of<IpPacket::Syn>.id,      type_of<IpPacket::SynAck>.id,
                                        type_of<IpPacket::Data>.id,     type_of<IpPacket::Ack>.id,
                                        type_of<IpPacket::Fin>.id,      type_of<IpPacket::Reset>.id,
                                        type_of<IpPacket::Datagram>.id, type_of<IpPacket::Unreachable>.id};
  if (std::ranges::count(types, r.type) == 0) return {};
  auto message = codec::decode<IpPacket::Data>(r.body);  // all these types have the same bytes
  if (!message) return {};
  return std::move(message->packet);
}

std::string packet_text(const nodes::Packet& packet) {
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
  if (std::ranges::count(types, r.type) == 0) return {};
  const auto message = codec::decode<Mpi::Message>(r.body);  // all these types have the same bytes
  return message ? std::optional(message->frame.text) : std::nullopt;
}

bool is_kill_record(const Record& r) { return r.kind == Kind::Crash && r.body == "killed by the plan"; }

std::optional<std::string> line_of_machine_log(const Record& r) {
  if (r.kind == Kind::Note && !machine_event_in(r.body)) return std::string(r.body);
  if (r.kind == Kind::Crash) return is_kill_record(r) ? "[the programs are killed]" : "[the machine loses power]";
  if (r.kind == Kind::Restart) return "[the machine restarts]";
  if (r.kind == Kind::Pause) return "[the machine is paused]";
  if (r.kind == Kind::Resume) return "[the machine resumes]";
  return {};
}

/// Turns "stalls for 41873204ns" into "stalls for 41.9ms".
static MachineRemark remark_on_stall(const std::string& text) {
  static const std::regex length(" stalls for ([0-9]+[a-z]+) ");
  std::smatch found;
  const auto exact = std::regex_search(text, found, length) ? json::duration_from(found.str(1)) : std::nullopt;
  if (!exact) return {text, true};
  Duration unit(1);
  while (*exact / unit >= 1000) unit *= 10;
  return {
      found.prefix().str() + " stalls for " + time_text((*exact + unit / 2) / unit * unit) + " " + found.suffix().str(),
      true, *exact};
}

std::optional<MachineRemark> remark_for_story(std::string_view note) {
  const bool is_stall = is_stall_note(note);
  if (!note.ends_with(']') ||
      !(is_stall || note.starts_with("[the disk lost ") || note.starts_with("[the commands of upgrade ")))
    return {};
  const std::string text(note.substr(1, note.size() - 2));
  if (is_stall) return remark_on_stall(text);
  static const std::regex upgrade(R"(the commands of (upgrade \d{1,9}) start)");
  if (std::smatch found; std::regex_match(text, found, upgrade))
    return MachineRemark{.text = text, .upgrade = found[1]};
  if (!text.starts_with(before_losses)) return MachineRemark{text, false};
  return MachineRemark{std::string(before_losses) + losses_by_weight(text.substr(before_losses.size())), false};
}

bool is_routine_of_machine(const Record& r) {
  return (r.kind == Kind::Send && r.type == type_of<IpPacket::Ack>.id) ||
         (r.kind == Kind::SetTimer && r.type == type_of<MachineWake>.id);
}

}  // namespace faultline
