// values.cpp: the value kinds for numbers, times and strings.
#include "sim/scenario/file/values.hpp"

namespace faultline::is {

constexpr std::string_view schema_of_integer = R"({"type": "integer", "minimum": $least, "maximum": $most})";

template <class Int> static void read_integer(ScenarioReader& r, Value v, Int& out, Rule rule) {
  r.whole(out, rule.least, rule.most)(v);
}
template <class Int> static std::string write_integer(const Int& value) { return writing::whole(value); }

constinit const ValueOf<bool> flag(
    {R"({"type": "boolean"})"}, [](ScenarioReader& r, Value v, bool& out, Rule) { r.flag(out)(v); },
    [](const bool& value) { return writing::flag(value); });

constinit const ValueOf<std::uint32_t> integer({schema_of_integer}, read_integer, write_integer);
constinit const ValueOf<std::uint64_t> long_integer({schema_of_integer}, read_integer, write_integer);
constinit const ValueOf<std::uint64_t> any_count({R"({"type": "integer", "minimum": $least})"}, read_integer,
                                                 write_integer);

constinit const ValueOf<Probability> probability(
    {.text = R"({"type": ["number", "string"], "minimum": 0, "maximum": 1,
         "pattern": "^0*(100(\\.0+)?|[0-9]{1,2}(\\.[0-9]+)?)%$", "examples": ["5%", 0.05]})",
     .definition = "probability",
     .about = R"(A number from 0 to 1 or a percentage, such as 0.05 or "5%".)"},
    [](ScenarioReader& r, Value v, Probability& out, Rule) { r.probability(out)(v); },
    [](const Probability& value) { return format_probability(value); });

constinit const ValueOf<Duration> duration(
    {.text = R"({"type": ["string", "integer"], "pattern": "^$duration$", "minimum": 0, "maximum": 0,
         "examples": ["150ms", "1.5s", "20us", "2min"]})",
     .definition = "duration",
     .about = R"(A span of simulated time: a number and a unit without a space, such as "150ms", "1.5s" or "20us". )"
              "Units: ns, us, ms, s, min and h. 0 needs no unit."},
    [](ScenarioReader& r, Value v, Duration& out, Rule) { r.duration(out)(v); },
    [](const Duration& value) { return writing::duration(value); });

constinit const ValueOf<Duration> length(
    {.text = R"({"type": "string", "pattern": "^$duration$", "not": {"pattern": "^[^1-9]*$"},
         "examples": ["3s", "500ms"]})",
     .definition = "length",
     .about = R"(A positive duration, such as "3s".)"},
    [](ScenarioReader& r, Value v, Duration& out, Rule) { r.positive(out)(v); },
    [](const Duration& value) { return writing::duration(value); });

constinit const ValueOf<Duration> offset(
    {.text = R"({"type": ["string", "integer"], "pattern": "^-?$duration$", "minimum": 0, "maximum": 0,
         "examples": ["10ms", "-10ms"]})",
     .definition = "offset",
     .about = R"(A duration that may be negative, such as "-10ms".)"},
    [](ScenarioReader& r, Value v, Duration& out, Rule) { r.offset(out)(v); },
    [](const Duration& value) { return writing::duration(value); });

constinit const ValueOf<Time> time(
    {.base = &duration}, [](ScenarioReader& r, Value v, Time& out, Rule) { r.moment(out)(v); },
    [](const Time& value) { return writing::time(value); });

constinit const ValueOf<Time> time_in_run(
    {.base = &duration}, [](ScenarioReader& r, Value v, Time& out, Rule) { r.moment_before_end(out)(v); },
    [](const Time& value) { return writing::time(value); });

constinit const ValueOf<std::int64_t> drift(
    {.text = R"({"type": ["string", "integer"], "pattern": "^-?[0-9]+(\\.[0-9]+)?(%|ppm|ppb)$", "minimum": 0,
         "maximum": 0, "examples": ["100ppm", "-20ppb"]})",
     .definition = "drift",
     .about = R"(The rate at which a clock gains time, from -50% to 100%, such as "100ppm", "-20ppb" or "1%".)"},
    [](ScenarioReader& r, Value v, std::int64_t& out, Rule) { r.drift(out)(v); },
    [](const std::int64_t& ppb) { return ppb == 0 ? "0" : json_text::quote(format_drift(ppb)); });

constinit const ValueOf<std::uint64_t> size(
    {.text = R"({"type": ["string", "integer"], "pattern": "^[0-9]+(\\.[0-9]+)?(B|kB|MB|GB|KiB|MiB|GiB)$",
         "minimum": 0, "maximum": 0, "examples": ["64B", "64KiB", "1MB"]})",
     .definition = "size",
     .about = R"(A number of bytes with its unit, such as "64KiB". kB, MB and GB are powers of 1000; KiB, MiB and )"
              "GiB of 1024. 0 needs no unit."},
    [](ScenarioReader& r, Value v, std::uint64_t& out, Rule) {
      r.quantity(out, parse_size, R"(a size such as "64KiB",)")(v);
    },
    [](const std::uint64_t& bytes) {
      return bytes == 0 ? "0" : json_text::quote(format_size(static_cast<std::int64_t>(bytes)));
    });

constinit const ValueOf<std::string> text(
    {R"({"type": "string"})"}, [](ScenarioReader& r, Value v, std::string& out, Rule) { r.text(out)(v); },
    writing::string);

constinit const ValueOf<std::string> any_json(
    {.text = "{}", .definition = "json", .about = "Any JSON value. Durations are strings with a unit."},
    [](ScenarioReader&, Value v, std::string& out, Rule) { out = json_text::compact(v); }, writing::as_it_is);

}  // namespace faultline::is
