#include "run/trace/stored_notes.hpp"

#include <regex>

#include "sim/core/json.hpp"
#include "sim/fault/machine_event.hpp"

namespace faultline {
namespace {

/// Scheduler writes it. Only the note of a preemption identifies its thread, in parentheses.
StoredNote read_stall_note(const std::string& text) {
  static const std::regex length(" stalls for ([0-9]+[a-z]+) ");
  std::smatch found;
  const auto lasts = std::regex_search(text, found, length) ? json::duration_from(found.str(1)) : std::nullopt;
  if (!lasts) return MalformedNote{text, true};
  const std::string thread = found.prefix();
  return StallNote{thread, *lasts, found.suffix(), thread.ends_with(')')};
}

DiskLossNote::Loss read_disk_loss(const std::string& text) {
  using LossKind = DiskLossNote::Loss::Kind;
  for (const std::string_view name : {"the new name ", "the removal of ", "the rename to "})
    if (text.starts_with(name)) return {LossKind::DirectoryEntry, 0, text};
  if (text.starts_with("the data of a failed sync")) return {LossKind::FailedSync, 0, text};
  static const std::regex size(R"(\((\d{1,18}) bytes? from offset )");
  std::smatch found;
  return {LossKind::Other, std::regex_search(text, found, size) ? std::stoull(found[1]) : 0, text};
}

/// SimulatedDisk::lose_power() writes the list.
DiskLossNote read_disk_losses(const std::string& list) {
  static const std::regex comma(
      R"(, (?=\d+ (of \d+ )?changes? of |the (new name|removal of|rename to) |and \d+ more$))");
  DiskLossNote note;
  for (std::sregex_token_iterator loss(list.begin(), list.end(), comma, -1), end; loss != end; ++loss)
    note.losses.push_back(read_disk_loss(*loss));
  return note;
}

StoredNote read_upgrade_note(const std::string& text) {
  static const std::regex upgrade(R"(the commands of upgrade (\d{1,9}) start)");
  std::smatch found;
  if (!std::regex_match(text, found, upgrade)) return MalformedNote{text};
  return UpgradeNote{static_cast<std::uint32_t>(std::stoul(found[1]))};
}

}  // namespace

std::optional<StoredNote> read_stored_note(std::string_view note) {
  constexpr std::string_view before_losses = "the disk lost ";
  if (!is_own_note(note)) return std::nullopt;
  const std::string_view text = note.substr(1, note.size() - 2);
  if (is_stall_note(note)) return read_stall_note(std::string(text));
  if (text.starts_with(before_losses)) return read_disk_losses(std::string(text.substr(before_losses.size())));
  if (text.starts_with("the commands of upgrade ")) return read_upgrade_note(std::string(text));
  return std::nullopt;
}

StoredGap read_stored_gap(const std::string& gap) {
  constexpr std::string_view on = "on ";
  const std::size_t comma = gap.starts_with(on) ? gap.find(", ") : gap.npos;
  if (comma == gap.npos) return {"", gap};
  return {gap.substr(on.size(), comma - on.size()), gap.substr(comma + 2)};
}

bool is_own_note(std::string_view note) { return note.starts_with('[') && note.ends_with(']'); }

bool is_kill_cause(std::string_view body) { return body == "killed by the plan"; }

bool is_note_of_failed_assertion(std::string_view note, const std::string& name) {
  const std::string in_quotes = '"' + name + '"';
  return note.find(in_quotes) != note.npos && note.find(in_quotes + " is true") == note.npos;
}

std::optional<std::size_t> end_of_false_assertion(std::string_view note, const std::string& name) {
  const std::string words = "assertion \"" + name + "\" is false";
  const std::size_t at = note.find(words);
  return at == note.npos ? std::nullopt : std::optional(at + words.size());
}

}  // namespace faultline
