#include "tools/page/fault_lines.hpp"

#include "tools/page/story_lines.hpp"
#include "tools/report/event_words.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {

std::string tell_fault(const families::ToldRun& run, std::size_t line, const FaultSpan& span) {
  using story_lines::with_blank_before_units;
  const Fault& fault = run.result.plan[line];
  const FaultReport& report = run.result.faults[line];
  const std::string were_down = run.names(span.missed) + (span.missed.size() == 1 ? " was down" : " were down");
  if (!span.missed.empty() && span.missed.size() == hit_by(fault, run.loaded.scenario.processes.count).size())
    return "A pause had no effect, because " + were_down + ".";
  std::string text = capitalized(with_blank_before_units(sentence_in_run(fault, report)));
  if (fault.lasts || fault.until) text += length_in_words(span, run.log);
  if (const std::string ending = ending_in_run(fault, report); !ending.empty() && !span.ended_by)
    text += ", " + with_blank_before_units(ending);
  if (!span.missed.empty()) text += ", but " + were_down;
  return text + (report.effects == 0 ? ". That had no effect." : ".");
}

}  // namespace faultline::tools
