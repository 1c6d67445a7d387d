// distribution_keys.cpp: "1ms" | ["1ms", "5ms"] | {"normal": ["10ms", "2ms"], "max": "20ms"} | ...
#include <algorithm>

#include "sim/scenario/file/values.hpp"

namespace faultline {
namespace is {

static std::string write_two_durations(Duration a, Duration b) {
  return "[" + writing::duration(a) + "," + writing::duration(b) + "]";
}

constexpr std::string_view schema_of_two_durations =
    R"({"type": "array", "items": {"$ref": "#/definitions/duration"}, "minItems": 2, "maxItems": 2})";

constexpr ValueOf<Constant> constant(
    {.base = &duration}, [](ScenarioReader& r, Value v, Constant& out, Rule) { r.duration(out.value)(v); },
    [](const Constant& value) { return writing::duration(value.value); });

constexpr ValueOf<Uniform> range(
    {.text = schema_of_two_durations,
     .definition = "range",
     .about = "A uniform distribution over the inclusive range [low, high]."},
    [](ScenarioReader& r, Value v, Uniform& out, Rule) {
      r.row(v, ", where a range is expected: a list of two durations, low and high",
            {r.duration(out.low), r.duration(out.high)});
      if (out.low > out.high)
        r.problem(v, "found a range whose low end is above its high end; write the smaller one first");
    },
    [](const Uniform& value) { return write_two_durations(value.low, value.high); });

constexpr ValueOf<Exponential> exponential(
    {.base = &length}, [](ScenarioReader& r, Value v, Exponential& out, Rule) { r.positive(out.mean)(v); },
    [](const Exponential& value) { return writing::duration(value.mean); });

constexpr ValueOf<Normal> normal(
    {schema_of_two_durations},
    [](ScenarioReader& r, Value v, Normal& out, Rule) {
      r.row(v, ", where a list of two durations is expected, mean and standard deviation",
            {r.duration(out.mean), r.duration(out.deviation)});
    },
    [](const Normal& value) { return write_two_durations(value.mean, value.deviation); });

constexpr ValueOf<double> sigma(
    {R"({"type": "number", "minimum": 0, "maximum": 10})"},
    [](ScenarioReader& r, Value v, double& out, Rule) { r.number(out, 0, 10, "0 to 10")(v); }, writing::number);

constexpr ValueOf<double> tail(
    {R"({"type": "number", "minimum": 0.01, "maximum": 100})"},
    [](ScenarioReader& r, Value v, double& out, Rule) { r.number(out, 0.01, 100, "0.01 to 100")(v); }, writing::number);

static void read_quantiles(ScenarioReader& r, Value v, Table& out, Rule) {
  const std::size_t before = r.problem_count();
  auto& q = out.quantiles;
  r.list(v, "[fraction, duration] pairs", [&](Value row) {
    auto& [fraction, quantile] = q.emplace_back();
    r.row(row, R"(, where a pair of fraction and duration is expected, such as ["50%", "2ms"])",
          {r.probability(fraction), r.duration(quantile)});
  });
  if (r.problem_count() != before) return;
  if (q.size() < 2 || q.front().first != 0 || q.back().first != 1)
    return r.problem(v, "the table must have two rows or more, the first for 0% and the last for 100%");
  std::size_t i = 0;
  for (const Value row : v.children()) {
    if (i > 0 && q[i].first <= q[i - 1].first)
      return r.problem(row, "the fractions of a table must increase from row to row");
    if (i > 0 && q[i].second < q[i - 1].second)
      return r.problem(row, "the durations of a table must not decrease from row to row");
    ++i;
  }
}

constexpr ValueOf<Table> quantiles(
    {R"({"type": "array", "minItems": 2, "items": {"description": "A fraction and its quantile.", "type": "array",
        "minItems": 2, "maxItems": 2,
        "items": [{"$ref": "#/definitions/probability"}, {"$ref": "#/definitions/duration"}]}})"},
    read_quantiles, [](const Table& value) {
      return writing::array(value.quantiles, [](const auto& q) {
        return "[" + format_probability(q.first) + "," + writing::duration(q.second) + "]";
      });
    });

template <const auto& kind> static void read_shape(ScenarioReader& r, Value v, Distribution& out, Rule rule) {
  kind.read(r, v, out.shape.emplace<TypeOf<kind>>(), rule);
}
template <const auto& kind> static std::string write_shape(const Distribution& value) {
  const auto* parameters = std::get_if<TypeOf<kind>>(&value.shape);
  return parameters ? kind.write(*parameters) : "";
}
/// One alternative of Distribution::shape.
template <const auto& kind> constexpr ValueOf<Distribution> shape({.base = &kind}, read_shape<kind>, write_shape<kind>);

}  // namespace is

static ScenarioKeys keys_of(LogNormal& d) {
  return {
      ScenarioKey("median", d.median, is::length, "The median.", {.required = true}),
      ScenarioKey("sigma", d.sigma, is::sigma, "Standard deviation of the logarithm: 0.1 is narrow, 1 wide.",
                  {.required = true}),
  };
}

static ScenarioKeys keys_of(Pareto& d) {
  return {
      ScenarioKey("scale", d.scale, is::length, "The minimum value.", {.required = true}),
      ScenarioKey("shape", d.shape, is::tail,
                  "Smaller values produce a heavier tail; at 1 or below the mean is infinite.", {.required = true}),
  };
}

static ScenarioKeys keys_of(Exponential& weibull) {
  return {
      ScenarioKey("scale", weibull.mean, is::length, "The value that 63% of the samples do not exceed.",
                  {.required = true}),
      ScenarioKey("shape", weibull.shape, is::tail, "Smaller values produce a heavier tail; 1 is exponential.",
                  {.required = true}),
  };
}

/// The shapes come first.
static ScenarioKeys keys_of(Distribution& d) {
  const auto* exponential = std::get_if<Exponential>(&d.shape);
  const bool is_weibull = exponential != nullptr && exponential->shape != 1;
  return {
      ScenarioKey("constant", d, is::shape<is::constant>, "A constant duration."),
      ScenarioKey("uniform", d, is::shape<is::range>, "Uniform over [low, high]."),
      ScenarioKey("exponential", d, is::shape<is::exponential>,
                  "Exponential with this mean, as between the events of a Poisson process.",
                  {.is_written = !is_weibull}),
      ScenarioKey("normal", d, is::shape<is::normal>,
                  "Normal: [mean, standard deviation]. Negative values become zero."),
      ScenarioKey("lognormal", d, is::shape<is::object<LogNormal>>, "Log-normal, which is typical of network latency.",
                  {.what = "a lognormal distribution"}),
      ScenarioKey("pareto", d, is::shape<is::object<Pareto>>, "Pareto, which has a heavy tail.",
                  {.what = "a Pareto distribution"}),
      ScenarioKey("weibull", d, is::shape<is::object<Exponential>>,
                  "Weibull, which fits the session lengths of peer-to-peer systems.",
                  {.is_written = is_weibull, .what = "a Weibull distribution"}),
      ScenarioKey("table", d, is::shape<is::quantiles>,
                  R"(Measured quantiles with linear interpolation: [fraction, duration] pairs that increase from "0%" )"
                  R"(to "100%".)",
                  {.examples = R"([["0%", "1ms"], ["50%", "2ms"], ["100%", "30ms"]])"}),
      ScenarioKey("min", d.minimum, is::duration, "The lower bound, to which smaller values are clamped."),
      ScenarioKey("max", d.maximum, is::optional<is::duration>, "The upper bound, to which larger values are clamped."),
  };
}

static std::vector<std::string> names_of_shapes() {
  std::vector<std::string> names;
  for (const ScenarioKey& key : default_keys<Distribution>()) {
    if (key.name == "min") break;
    names.emplace_back(key.name);
  }
  return names;
}

namespace is {

static void read_distribution(ScenarioReader& r, Value v, Distribution& out, Rule) {
  if (v.is(JsonType::Array)) return shape<range>.read(r, v, out);
  if (!v.is(JsonType::Object)) return shape<constant>.read(r, v, out);
  static const std::vector<std::string> shapes = names_of_shapes();
  std::size_t given = 0;
  ScenarioReader::Members members = r.members(keys_of(out));
  for (std::size_t i = 0; i < shapes.size(); ++i)
    members[i].read = [&given, read = members[i].read](Value x) {
      ++given;
      read(x);
    };
  r.object(v, "a distribution", members);
  if (given != 1)
    r.problem(v, "found " + std::to_string(given) + " shapes in a distribution, which has exactly one of " +
                     enumerate(shapes, "or"));
  if (out.maximum && *out.maximum < out.minimum) r.problem(v, R"(found a "max" below the "min")");
}

static std::string write_distribution(const Distribution& d) {
  if (d.minimum != Duration{} || d.maximum) return write_object(d);
  if (const auto* value = std::get_if<Constant>(&d.shape)) return constant.write(*value);
  if (const auto* value = std::get_if<Uniform>(&d.shape)) return range.write(*value);
  return write_object(d);
}

constinit const ValueOf<Distribution> distribution(
    {.text = R"({"anyOf": [{"$ref": "#/definitions/duration"}, {"$ref": "#/definitions/range"},
         {"description": "One distribution, clamped to \"min\" and \"max\".", "type": "object", $keys,
          "oneOf": $each_required}],
         "examples": ["1ms", ["1ms", "5ms"], {"exponential": "2ms"}, {"normal": ["10ms", "2ms"], "min": "1ms"},
           {"lognormal": {"median": "5ms", "sigma": 0.5}}, {"pareto": {"scale": "1ms", "shape": 1.5}}]})",
     .keys = default_keys<Distribution>,
     .words = names_of_shapes,
     .definition = "distribution",
     .about = R"(A constant duration ("1ms"), a uniform range (["1ms", "5ms"]), or an object with one distribution )"
              R"(and optionally "min" and "max".)"},
    read_distribution, write_distribution);

}  // namespace is
}  // namespace faultline
