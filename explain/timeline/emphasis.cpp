#include "explain/timeline/emphasis.hpp"

#include <algorithm>

#include "run/console/measured_text.hpp"

namespace faultline::explain::story_lines {

std::string length(Duration span) {
  std::string text = approximate(std::chrono::duration<double>(span).count());
  const std::size_t unit = text.find(' ');
  if (text.find('.') > unit) return text;
  std::size_t end = unit;
  while (text[end - 1] == '0') --end;
  if (text[end - 1] == '.') --end;
  return text.erase(end, unit - end);
}

std::vector<const Finding*> violations_by_weight(const RunResult& result) {
  std::vector<const Finding*> violated;
  for (const Finding& f : result.findings)
    if (f.verdict == Verdict::Violated) violated.push_back(&f);
  std::ranges::stable_sort(violated, {}, [](const Finding* f) {
    const auto is_process = [](const Detail& value) { return std::holds_alternative<ProcessId>(value); };
    const auto named = f->violation ? std::ranges::count_if(f->violation->values, is_process) : 0;
    const bool is_promise_to_clients = f->module.empty() && f->kind == PropertyKind::Safety;
    return std::tuple(!is_promise_to_clients, f->record.value_or(~std::uint64_t{0}), named < 2);
  });
  return violated;
}

}  // namespace faultline::explain::story_lines
