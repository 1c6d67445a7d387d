// read_expect.cpp: how the run should end: "ok" | {"properties": {"AGREE": "ok"}, "outage": "< 1s", "unknown": 0}
#include <algorithm>
#include <charconv>

#include "sim/scenario/reader.hpp"

namespace faultline {

using json_text::JsonType;

ScenarioReader::Read ScenarioReader::verdict(Verdict& out) {
  return [this, &out](Value v) {
    const std::vector<std::string> words = {"ok", "violated", "inconclusive"};
    for (std::size_t i = 0; i < words.size(); ++i)
      if (v.is(JsonType::String) && v.string() == words[i]) return void(out = static_cast<Verdict>(i));
    wrong(v, ", where a verdict is expected: \"ok\", \"violated\" or \"inconclusive\"" +
                 (v.is(JsonType::String) ? did_you_mean(v.string(), words) : ""));
  };
}

ScenarioReader::Read ScenarioReader::expect(Expect& out) {
  return [this, &out](Value v) {
    if (!v.is(JsonType::Object)) return verdict(out.verdict)(v);
    const auto signature = [this](Value x, std::string& to) { text(to)(x); };
    Members members{{"verdict", verdict(out.verdict)},
                    {"properties",
                     [&](Value x) {
                       if (!x.is(JsonType::Object))
                         return wrong(x, ", where a map from property names to verdicts is expected");
                       for (Value member : x.children()) {
                         if (full()) return;
                         verdict(out.properties[member.name()])(member);
                       }
                     }},
                    {"signatures", each(out.signatures, "signatures", signature)},
                    {"latency", latency_limits(out.limits)},
                    {"outage", [&](Value x) { limit(out.limits.outage.emplace())(x); }},
                    {"downtime", [&](Value x) { limit(out.limits.downtime.emplace())(x); }},
                    {"downtime_above", [&](Value x) { duration(out.limits.downtime_above.emplace())(x); }},
                    {"wrong_suspicions", [&](Value x) { limit(out.limits.wrong_suspicions.emplace())(x); }},
                    {"detection", [&](Value x) { limit(out.limits.detection.emplace())(x); }}};
    for (const std::string_view result : Limits::results)
      members.push_back({result, [&, result](Value x) { limit(out.limits.operations[std::string(result)])(x); }});
    object(v, "\"expect\"", members);
  };
}

/// {"Put": {"p99": "< 200ms"}}
ScenarioReader::Read ScenarioReader::latency_limits(Limits& out) {
  return [this, &out](Value v) {
    constexpr std::string_view what =
        ", where operations and their limits are expected: {\"Put\": {\"p99\": \"< 200ms\"}}";
    if (!v.is(JsonType::Object) || v.size() == 0) return wrong(v, what);
    for (Value operation : v.children()) {
      if (full()) return;
      if (!operation.is(JsonType::Object) || operation.size() == 0) {
        wrong(operation, what);
        continue;
      }
      auto& limits = out.latency[operation.name()];
      Members members;
      for (const std::string_view quantile : Limits::quantiles)
        members.push_back({quantile, [&, quantile](Value x) { limit(limits[std::string(quantile)])(x); }});
      object(operation, "the latency of an operation", members);
    }
  };
}

ScenarioReader::Read ScenarioReader::limit(Limit<Duration>& out) {
  return [this, &out](Value v) {
    const std::string text = v.is(JsonType::String) ? v.string() : "";
    const auto parts = split_limit(text);
    if (!parts) return wrong(v, ", where a limit is expected, such as \"< 200ms\" (comparisons: <, <=, > and >=)");
    const auto parsed = parse_duration(parts->second);
    if (const auto* bad = std::get_if<std::string>(&parsed)) return wrong(v, *bad);
    out = {parts->first, std::get<Duration>(parsed)};
    if (out.value < Duration{}) wrong(v, ", which is negative; a duration of 0 or more is expected");
  };
}

/// A number means exactly that number.
ScenarioReader::Read ScenarioReader::limit(Limit<std::uint64_t>& out) {
  return [this, &out](Value v) {
    if (v.is(JsonType::Number)) return whole(out.value, 0, ~std::uint64_t{0})(v);
    const std::string text = v.is(JsonType::String) ? v.string() : "";
    const auto parts = split_limit(text);
    const std::string_view digits = parts ? parts->second : "";
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), out.value);
    if (digits.empty() || error != std::errc{} || end != digits.data() + digits.size())
      return wrong(v, ", where a number or a limit is expected, such as 0 or \"< 5\" (comparisons: <, <=, > and >=)");
    out.comparison = parts->first;
  };
}

}  // namespace faultline
