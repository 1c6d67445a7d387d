// suspicions.cpp: the story of a failure detector: which process it suspected wrongly, and how late it noticed a crash.
#include <algorithm>

#include "check/measure/detection.hpp"
#include "explain/html/story/family.hpp"
#include "explain/html/story/story_lines.hpp"
#include "run/console/console.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::families {
namespace {

/// The step in which the suspicion began.
StoryLine line_of_suspicion(const ToldRun& run, const SuspectedSpan& suspicion, std::string text) {
  return run.line_at(run.log.event_at(suspicion.by, suspicion.from).value_or(0), std::move(text));
}

StoryLine tell_wrong_suspicion(const ToldRun& run, const WronglySuspected& wrong) {
  const auto is_wrong = [&](const SuspectedSpan& s) { return s.of == wrong.process && !run.is_down(s.of, s.from); };
  const SuspectedSpan& first = *std::ranges::find_if(run.measured.suspicions, is_wrong);
  Time end = std::min(first.to, run.measured.end);
  for (const DownSpan& down : run.measured.down_spans)
    if (down.process == first.of && down.from > first.from) end = std::min(end, down.from);
  const std::string length = story_lines::length(end - first.from);
  std::string text =
      capitalized(run.name(first.by)) + " wrongly suspected " + run.name(first.of) + ", for " + length + ".";
  if (wrong.times > 1)
    text += " In all, " + run.names(wrong.by) + " did so " + counted(wrong.times, "time") + ", for up to " +
            story_lines::length(wrong.longest) + ".";
  StoryLine line = line_of_suspicion(run, first, text);
  run.mark(line, first.from, end, "wrongly suspected for " + length);
  return line;
}

StoryLine tell_crash_detection(const ToldRun& run, const CrashDetection& detection) {
  const DownSpan& crash = detection.crash;
  const std::string what = "the crash of " + run.name(crash.process);
  const std::string missed = grouped(detection.missed) + " of " +
                             counted(detection.missed + detection.noticed, "process") + " did not notice ";
  const std::string until = crash.to == Time::max() ? "." : " before its restart.";
  if (detection.noticed == 0) {
    const auto is_crash = [&](const RunLog::Event& e) {
      return e.kind == Kind::Crash && e.process == crash.process && e.at == crash.from;
    };
    const auto event =
        static_cast<std::size_t>(std::ranges::find_if(run.log.events, is_crash) - run.log.events.begin());
    return run.line_at(std::min(event, run.log.events.size() - 1),
                       detection.missed > 0
                           ? "No process noticed " + what + until
                           : "No process noticed " + what + ", because the others were down or suspected it before.");
  }
  const SuspectedSpan& first = *std::ranges::find_if(run.measured.suspicions, [&](const SuspectedSpan& s) {
    return s.of == crash.process && s.from == crash.from + detection.first;
  });
  const std::string last = story_lines::length(detection.last);
  std::string text =
      capitalized(run.name(first.by)) + " noticed " + what + " after " + story_lines::length(detection.first);
  if (detection.missed > 0) text += ". " + missed + "it" + until;
  else if (detection.noticed == 1) text += ".";
  else if (detection.first == detection.last) text += ", as did the others.";
  else text += ", and " + counted(detection.noticed, "process") + " had noticed it after " + last + ".";
  StoryLine line = line_of_suspicion(run, first, text);
  run.mark(line, crash.from, crash.from + detection.last, last + " to notice the crash");
  return line;
}

std::string headline_of_detector(const Measurements& m, const std::vector<CrashDetection>& crashes) {
  const std::uint64_t wrong = count_wrong_suspicions(m);
  std::string text = wrong == 0 ? "No process was suspected wrongly."
                                : counted(wrong, "suspicion") + (wrong == 1 ? " was" : " were") + " wrong.";
  const auto missed = static_cast<std::size_t>(std::ranges::count_if(crashes, &CrashDetection::missed));
  if (missed > 0)
    return text + " Some processes did not notice " + story_lines::share(missed, crashes.size(), "crash") + ".";
  if (const auto longest = longest_detection(m))
    text += (crashes.size() == 1 ? " The crash" : " Each crash") +
            (" was noticed within " + story_lines::length(*longest)) + ".";
  return text;
}

}  // namespace

Chapter tell_suspicions(const ToldRun& run) {
  if (run.measured.detectors.empty()) return {};
  const bool is_outermost = is_failure_detector(run.port());
  const std::size_t most = is_outermost ? 3 : 1;
  const std::vector<WronglySuspected> wrong = wrongly_suspected(run.measured);
  const std::vector<CrashDetection> crashes = crash_detections(run.measured);
  Chapter chapter;
  for (std::size_t i = 0; i < wrong.size() && i < most; ++i)
    chapter.lines.push_back(tell_wrong_suspicion(run, wrong[i]));
  for (std::size_t i = 0; i < crashes.size() && i < most; ++i)
    chapter.lines.push_back(tell_crash_detection(run, crashes[i]));
  if (!is_outermost) {
    for (StoryLine& line : chapter.lines) {  // they may go, and the page does not open at them
      line.is_needed = false;
      line.span.reset();
    }
    return chapter;
  }
  chapter.headline = headline_of_detector(run.measured, crashes);
  if (!chapter.lines.empty()) chapter.opening = chapter.lines.front().event;
  return chapter;
}

}  // namespace faultline::explain::families
