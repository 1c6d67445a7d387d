#include "check/judge/mark_findings.hpp"

#include <algorithm>

#include "check/assumptions.hpp"

namespace faultline {
namespace {

Finding finding_of_count(const MarkCount& count, const MarkCount::Broken& first, const RunFacts& run) {
  const std::string what = describe_broken_mark(count.kind, count.name);
  Finding f = finding_of_broken_mark(count.kind, count.name, "");
  Violation violation{"broken-mark", "{} in {} at {}", {what, first.process, first.at}};
  if (first.values) violation.text = "{} after a step of {} at {}";
  if (first.values && !first.values->empty()) {
    violation.text = "{} after a step of {} at {}: {}";
    violation.values.emplace_back(*first.values);
  }
  f.set_violation(std::move(violation));
  if (count.site && count.site->line > 0)
    f.add_remark(" (" + std::string(count.site->file) + ":" + std::to_string(count.site->line) + ")");
  f.judged = count.times_true + count.times_false;
  f.record = first.record;
  f.certain_at = first.record;
  note_if_outside_model(f, run);
  return f;
}

}  // namespace

std::string_view check_of(MarkKind kind) {
  if (kind == MarkKind::Sometimes) return "";
  return kind == MarkKind::Always ? "ALWAYS" : "UNREACHABLE";
}

bool is_check_of_marks(std::string_view check) {
  return check == check_of(MarkKind::Always) || check == check_of(MarkKind::Unreachable);
}

Finding finding_of_broken_mark(MarkKind kind, std::string_view name, std::string text) {
  return {.check = std::string(check_of(kind)),
          .kind = PropertyKind::Safety,
          .verdict = Verdict::Violated,
          .judged = 1,
          .text = std::move(text),
          .mark = std::string(name)};
}

void add_mark_findings(const MarkCounts& marks, const RunFacts& run, std::vector<Finding>& findings) {
  std::vector<Finding> broken;
  std::uint64_t held = 0;
  for (const MarkCount& count : marks.all()) {
    if (count.kind == MarkKind::Always) held += count.times_true;
    if (count.first_broken) broken.push_back(finding_of_count(count, *count.first_broken, run));
  }
  std::ranges::stable_sort(broken, {}, &Finding::record);
  const std::string always(check_of(MarkKind::Always));
  if (held > 0 && !std::ranges::contains(broken, always, &Finding::check))
    findings.push_back({.check = always, .kind = PropertyKind::Safety, .verdict = Verdict::Ok, .judged = held});
  for (Finding& f : broken) {  // several lines may have the same mark
    const auto is_same = [&](const Finding& other) { return other.check == f.check && other.mark == f.mark; };
    if (std::ranges::none_of(findings, is_same)) findings.push_back(std::move(f));
  }
}

}  // namespace faultline
