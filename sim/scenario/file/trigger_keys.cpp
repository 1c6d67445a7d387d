// trigger_keys.cpp: the keys of "when" and "until" of a fault.
#include <algorithm>

#include "sim/scenario/file/values.hpp"

namespace faultline {
namespace is {

/// words_of() covers only the first 16 enumerators.
static std::vector<std::string> trigger_event_names() {
  std::vector<std::string> names(number_of_trigger_events);
  for (std::size_t i = 0; i < names.size(); ++i) names[i] = name_of(static_cast<TriggerEvent>(i));
  return names;
}

constexpr ValueOf<TriggerEvent> event_kind(
    {.text = R"({"enum": $words})",
     .words = trigger_event_names,
     .definition = "event_kind",
     .about = R"(The event type. A process "sends" or "receives" a message, gets a "request", "answers" its )"
              R"(client, "stores", fires a "timer", "logs" a line, "leads" from now on, "crashes" or "restarts". )"
              R"(Another fault "begins" or "ends". A machine "syncs" (nothing is durable yet), has "synced", )"
              R"("writes", "truncates", "creates", "unlinks" or "renames" a file, "accepts" a connection, or )"
              R"("calls" another machine (the request has not left yet), whose response "returns" (the program has )"
              "not read it yet)."},
    [](ScenarioReader& r, Value v, TriggerEvent& out, Rule) {
      const std::vector<std::string> words = trigger_event_names();
      const std::string found = v.is(JsonType::String) ? v.string() : "";
      const auto known = std::ranges::find(words, found);
      if (known != words.end()) out = static_cast<TriggerEvent>(known - words.begin());
      else if (!found.empty() && found.front() >= '0' && found.front() <= '9')
        r.wrong(v, R"(, which is a time, not an event; "at" says when a fault begins, and "for" how long it lasts)");
      else r.wrong(v, ", which is not an event" + did_you_mean(found, words) + " (events: " + enumerate(words) + ")");
    },
    [](const TriggerEvent& event) { return json_text::quote(name_of(event)); });

constexpr ValueOf<std::string> message_type(
    {.base = &text, .definition = "message", .about = "The name of a message type."},
    [](ScenarioReader& r, Value v, std::string& out, Rule) { r.text(out)(v); }, writing::string);

constinit const ValueOf<std::string> fault_name(
    {.text = R"({"type": "string", "minLength": 1})", .definition = "fault_name", .about = R"(The "name" of a fault.)"},
    [](ScenarioReader& r, Value v, std::string& out, Rule) {
      r.text(out)(v);
      if (v.is(JsonType::String) && out.empty()) r.wrong(v, ", where the name of a fault is expected");
    },
    writing::string);

}  // namespace is

/// The event decides which keys are allowed.
static ScenarioKeys keys_of(FaultTrigger& t) {
  const bool of_fault = is_event_of_fault(t.event);
  return {
      ScenarioKey("event", t.event, is::event_kind, "", {.required = true}),
      ScenarioKey("type", t.what, is::message_type,
                  "The type of the message, request, response or timer, or of a value inside it. Default: any.",
                  {.is_allowed = has_type(t.event), .is_written = !of_fault && !t.what.empty()}),
      ScenarioKey("text", t.text, is::text,
                  R"(A substring of the log line, the path of a sync or file change, "port 80" for a connection, or )"
                  "the JSON of the message, request, response or timer. For a call, whole words of its request, with "
                  R"(* for any word, such as "POST /orders/*/pay".)",
                  {.is_allowed = has_content(t.event)}),
      ScenarioKey("peer", t.peer, is::target, "The other endpoint of the message or call. Default: all.",
                  {.is_allowed = has_peer(t.event)}),
      ScenarioKey("fault", t.what, is::fault_name, "The name of the fault that begins or ends.",
                  {.required = of_fault,
                   .is_allowed = of_fault,
                   .is_written = of_fault && !t.what.empty(),
                   .precedes = "text"}),
      ScenarioKey("process", t.process, is::target,
                  R"(The processes whose events count. "event.process" and similar targets refer to the fault in )"
                  R"("after", or in "until" to this fault. Default: all.)",
                  {.is_allowed = !of_fault, .precedes = "peer"}),
      ScenarioKey("nth", t.nth, is::long_integer,
                  "Waits for this many events, counted across all processes. Default: $default.",
                  {.least = 1, .most = 1'000'000'000, .is_allowed = !of_fault}),
      ScenarioKey("after", t.after, is::fault_name, "Counts events only after the fault with this name has started."),
      ScenarioKey("latest", t.latest, is::optional<is::time>,
                  R"(Ignores later events. Default: the end of the run, or with "every" the end of the period.)"),
      ScenarioKey("delay", t.delay, is::duration,
                  R"(The delay from the event to the fault. With "1ns", the event's step completes first. Default: )"
                  "$default."),
  };
}

constinit const ValueOf<FaultTrigger> is::trigger(
    {.text = R"({"anyOf": [{"$ref": "#/definitions/event_kind"},
         {"description": "An event type with filters.", "type": "object", $keys}],
         "examples": ["restarts", {"event": "sends", "type": "Vote", "process": 1, "nth": 2},
           {"event": "leads", "delay": "5ms"}]})",
     .keys = default_keys<FaultTrigger>,
     .definition = "event",
     .about = R"(An event that starts ("when") or ends ("until") a fault. Without a "delay", a crash drops the )"
              "messages that the step would send after the event, and a link fault affects the message that is "
              "being sent."},
    [](ScenarioReader& r, Value v, FaultTrigger& out, Rule) {
      if (v.is(JsonType::String)) return event_kind.read(r, v, out.event);
      if (!v.is(JsonType::Object))
        return r.wrong(v, R"(, where an event is expected, such as "restarts" or {"event": "sends", "type": "Vote"})");
      const auto event = v.find("event");
      if (!event)
        return r.problem(
            v, R"(an event needs the key "event", which is one of )" + enumerate(trigger_event_names(), "or"));
      const std::size_t before = r.problem_count();
      event_kind.read(r, *event, out.event);
      if (r.problem_count() == before) r.object_of(v, "the event " + event_kind.write(out.event), keys_of(out));
    },
    write_object<FaultTrigger>);

}  // namespace faultline
