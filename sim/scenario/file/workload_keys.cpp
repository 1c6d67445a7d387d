// workload_keys.cpp: the keys of an entry of "workload".
#include "sim/scenario/file/values.hpp"

namespace faultline {
namespace is {

constexpr ValueOf<std::string> request(
    {.base = &text, .definition = "request", .about = "The name of a request."},
    [](ScenarioReader& r, Value v, std::string& out, Rule) { r.text(out)(v); }, writing::string);

/// The writer returns an empty string unless a rate expresses the distribution exactly.
constexpr ValueOf<Distribution> rate(
    {R"({"type": "string", "pattern": "^[0-9]+(\\.[0-9]+)?/(s|m|min|h)$"})"},
    [](ScenarioReader& r, Value v, Distribution& out, Rule) {
      if (!v.is(JsonType::String))
        return r.wrong(v, R"(, where a rate with its unit is expected, such as "200/s" (units: /s, /min and /h))");
      const auto parsed = parse_rate(v.string());
      if (const auto* bad = std::get_if<std::string>(&parsed)) r.wrong(v, *bad);
      else out = {Exponential{std::get<Duration>(parsed)}, {}, {}};
    },
    [](const Distribution& every) {
      const auto* gaps = std::get_if<Exponential>(&every.shape);
      const bool is_plain = gaps != nullptr && gaps->shape == 1 && every.minimum == Duration{} && !every.maximum;
      const std::string written = is_plain ? format_rate(gaps->mean) : "";
      return written.empty() ? written : json_text::quote(written);
    });

static Parsed<std::int64_t> parse_item_size(std::string_view written) {
  auto parsed = parse_size(written);
  if (const auto* bytes = std::get_if<std::int64_t>(&parsed); bytes && *bytes > 64 << 20)
    return ", which is more than 64MiB";
  return parsed;
}

constexpr ValueOf<std::uint32_t> item_size(
    {.base = &size},
    [](ScenarioReader& r, Value v, std::uint32_t& out, Rule) {
      r.quantity(out, parse_item_size, R"(a size with its unit, such as "64B",)")(v);
    },
    [](const std::uint32_t& bytes) { return size.write(bytes); });

static void read_weights(ScenarioReader& r, Value v, Weights& out, Rule) {
  if (v.is(JsonType::Object)) {
    for (const Value weight : v.children()) r.whole(out[weight.name()], 1, 1'000'000)(weight);
    return;
  }
  if (!v.is(JsonType::Array))
    return r.wrong(v, ", where a list of commands or a map from commands to weights is expected");
  if (v.size() == 0) return r.problem(v, "found an empty list of commands; name at least one, or leave the list out");
  r.list(v, "commands", [&](Value entry) {
    if (!entry.is(JsonType::String)) r.wrong(entry, ", where the name of a command is expected");
    else if (!out.emplace(entry.string(), 1).second)
      r.problem(entry, "found " + json_text::quote(entry.string()) + " twice in one list");
  });
}

constinit const ValueOf<Weights> weights({R"({"oneOf": [
        {"description": "Commands with equal weight.", "type": "array", "items": {"$ref": "#/definitions/command"},
         "minItems": 1, "uniqueItems": true},
        {"description": "A map from commands to weights.", "type": "object", "additionalProperties":
         {"description": "The relative weight.", "type": "integer", "minimum": 1, "maximum": 1000000}}],
        "definitions": {"command": {"description": "The name of a command.", "type": "string"}}})"},
                                         read_weights, write_map<integer>);

constexpr ValueOf<double> skew(
    {R"({"type": "number", "minimum": 0, "maximum": 10})"},
    [](ScenarioReader& r, Value v, double& out, Rule) { r.number(out, 0, 10, "a number from 0 to 10")(v); },
    writing::number);

}  // namespace is

static ScenarioKeys keys_of(Work& work) {
  const bool repeats = !work.at;
  const bool has_rate = !is::rate.write(work.every).empty();
  return {
      ScenarioKey("request", work.request, is::request,
                  R"(A request type of the outermost port, such as "Broadcast". Optional if there is only one.)"),
      ScenarioKey("by", work.by, is::processes, "The processes that receive the requests. Default: all."),
      ScenarioKey("to", work.to, is::processes,
                  "The processes that fill, in rotation, the request's fields that name a process. Default: all. "
                  "Rejected if there is no such field."),
      ScenarioKey("at", work.at, is::optional<is::time_in_run>, "Each client makes one request at this time."),
      ScenarioKey("start", work.start, is::time_in_run, "The time of the first request. Default: $default.",
                  {.is_written = repeats && work.start != Time{}}),
      ScenarioKey("every", work.every, is::distribution,
                  "Open loop: the interval between a client's requests. A replicated service or register handles one "
                  "request per client at a time, so a due request waits for the previous response, and the report "
                  "counts requests that were never sent. Default: 0, all at once.",
                  {.is_written = repeats && !has_rate && work.every != Work{}.every}),
      ScenarioKey("rate", work.every, is::rate,
                  R"(Open loop, instead of "every": each client's mean number of requests per second, minute or hour, )"
                  "at exponential intervals.",
                  {.is_written = repeats && has_rate, .examples = R"("200/s", "10/min")"}),
      ScenarioKey(
          "think", work.think, is::optional<is::distribution>,
          R"(Closed loop, instead of "every": the think time between a response and the client's next request. )"
          "Rejected for protocols without responses, such as a broadcast.",
          {.is_written = repeats && work.think, .precedes = "every"}),
      ScenarioKey("count", work.count, is::long_integer,
                  R"(The number of requests per client. Default: as many as fit in the run with "rate", "every" or )"
                  R"("think", else 1.)",
                  {.least = 1, .most = 1'000'000'000, .is_written = repeats && work.count != work.default_count()}),
      ScenarioKey("size", work.size, is::item_size,
                  "The minimum size in bytes of each item, or of the strings in commands, up to 64MiB. Default: "
                  "$default."),
      ScenarioKey("text", work.text, is::text, "The payload of the items. Rejected if the requests carry commands."),
      ScenarioKey("fields", work.fields, is::map<is::any_json>,
                  R"(Values for the other fields of the request, such as a complete command: {"command": )"
                  R"({"ChangeMembers": {"members": [0, 1, 2]}}}.)",
                  {.expected = "a map from fields to values"}),
      ScenarioKey("commands", work.commands.mix, is::weights,
                  "The state machine commands to request, optionally with weights. Default: all, with equal weight.",
                  {.examples = R"(["Get", "Put"], {"Get": 9, "Put": 1})"}),
      ScenarioKey("keys", work.commands.space.keys, is::integer,
                  "The number of keys that the commands use. Default: $default. Rejected if no command has a key.",
                  {.least = 1, .most = 1'000'000}),
      ScenarioKey("skew", work.commands.space.skew, is::skew,
                  "The Zipf exponent: key k is requested 1 / k^skew times as often as the first. Default: 0, uniform."),
  };
}

namespace is {

static void read_work(ScenarioReader& r, Value v, Work& out, Rule) {
  r.object_of(v, R"(an entry of "workload")", keys_of(out));
  const bool has_at = v.find("at").has_value();
  if (!v.find("count") && !has_at) out.count = out.default_count();
  for (const std::string_view key : {"start", "every", "rate", "count"})
    if (const auto other = v.find(key); other && has_at)
      r.problem(other->key(), "found " + json_text::quote(key) +
                                  R"( beside "at", which is for one request each; use "start" instead of "at")");
  if (const auto think = v.find("think"))
    for (const std::string_view key : {"at", "every", "rate"})
      if (v.find(key))
        r.problem(think->key(), R"(found "think" beside )" + json_text::quote(key) +
                                    R"(; with "think" a request is sent that long after the previous response)");
  if (const auto other = v.find("rate"); other && v.find("every"))
    r.problem(other->key(), R"(found "rate" beside "every", which is equivalent; keep one of them)");
}

constinit const ValueOf<Work> work({R"({"type": "object", $keys, "allOf": [
        {"not": {"required": ["think", "at"]}}, {"not": {"required": ["think", "every"]}},
        {"not": {"required": ["think", "rate"]}}, {"not": {"required": ["every", "rate"]}},
        {"not": {"required": ["at", "start"]}}, {"not": {"required": ["at", "every"]}},
        {"not": {"required": ["at", "rate"]}}, {"not": {"required": ["at", "count"]}}]})",
                                    default_keys<Work>},
                                   read_work, [](const Work& value) { return write_object(value); });

}  // namespace is
}  // namespace faultline
