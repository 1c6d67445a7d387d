#include "machines/runtime/machine_log.hpp"

#include "machines/computer/machine_setup.hpp"
#include "machines/computer/masked_output.hpp"
#include "machines/computer/ports.hpp"
#include "machines/group/computer_of_group.hpp"
#include "machines/group/history_lines.hpp"
#include "machines/runtime/antithesis_line.hpp"
#include "nodes/foreign_json.hpp"
#include "nodes/mark_line.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machines/keyed_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

void note_witness(const Context& ctx) {
  if (!ctx.step().equipment) return;
  if (auto* computer = ComputerOfGroup::find(*ctx.step().equipment, ctx.self())) computer->is_witness = true;
}

const SecretFilter& secrets_of_run(const Context& ctx) { return ctx.step().equipment->secrets(); }

void judge_mark_of_machine(Context& ctx, const std::string& line) {
  note_witness(ctx);
  const auto mark = nodes::read_mark_line(line);
  if (mark) ctx.step().mark(ctx.module(), mark->site, mark->outcome);
  else ctx.report(MachineReport::WroteWrongMark{mark.error() + ": " + nodes::shortened(line)});
}

/// Is it a failure, however the line goes on?
bool is_line_of_broken_mark(std::string_view line) {
  if (!nodes::is_mark_line(line)) return false;
  const auto mark = nodes::read_mark_line(line);
  return mark ? is_violation(mark->site.kind, mark->outcome) : nodes::has_several_marks(line);
}

bool is_line_of_broken_assertion(std::string_view line) {
  const nodes::AntithesisLine read = nodes::read_antithesis_line(line);
  return read.kind == nodes::AntithesisLine::Kind::Mark && is_violation(read.mark, read.outcome);
}

bool is_main_writer(const MachineLog::Writer& writer) { return writer.last && writer.role == CommandRole::Main; }

/// So much of a long line that the text at this position can be seen.
std::string part_of_line_around(std::string_view line, std::size_t at) {
  constexpr std::size_t most_before = 100;
  if (at <= most_before) return nodes::shortened(line);
  return "..." + nodes::shortened(line.substr(cut_at_character(line, at - most_before).size()));
}

}  // namespace

bool EarlyMarks::judges_now(const kernel::MachineOutput::Text& line) {
  return is_line_of_broken_mark(line.text) && streams.insert(stream_of_line(line)).second;
}

bool EarlyMarks::has_judged(const kernel::MachineOutput::Text& line) {
  return streams.erase(stream_of_line(line)) > 0 && is_line_of_broken_mark(line.text);
}

MachineLog MachineLog::of_machine(const EquipmentOfRun& run, ProcessId self) {
  const MachineGroup& group = group_of_process(run.scenario(), self);
  const std::vector<PlacedMachine> all = placed_machines(run.scenario());
  MachineLog log{.leader = LeaderByLog(run, self), .has_history = !group.history.model.empty()};
  log.ready = fill_placeholders_on_machine(group.ready, all.at(index(self)), all);
  for (const std::string& text : group.forbidden)
    log.forbidden.push_back(fill_placeholders_on_machine(text, all.at(index(self)), all));
  log.agreed = group.agreed;
  log.group = group.name;
  log.exclusive = group.exclusive;
  return log;
}

void MachineLog::see(Context& ctx, const kernel::MachineOutput::Text& part, Writer writer) {
  if (writer.begins_write) ++writes;
  if (part.is_of_sdk) return see_line_of_sdk(ctx, masked_line(part, secrets_of_run(ctx)), writer);
  if (part.goes_on) see_unfinished(ctx, part, writer);
  if (const auto line = long_lines.join(part)) see_line(ctx, *line, writer);
}

void MachineLog::see_line(Context& ctx, const kernel::MachineOutput::Text& unmasked, Writer writer) {
  const kernel::MachineOutput::Text line = masked_line(unmasked, secrets_of_run(ctx));
  if (nodes::begins_as_antithesis_line(line.text)) {
    const bool was_judged = early_marks.streams.erase(stream_of_line(line)) > 0;
    if (!was_judged || !is_line_of_broken_assertion(line.text)) see_line_of_sdk(ctx, line, writer);
    return;
  }
  if (early_marks.has_judged(line)) return;
  const bool is_whole = !line.is_cut || is_line_of_broken_mark(line.text);
  if (is_whole && nodes::is_mark_line(line.text)) {
    judge_mark_of_machine(ctx, line.text);
  } else if (has_history && !line.is_cut && is_history_line(line.text)) {
    report_history_line(ctx, nodes::readable_json(line.text), line.command);
  } else {
    ctx.note(line.text);
    if (writer.last && !line.text.empty()) writer.last->see(line.text);
    if (writer.errors && !line.text.empty())
      writer.errors->see(line.text, writer.begins_write, ctx.step().equipment->now());
    if (writer.last && writer.role != CommandRole::Final) leader.see(unmasked.text);
  }
  look_for_texts(ctx, unmasked.text, writer);
  if (!line.is_cut) look_for_rules(ctx, line.text, writer);
}

void MachineLog::look_for_rules(Context& ctx, const std::string& line, Writer writer) const {
  for (const std::string& text : agreed)
    if (const auto match = find_keyed_text(text, line)) {
      note_witness(ctx);
      ctx.report(MachineReport::WroteAgreedText{group, text, line.substr(match->at), match->key});
    }
  if (!exclusive) return;
  const bool can_end = !exclusive->ends.empty();
  const auto end = can_end ? find_keyed_text(exclusive->ends, line) : std::nullopt;  // "unlocked" contains "locked"
  const auto match = end ? end : find_keyed_text(exclusive->begins, line);
  if (!match) return;
  note_witness(ctx);
  ctx.report(
      MachineReport::WroteExclusiveText{exclusive->begins, match->key, line, !end, can_end, writer.command, writes});
}

void MachineLog::see_unfinished(Context& ctx, const kernel::MachineOutput::Text& part, Writer writer) {
  const std::string_view before = long_lines.before(part);
  if (nodes::begins_as_antithesis_line(before.empty() ? part.text : before)) {
    if (!part.text.contains('}')) return;
    kernel::MachineOutput::Text line = part;
    line.text = std::string(nodes::first_json_object(std::string(before) + part.text));
    if (is_line_of_broken_assertion(line.text) && early_marks.streams.insert(stream_of_line(line)).second)
      see_line_of_sdk(ctx, masked_line(line, secrets_of_run(ctx)), writer);
    return;
  }
  const kernel::MachineOutput::Text line = long_lines.with_overlap(part);
  if (early_marks.judges_now(line)) judge_mark_of_machine(ctx, secrets_of_run(ctx).masked(line.text));
  look_for_texts(ctx, line.text, writer);
}

/// The name of an assertion may have a forbidden text, so only other lines are searched.
void MachineLog::see_line_of_sdk(Context& ctx, const kernel::MachineOutput::Text& line, Writer writer) {
  using Kind = nodes::AntithesisLine::Kind;
  const nodes::AntithesisLine read = nodes::read_antithesis_line(line.text);
  if (read.kind == Kind::Needless || line.text.empty()) return;
  note_witness(ctx);
  if (read.kind == Kind::Mark) {
    if (!read.text.empty()) ctx.note(read.text);
    return ctx.step().mark(ctx.module(), MarkSite{read.mark, read.name}, read.outcome);
  }
  ctx.note(line.text);
  if (read.kind == Kind::Setup && is_main_writer(writer)) note_ready();
  if (read.kind != Kind::Wrong) look_for_texts(ctx, line.text, writer);
  else if (!line.is_cut) ctx.report(MachineReport::WroteWrongMark{read.text + ": " + nodes::shortened(line.text)});
}

void MachineLog::look_for_texts(Context& ctx, std::string_view line, Writer writer) {
  if (is_main_writer(writer) && !ready.empty() && line.find(ready) != line.npos) note_ready();
  for (const std::string& text : forbidden)
    if (const std::size_t at = text.empty() ? line.npos : line.find(text); at != line.npos) {
      note_witness(ctx);
      const SecretFilter& secrets = secrets_of_run(ctx);
      const std::string shown = part_of_line_around(secrets.masked(line), secrets.masked(line.substr(0, at)).size());
      return ctx.report(MachineReport::WroteForbiddenText{secrets.masked(text), shown});
    }
}

}  // namespace faultline
