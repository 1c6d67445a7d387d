// expect_keys.cpp: how the run should end: "ok" | {"properties": {"AGREE": "ok"}, "outage": "< 1s", "unknown": 0}
#include <algorithm>
#include <charconv>

#include "sim/scenario/file/values.hpp"

namespace faultline {
namespace is {

constexpr ValueOf<Verdict> verdict(
    {.base = &word<Verdict>,
     .definition = "verdict",
     .about = R"("ok": the property held. "violated": it did not. "inconclusive": the run could not decide.)"},
    [](ScenarioReader& r, Value v, Verdict& out, Rule) {
      const std::vector<std::string> words = words_of<Verdict>();
      const auto found = v.is(JsonType::String) ? std::ranges::find(words, v.string()) : words.end();
      if (found != words.end()) out = static_cast<Verdict>(found - words.begin());
      else
        r.wrong(v, R"(, where a verdict is expected: "ok", "violated" or "inconclusive")" +
                       (v.is(JsonType::String) ? did_you_mean(v.string(), words) : ""));
    },
    write_word<Verdict>);

constexpr ValueOf<MapOf<verdict>> verdicts(
    {.base = &map<verdict>},
    [](ScenarioReader& r, Value v, MapOf<verdict>& out, Rule) {
      if (v.is(JsonType::Object)) map<verdict>.read(r, v, out);
      else r.wrong(v, ", where a map from property names to verdicts is expected");
    },
    write_map<verdict>);

constexpr ValueOf<Limit<Duration>> time_limit(
    {.text = R"({"type": "string", "pattern": "^[<>]=? *$duration$", "examples": ["< 200ms", "<= 1.5s"]})",
     .definition = "time_limit",
     .about = R"(A time limit, such as "< 200ms". Comparisons: <, <=, > and >=.)"},
    [](ScenarioReader& r, Value v, Limit<Duration>& out, Rule) {
      const std::string written = v.is(JsonType::String) ? v.string() : "";
      const auto parts = split_limit(written);
      if (!parts) return r.wrong(v, R"(, where a limit is expected, such as "< 200ms" (comparisons: <, <=, > and >=))");
      const auto parsed = parse_duration(parts->second);
      if (const auto* bad = std::get_if<std::string>(&parsed)) return r.wrong(v, *bad);
      out = {parts->first, std::get<Duration>(parsed)};
      if (out.value < Duration{}) r.wrong(v, ", which is negative; a duration of 0 or more is expected");
    },
    [](const Limit<Duration>& limit) { return json_text::quote(to_text(limit)); });

constexpr ValueOf<Limit<std::uint64_t>> count_limit(
    {.text = R"({"type": ["integer", "string"], "minimum": 0, "pattern": "^[<>]=? *[0-9]+$",
         "examples": [0, "< 5", ">= 1000"]})",
     .definition = "count_limit",
     .about = R"(An exact number, or a limit such as "< 5". Comparisons: <, <=, > and >=.)"},
    [](ScenarioReader& r, Value v, Limit<std::uint64_t>& out, Rule) {
      if (v.is(JsonType::Number)) return r.whole(out.value, 0, UINT64_MAX)(v);
      const std::string written = v.is(JsonType::String) ? v.string() : "";
      const auto parts = split_limit(written);
      const std::string_view digits = parts ? parts->second : "";
      const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), out.value);
      if (digits.empty() || error != std::errc{} || end != digits.data() + digits.size())
        return r.wrong(v,
                       R"(, where a number or a limit is expected, such as 0 or "< 5" (comparisons: <, <=, > and >=))");
      out.comparison = parts->first;
    },
    [](const Limit<std::uint64_t>& limit) {
      return limit.comparison == Comparison::Equal ? to_text(limit) : json_text::quote(to_text(limit));
    });

}  // namespace is

namespace {

/// Limits by name, with an entry for each key of a table. An entry is empty if the file omits the key.
template <class T> using LimitsByKey = std::map<std::string_view, std::optional<Limit<T>>>;

template <class T> void add_given_limits(const LimitsByKey<T>& all, std::map<std::string, Limit<T>>& out) {
  for (const auto& [key, limit] : all)
    if (limit) out[std::string(key)] = *limit;
}

struct LatencyForm {
  LimitsByKey<Duration> limits;
};

ScenarioKeys keys_of(LatencyForm& form) {
  ScenarioKeys keys;
  for (const std::string_view quantile : Limits::quantiles)
    keys.emplace_back(quantile, form.limits[quantile], is::optional<is::time_limit>, "");
  return keys;
}

}  // namespace

namespace is {

static void read_latency_limits(ScenarioReader& r, Value v, MapOf<map<time_limit>>& out, Rule) {
  constexpr std::string_view what = R"(, where operations and their limits are expected: {"Put": {"p99": "< 200ms"}})";
  if (!v.is(JsonType::Object) || v.size() == 0) return r.wrong(v, what);
  for (const Value operation : v.children()) {
    if (r.full()) return;
    if (!operation.is(JsonType::Object) || operation.size() == 0) {
      r.wrong(operation, what);
      continue;
    }
    LatencyForm form;
    r.object_of(operation, "the latency of an operation", keys_of(form));
    add_given_limits(form.limits, out[operation.name()]);
  }
}

constexpr ValueOf<MapOf<map<time_limit>>> latency_limits(
    {R"({"type": "object", "minProperties": 1, "additionalProperties": {"description":
        "Limits on the median, other percentiles and the maximum.", "type": "object", $keys, "minProperties": 1}})",
     default_keys<LatencyForm>},
    read_latency_limits, write_map<map<time_limit>>);

}  // namespace is

namespace {

struct ExpectForm {
  Expect expect;
  LimitsByKey<std::uint64_t> operations;
};

ScenarioKeys keys_of(ExpectForm& form) {
  Expect& expect = form.expect;
  Limits& limits = expect.limits;
  const auto operations = [&](std::string_view result, std::string_view about, const KeyRule& rule = {}) {
    return ScenarioKey(result, form.operations[result], is::optional<is::count_limit>, about, rule);
  };
  return {
      ScenarioKey(
          "verdict", expect.verdict, is::verdict,
          R"(The verdict of every property that is not named. "violated" accepts any verdict of these except a )"
          "violation. If nothing is named, it requires exactly one violated property. Default: $default."),
      ScenarioKey("properties", expect.properties, is::verdicts,
                  R"(The verdict of a property, such as "UAGREE". The name refers to the outermost module if it has )"
                  "that property, or else to all services and inner modules that do. A path selects one inner "
                  R"(module: "EagerReliableBroadcast.beb.VALALL".)"),
      ScenarioKey(
          "signatures", expect.signatures, is::list<is::text>,
          "The violations of a saved failure. The first must occur, and the others may. A listed property "
          "must not be violated for any other cause.",
          {.expected = "signatures",
           .item = R"(The property, code and cause, such as "RUNS: command-failed, db python3 exit 1 KeyError".)"}),
      ScenarioKey("latency", limits.latency, is::latency_limits,
                  R"(Latency limits by operation name, such as "Put". Latency is measured from the time at which the )"
                  "request was due. An operation without a response counts with the time that its client has waited.",
                  {.examples = R"({"Put": {"p99": "< 200ms"}})"}),
      ScenarioKey("outage", limits.outage, is::optional<is::time_limit>,
                  "The longest period in which a client was waiting and no client received a response."),
      ScenarioKey("downtime", limits.downtime, is::optional<is::time_limit>,
                  "The sum of all outages longer than `downtime_above`."),
      ScenarioKey("downtime_above", limits.downtime_above, is::optional<is::duration>,
                  "Shorter outages do not count as downtime. Default: ten typical delays of the slowest link, "
                  "rounded up to a multiple of 100ms."),
      ScenarioKey("wrong_suspicions", limits.wrong_suspicions, is::optional<is::count_limit>,
                  "The number of times that a failure detector began to suspect a running process."),
      ScenarioKey("detection", limits.detection, is::optional<is::time_limit>,
                  "The longest time from a crash until all failure detectors suspected the process. An undetected "
                  "crash exceeds the limit."),
      operations("succeeded", "Operations that completed and took effect.", {.precedes = "unknown"}),
      operations("failed", "Operations that completed without effect, such as aborted transactions."),
      operations("refused", "Operations that were never sent, because the client's process was down."),
      operations("unknown", "Operations with an unknown outcome, because the client timed out or its process crashed."),
      operations("open", "Operations without a response at the end of the run, and client messages still in flight.",
                 {.precedes = "refused"}),
  };
}

}  // namespace

constinit const ValueOf<Expect> is::expect(
    {R"({"anyOf": [{"$ref": "#/definitions/verdict"},
        {"description": "Expected verdicts and limits.", "type": "object", $keys}]})",
     default_keys<ExpectForm>},
    [](ScenarioReader& r, Value v, Expect& out, Rule) {
      if (!v.is(JsonType::Object)) return verdict.read(r, v, out.verdict);
      ExpectForm form;
      r.object_of(v, R"("expect")", keys_of(form));
      out = std::move(form.expect);
      add_given_limits(form.operations, out.limits.operations);
    },
    [](const Expect& value) {
      if (value == Expect{value.verdict}) return verdict.write(value.verdict);
      const auto& operations = value.limits.operations;
      return write_object(ExpectForm{value, {operations.begin(), operations.end()}});
    });

}  // namespace faultline
