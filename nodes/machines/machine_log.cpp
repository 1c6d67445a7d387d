#include "nodes/machines/machine_log.hpp"

#include "nodes/machines/ports.hpp"
#include "nodes/mark_line.hpp"
#include "sim/process/context.hpp"

namespace faultline {
namespace {

void judge_mark_of_machine(Context& ctx, const std::string& line) {
  const auto read = nodes::read_mark_line(line);
  if (const auto* mark = std::get_if<nodes::MarkLine>(&read)) ctx.step().mark(ctx.module(), mark->site, mark->outcome);
  else ctx.report(MachineReport::WroteWrongMark{std::get<std::string>(read) + ": " + nodes::shortened(line)});
}

/// Is it a failure, however the line goes on?
bool is_line_of_broken_mark(std::string_view line) {
  if (!nodes::is_mark_line(line)) return false;
  const auto read = nodes::read_mark_line(line);
  const auto* mark = std::get_if<nodes::MarkLine>(&read);
  return mark ? is_violation(mark->site.kind, mark->outcome) : nodes::has_several_marks(line);
}

std::int32_t stream_of_line(const nodes::MachineOutput::Text& line) {
  return 2 * line.command + (line.is_error ? 1 : 0);
}

}  // namespace

bool EarlyMarks::judges_now(const nodes::MachineOutput::Text& line) {
  return is_line_of_broken_mark(line.text) && streams.insert(stream_of_line(line)).second;
}

bool EarlyMarks::has_judged(const nodes::MachineOutput::Text& line) {
  return streams.erase(stream_of_line(line)) > 0 && is_line_of_broken_mark(line.text);
}

void MachineLog::see(Context& ctx, const nodes::MachineOutput::Text& line, nodes::LastWords* last) {
  if (early_marks.has_judged(line)) return;
  const bool is_whole = !line.is_cut || is_line_of_broken_mark(line.text);
  if (is_whole && nodes::is_mark_line(line.text)) return judge_mark_of_machine(ctx, line.text);
  ctx.note(line.text);
  if (!last) return;
  if (!line.text.empty()) last->see(line.text);
  leader.see(line.text, monotonic_time_of(ctx));
}

void MachineLog::see_unfinished(Context& ctx, const nodes::MachineOutput::Text& line) {
  if (early_marks.judges_now(line)) judge_mark_of_machine(ctx, line.text);
}

}  // namespace faultline
