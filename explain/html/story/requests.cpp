// requests.cpp: the story of a register, a service or a link: how many requests were answered, and why others were not.
#include <algorithm>
#include <set>

#include "check/assumptions.hpp"
#include "check/measure/waits.hpp"
#include "explain/html/story/family.hpp"
#include "explain/html/story/story_lines.hpp"
#include "explain/timeline/hit_calls.hpp"
#include "run/console/console.hpp"
#include "run/console/measured_text.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::families {
namespace {

/// Final reads are counted apart, as in the size of a shrunk scenario.
std::string requests_in_words(std::size_t all, std::size_t finals) {
  if (finals >= all) return counted(all, "final read");
  const std::string requests = all - finals == 1 ? "one request" : "requests, " + grouped(all - finals) + " in all";
  return finals == 0 ? requests : requests + ", and then " + counted(finals, "final read");
}

void tell_arrivals(const ToldRun& run, const Waits& waits, Chapter& chapter) {
  std::string text = counted(waits.arrived, "client message") + " arrived";
  if (waits.missing > 0) text += ", and " + grouped(waits.missing) + " had not arrived at the end.";
  else
    text += ". Half of them took at most " + story_lines::length(waits.p50.time) + ", and the slowest one took " +
            story_lines::length(waits.max.time) + ".";
  const std::vector<std::size_t> indications = run.events_of(Kind::Indication);
  chapter.lines.push_back(run.line_at(indications.empty() ? run.log.events.size() - 1 : indications.back(), text));
  chapter.lines.back().is_needed = false;
}

/// Says why requests without an answer violate nothing. Empty unless the run has shown that.
std::string why_no_answer_is_allowed(const ToldRun& run, const ClientOperation& example) {
  const PortInfo* const service = system_of(run.loaded.scenario).service_port(run.loaded.deployment);
  if (run.result.verdict != Verdict::Ok || service == nullptr) return "";
  const PortInfo& port = *service;
  const auto promise = std::ranges::find(port.properties, PropertyKind::Liveness, &Property::kind);
  if (promise == port.properties.end())
    return " That is allowed, because " + std::string(port.name) + " does not guarantee a response.";
  const auto is_open = [](const Finding& f) {
    return f.module.empty() && f.kind == PropertyKind::Liveness && f.verdict != Verdict::Ok;
  };
  if (std::ranges::any_of(run.result.findings, is_open)) return "";
  if (!example.is_awaited)
    return " No property forbids that: " + std::string(port.name) +
           " may lose a request, and these clients do not retry.";
  const RunFacts& facts = run.result.facts;
  if (example.result == OperationResult::Open && is_correct(facts, example.client) &&
      !is_old(facts, example.due + example.waited))
    return " The run ended too soon after that to violate " + std::string(promise->check) + ".";
  return " That is allowed, because " + std::string(promise->check) +
         " guarantees only this: " + std::string(promise->text);
}

void tell_missing_answers(const ToldRun& run, Chapter& chapter) {
  const Measurements& m = run.measured;
  std::map<ProcessId, std::vector<const ClientOperation*>> open;
  std::uint64_t count = 0, given_up = 0, refused = 0, recent = 0, delayed = 0;
  Time first = Time::max(), last{}, first_made = Time::max();
  std::vector<std::string> errors;
  const Duration usual = summarize_all(m).latency.p99;
  for (const ClientOperation& o : m.operations) {
    const bool is_given_up = o.result == OperationResult::Unknown && !o.is_abandoned;
    const bool is_refused = o.result == OperationResult::Refused && lacks_answer(o);
    const bool is_recent = o.result == OperationResult::Open && m.end - o.due <= usual;
    recent += is_recent;
    if (is_recent || (!is_given_up && !is_refused && o.result != OperationResult::Open)) continue;
    const auto* const error = find_error_response(run.log, o.client, o.due, o.ended);
    if (error) errors.push_back(error->response);
    given_up += is_given_up && !error;
    refused += is_refused;
    open[o.client].push_back(&o);
    ++count;
    delayed += o.waited > Duration{};
    first = std::min(first, o.due);
    last = std::max(last, o.due);
    first_made = std::min(first_made, o.due + o.waited);
  }
  if (count == 0) return;
  const auto most = std::ranges::max_element(open, {}, [](const auto& client) { return client.second.size(); });
  std::string text = capitalized(story_lines::share(count, m.operations.size(), "request"));
  if (first < last)
    text += (delayed > 0 ? ", due from " : ", invoked from ") + story_lines::moment(first) + " to " +
            story_lines::moment(last) + ",";
  text += errors.empty() ? " had no response at the end" : " did not succeed";
  if (open.size() == 1) text += (count > 1 ? ", all at " : ", at ") + run.name(most->first);
  else if (2 * most->second.size() > count)
    text += ", " + grouped(most->second.size()) + " of them at " + run.name(most->first);
  text += ".";
  if (!errors.empty())
    text += " " + grouped(errors.size()) + " of these got an error" + (errors.size() > 1 ? ", such as" : ":") + " \"" +
            shortened(errors.front(), story_lines::longest_value(run.loaded.scenario)) + "\".";
  if (given_up > 0) text += " The clients had given up on " + grouped(given_up) + " of these.";
  if (refused > 0) text += " " + grouped(refused) + (refused == 1 ? " of these was" : " of these were") + " rejected.";
  if (first_made > first)
    text += std::string(" A client waits for one response at a time, so ") + (count == 1 ? "it" : "the first one") +
            " was invoked only at " + story_lines::moment(first_made) + ".";
  const ClientOperation& shown = *most->second.front();
  if (shown.result != OperationResult::Refused) text += why_no_answer_is_allowed(run, shown);
  if (recent > 0) text += " " + grouped(recent) + " more had only just been invoked.";
  if (m.never_made > 0)
    text += " " + grouped(m.never_made) + (m.never_made == 1 ? " more was" : " more were") + " due, but never invoked.";
  StoryLine line = run.line_at(std::min<std::size_t>(shown.request, run.log.events.size() - 1), text);
  if (shown.result == OperationResult::Refused && shown.request == 0) {  // it was never made, so it has no event
    line.event.reset();
    line.from = shown.due;
    line.to = m.end;
  }
  line.is_needed = false;
  line.at = shown.due;
  line.process = most->first;
  chapter.lines.push_back(std::move(line));
}

/// "All 20 requests" or "18 of 20 requests"
std::string share_in_words(std::uint64_t some, std::uint64_t all, const std::string& noun) {
  return capitalized(story_lines::share(some, all, noun));
}

std::string median_in_words(const Waits& waits) {
  if (waits.p50.time == Duration{} || waits.p50.is_lower_bound) return "";
  return (waits.arrived + waits.missing > 1 ? ", half within " : " after ") + story_lines::length(waits.p50.time);
}

/// The table of `run`, in short.
void tell_kinds_of_requests(const ToldRun& run, Chapter& chapter) {
  const Measurements& m = run.measured;
  const auto last = std::ranges::max_element(m.operations, {},
                                             [](const ClientOperation& o) { return o.is_answered() ? o.answer : 0; });
  if (m.kinds.size() < 2 || m.regions.size() > 1 || summarize_all(m).latency.p50 == Duration{}) return;
  StoryLine line = run.line_at(last->answer, "The last response arrived. In total:");
  line.is_needed = false;
  for (std::uint32_t kind = 0; kind < m.kinds.size() && kind < 5; ++kind) {
    const Waits waits = waits_for_answers(m, [&](const ClientOperation& o) { return o.kind == kind; });
    line.rows.push_back(
        {m.kinds[kind], counted(waits.arrived, "response") + (waits.arrived > 0 ? ", p50 " + rounded(waits.p50) : "")});
  }
  chapter.lines.push_back(std::move(line));
}

}  // namespace

std::optional<StoryLine> tell_first_request(const ToldRun& run) {
  const Measurements& m = run.measured;
  if (m.operations.empty() || run.has_one_result()) return {};
  const ClientOperation& first = *std::ranges::min_element(m.operations, {}, &ClientOperation::due);
  std::set<ProcessId> clients;
  for (const ClientOperation& o : m.operations) clients.insert(o.client);
  const bool are_processes = system_of(run.loaded.scenario).service_port(run.loaded.deployment) == nullptr;
  const bool are_remote = run.loaded.scenario.processes.clients > 0 || are_processes;
  std::string text =
      are_remote ? counted(clients.size(), "client") : "Clients at " + counted(clients.size(), "process");
  if (clients.size() == 1) text = (are_processes ? "" : "A client at ") + run.name(first.client);
  const std::size_t finals = run.log.operations ? run.log.operations->count_final_reads() : 0;
  text += " began to make " + requests_in_words(m.operations.size(), finals) + ".";
  if (const Percentile median = waits_for_answers(m).p50; median.time > Duration{} && !median.is_lower_bound)
    text += (m.operations.size() == 1 ? " It completed after " : " Half completed within ") +
            story_lines::length(median.time) + ".";
  return StoryLine{.at = first.due,
                   .tone = Tone::Clients,
                   .parts = {{text}},
                   .from = first.due - std::min<Duration>(std::chrono::milliseconds(10), first.due.time_since_epoch()),
                   .to = std::min(first.due + std::chrono::milliseconds(90), m.end),
                   .event = first.request};
}

Chapter tell_requests(const ToldRun& run) {
  const Measurements& m = run.measured;
  Chapter chapter;
  const auto faults = std::ranges::count_if(
      m.faults, [&](const auto& fault) { return !std::ranges::contains(m.idle_faults, fault.second); });
  const std::string end =
      faults == 0 ? "." : ", in a run with " + counted(static_cast<std::uint64_t>(faults), "fault") + ".";
  if (const Waits waits = waits_for_deliveries(m); waits.arrived + waits.missing > 0) {
    tell_arrivals(run, waits, chapter);
    chapter.headline = share_in_words(waits.arrived, waits.arrived + waits.missing, "message") + " arrived" +
                       median_in_words(waits) + end;
  }
  if (m.operations.empty() || run.has_one_result()) return chapter;
  tell_missing_answers(run, chapter);
  tell_kinds_of_requests(run, chapter);
  const std::uint64_t answered = summarize_all(m).answered();
  std::string leaders;
  if (m.leaderships.size() > 1)
    leaders = "A new leader was elected " +
              (m.leaderships.size() == 2 ? "once" : counted(m.leaderships.size() - 1, "time")) + ". ";
  chapter.headline = leaders + share_in_words(answered, m.operations.size(), "request") + " got a response" +
                     median_in_words(waits_for_answers(m)) + end;
  return chapter;
}

}  // namespace faultline::explain::families
