// stale_reads.cpp: the story of a key-value store whose copies differ: gets that miss puts, or return several texts.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "explain/html/story/story_lines.hpp"
#include "explain/html/story/values.hpp"
#include "run/console/console.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::families {
namespace {

/// A get or a put that was answered.
struct KeyAccess {
  const ClientOperation* operation;
  std::string key;
  std::string value;         // that was put or returned
  std::size_t texts = 0;     // of a get that returns Siblings
  std::uint64_t missed = 0;  // the puts that a get has missed
};

/// The fields of the command or the response in an event. Not an object if its JSON was cut.
nlohmann::json fields_of_payload(const ToldRun& run, std::size_t event) {
  return nlohmann::json::parse(last_field(last_field(run.body(event))), nullptr, false);
}

/// The operations of one kind that succeeded, in the order of their answers.
std::vector<KeyAccess> accesses_of_kind(const ToldRun& run, std::string_view kind) {
  std::vector<KeyAccess> all;
  for (const ClientOperation& o : run.measured.operations) {
    if (o.result != OperationResult::Succeeded || run.measured.kinds[o.kind] != kind) continue;
    const nlohmann::json command = fields_of_payload(run, o.request), response = fields_of_payload(run, o.answer);
    if (!command.contains("key")) continue;
    const std::string value = command.contains("value") ? command["value"].dump() : std::string(run.body(o.answer));
    all.push_back({&o, shortened(command["key"].dump(), 40), short_value(value),
                   response.contains("texts") ? response["texts"].size() : 0});
  }
  std::ranges::sort(all, {}, [](const KeyAccess& access) { return access.operation->answer; });
  return all;
}

StoryRow row_of_access(const ToldRun& run, const KeyAccess& access, const std::string& verb) {
  return {run.name(access.operation->client) + " " + verb, access.value, access.operation->answer};
}

StoryLine tell_stalest_get(const ToldRun& run, const KeyAccess& get) {
  StoryLine line = run.line_at(get.operation->answer, "A get of " + get.key + " missed " + counted(get.missed, "put") +
                                                          " that had completed before it:");
  const std::vector<KeyAccess> puts = accesses_of_kind(run, "Put");
  const auto newest = std::ranges::find_if(puts.rbegin(), puts.rend(), [&](const KeyAccess& put) {
    return put.key == get.key && put.operation->ended < get.operation->due + get.operation->waited;
  });
  if (newest != puts.rend()) line.rows.push_back(row_of_access(run, *newest, "put"));
  line.rows.push_back(row_of_access(run, get, "got"));
  return line;
}

}  // namespace

Chapter tell_stale_reads(const ToldRun& run) {
  const std::vector<std::uint64_t>& missed = run.measured.missed_puts;
  const auto stale = missed.size() - static_cast<std::size_t>(std::ranges::count(missed, 0));
  const auto& bodies = run.log.bodies.texts();
  const auto has_siblings = [](const std::string& body) { return body.starts_with(R"({"response":{"Siblings")"); };
  if (missed.empty() || (stale == 0 && std::ranges::none_of(bodies, has_siblings))) return {};
  std::vector<KeyAccess> gets = accesses_of_kind(run, "Get");
  if (gets.empty()) return {};
  // The measurement leaves out the gets of keys that had other commands. Then it does not say which get was stale.
  const bool knows_each = gets.size() == missed.size();
  for (std::size_t i = 0; knows_each && i < gets.size(); ++i) gets[i].missed = missed[i];

  Chapter chapter{.is_before_outage = stale > 0};
  chapter.headline = stale == 0 ? "No get missed a put."
                                : capitalized(story_lines::share(stale, missed.size(), "get")) + " missed a put.";
  const KeyAccess& stalest = *std::ranges::max_element(gets, {}, &KeyAccess::missed);
  if (stalest.missed > 0) chapter.lines.push_back(tell_stalest_get(run, stalest));
  const KeyAccess& widest = *std::ranges::max_element(gets, {}, &KeyAccess::texts);
  if (widest.texts > 1) {
    const std::string texts = counted(widest.texts, "concurrent value");
    chapter.lines.push_back(
        run.line_at(widest.operation->answer, "The store had kept " + texts + " of " + widest.key + ":"));
    chapter.lines.back().rows = {row_of_access(run, widest, "got")};
    chapter.headline += " A key had up to " + texts + ".";
  }
  if (stale == 0 && chapter.lines.empty()) return {};
  if (!chapter.lines.empty()) chapter.opening = chapter.lines.front().event;
  if (stalest.missed == 0) return chapter;

  const auto last_stale = std::ranges::find_if(gets.rbegin(), gets.rend(), &KeyAccess::missed);
  const auto later = static_cast<std::size_t>(last_stale - gets.rbegin());
  if (later == 0) return chapter;
  StoryLine line = run.line_at(last_stale->operation->answer,
                               "This was the last get that missed a put. " + counted(later, "get") + " followed.");
  const auto fresh = std::ranges::find(gets.rbegin(), last_stale, stalest.key, &KeyAccess::key);
  if (fresh != last_stale) {
    line.parts.push_back({" The last one of " + stalest.key + ":"});
    line.rows = {row_of_access(run, *fresh, "got")};
  }
  const Time from = std::ranges::find_if(gets, &KeyAccess::missed)->operation->ended;
  run.mark(line, from, line.at, "stale gets for " + story_lines::length(line.at - from));
  chapter.lines.push_back(std::move(line));
  return chapter;
}

}  // namespace faultline::explain::families
