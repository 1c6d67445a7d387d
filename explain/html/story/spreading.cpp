// spreading.cpp: the story of a broadcast or a rumour: how many processes had a message when, and which lacked it.
#include <algorithm>
#include <set>

#include "explain/html/story/story_lines.hpp"
#include "explain/html/story/values.hpp"
#include "run/console/console.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::families {
namespace {

struct SpreadMessage {
  std::size_t request;
  std::vector<std::size_t> deliveries{};  // the first one at each process, in the order of time
  std::size_t left_out = 0;               // the processes that never crashed, and did not deliver it
  Duration took{};                        // until the last delivery
};

/// Matches deliveries to requests as SpreadRecorder does: the n-th delivery of a payload belongs to its n-th request.
std::vector<SpreadMessage> follow_messages(const ToldRun& run, std::size_t correct) {
  std::vector<SpreadMessage> all;
  std::map<std::string_view, std::vector<std::size_t>> by_payload;
  for (const std::size_t request : run.events_of(Kind::Request)) {
    const auto is_for_all = [&](const RequestInfo& info) {
      return info.has_payload && info.process_fields.empty() &&
             info.type->name == run.log.types.texts()[run.event(request).type];
    };
    if (std::ranges::none_of(run.port().request_infos, is_for_all)) continue;
    by_payload[last_field(run.body(request))].push_back(all.size());
    all.push_back({.request = request, .left_out = correct});
  }
  std::map<std::pair<std::size_t, ProcessId>, std::size_t> delivered;  // by the first message with the payload
  for (const std::size_t event : run.events_of(Kind::Indication)) {
    const auto same = by_payload.find(last_field(run.body(event)));
    if (same == by_payload.end()) continue;
    const RunLog::Event& e = run.event(event);
    std::size_t& count = delivered[{same->second.front(), e.process}];
    if (count == same->second.size() || all[same->second[count]].request > event) continue;
    SpreadMessage& message = all[same->second[count++]];
    message.deliveries.push_back(event);
    message.took = e.at - run.event(message.request).at;
    if (!run.has_crashed(e.process) && run.loaded.deployment.takes_part(e.process)) --message.left_out;
  }
  return all;
}

/// `what` is the subject of the sentence.
StoryLine tell_one_message(const ToldRun& run, const SpreadMessage& message, const std::string& what) {
  const std::vector<ProcessId> everybody = run.honest();
  const RunLog::Event& request = run.event(message.request);
  const std::size_t reached = message.deliveries.size();
  StoryLine line = run.line_at(
      message.request, what + ", " + shortened(bare_value(run, message.request, last_field), longest_story_value) +
                           ", spread from " + run.name(request.process) + ":");
  for (const std::size_t count : std::set{(reached + 9) / 10, (reached + 1) / 2, (9 * reached + 9) / 10, reached}) {
    if (count == 0 || (count == 1 && reached > 1)) continue;
    const std::size_t event = message.deliveries[count - 1];
    const Duration took = run.event(event).at - request.at;
    const std::string when = took > Duration{} ? "after " + story_lines::length(took) : "at once";
    if (!line.rows.empty() && line.rows.back().label == when) line.rows.pop_back();
    const auto is_by_then = [&](std::size_t delivery) {
      const Duration other = run.event(delivery).at - request.at;
      return other <= took || story_lines::length(other) == story_lines::length(took);
    };
    const auto later = std::ranges::partition_point(message.deliveries, is_by_then);
    const auto holders = static_cast<std::size_t>(later - message.deliveries.begin());
    line.rows.push_back({when, grouped(holders) + " of " + grouped(everybody.size()) + " had it", event});
  }
  std::set<ProcessId> never(everybody.begin(), everybody.end());
  for (const std::size_t event : message.deliveries) never.erase(run.event(event).process);
  std::vector<ProcessId> up, crashed;
  for (const ProcessId p : never) (run.has_crashed(p) ? crashed : up).push_back(p);
  if (!up.empty()) line.rows.push_back({"without it at the end", run.names(up)});
  if (!crashed.empty()) line.rows.push_back({"crashed without it", run.names(crashed)});
  run.mark(line, request.at, request.at + message.took,
           story_lines::length(message.took) + " to reach " + counted(reached, "process"));
  return line;
}

}  // namespace

Chapter tell_spreading(const ToldRun& run) {
  if (run.measured.spreads.empty() || run.has_one_result()) return {};
  const std::vector<ProcessId> everybody = run.honest();
  const auto correct =
      static_cast<std::size_t>(std::ranges::count_if(everybody, [&](ProcessId p) { return !run.has_crashed(p); }));
  const std::vector<SpreadMessage> all = follow_messages(run, correct);
  std::size_t followed = 0, measured = 0, incomplete = 0, orphans = 0;
  for (const SpreadMessage& message : all) {
    followed += message.deliveries.size();
    incomplete += message.left_out > 0;
    orphans += message.left_out > 0 && run.has_crashed(run.event(message.request).process);
  }
  for (const PayloadSpread& spread : run.measured.spreads) measured += spread.reached;
  // The log cuts long payloads, which then cannot be followed. `run` counts deliveries only if requests are free.
  if (followed == 0 || (run.port().usage == Usage::Free && followed != measured)) return {};

  const SpreadMessage& worst =
      *std::ranges::max_element(all, {}, [](const SpreadMessage& m) { return std::pair(m.left_out, m.took); });
  const std::string what = all.size() == 1  ? "The message"
                           : incomplete > 0 ? "The message that reached the fewest"
                                            : "The slowest message";
  Chapter chapter{.lines = {tell_one_message(run, worst, what)}, .opening = worst.request};
  chapter.is_before_outage = incomplete > 0 || all.size() == 1;
  if (correct == 0) return chapter;
  const bool has_liars = everybody.size() < run.loaded.scenario.processes.members();
  const std::string kind = correct < everybody.size() || has_liars ? "correct process" : "process";
  const std::string processes = story_lines::share(correct, correct, kind);
  const std::string within = worst.took > Duration{} ? " within " + story_lines::length(worst.took) : " at once";
  const std::string until = " by the end at " + story_lines::moment(run.measured.end);
  if (incomplete == 0)
    chapter.headline =
        (all.size() == 1 ? what : "Each of " + counted(all.size(), "message")) + " reached " + processes + within + ".";
  else if (all.size() == 1 && worst.left_out == correct)
    chapter.headline = "The message had reached no " + kind + until + ".";
  else if (all.size() == 1)
    chapter.headline = "The message reached " + story_lines::share(correct - worst.left_out, correct, kind) + within +
                       ", and no other one" + until + ".";
  else
    chapter.headline = grouped(incomplete) + " of " + counted(all.size(), "message") + " had not reached " + processes +
                       until + ". " +
                       (orphans < incomplete ? "One reached " + grouped(correct - worst.left_out) + " of them."
                        : orphans == 1       ? "Its sender crashed."
                                             : "Their senders crashed.");
  return chapter;
}

}  // namespace faultline::explain::families
