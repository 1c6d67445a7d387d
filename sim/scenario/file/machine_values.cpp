// machine_values.cpp: the value kinds for the times and strings of machines.
#include "sim/scenario/file/machine_values.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::is {
namespace {

constexpr std::string_view schema_of_nonempty_text = R"({"type": "string", "minLength": 1})";

bool is_host_name(std::string_view name) {
  constexpr std::size_t longest_name = 253;  // RFC 1035
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
  return name.size() <= longest_name && name.find_first_not_of(allowed) == std::string_view::npos &&
         ("." + std::string(name) + ".").find("..") == std::string::npos && name != "localhost";
}

/// Splits a string such as "server:0x401a2c".
std::optional<std::pair<std::string, std::uint64_t>> parse_preemption_point(const std::string& text) {
  constexpr std::string_view separator = ":0x";
  const std::size_t at = text.rfind(separator);
  if (at == 0 || at == std::string::npos) return std::nullopt;
  std::uint64_t address = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data() + at + separator.size(), end, address, 16);
  if (error != std::errc{} || rest != end) return std::nullopt;
  return std::pair{text.substr(0, at), address};
}

std::optional<std::uint32_t> parse_id_of_user(std::string_view text) {
  constexpr std::uint32_t largest_id = INT32_MAX;  // as in Docker
  std::uint32_t id = 0;
  const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), id);
  if (error != std::errc{} || rest != text.data() + text.size() || id > largest_id) return std::nullopt;
  return id;
}

std::optional<MachineUser> parse_machine_user(std::string_view text) {
  const std::size_t colon = text.find(':');
  const auto uid = parse_id_of_user(text.substr(0, colon));
  const auto gid = colon == std::string_view::npos ? uid : parse_id_of_user(text.substr(colon + 1));
  if (!uid || !gid) return std::nullopt;
  return MachineUser{*uid, *gid};
}

std::string write_code_addresses(const std::map<std::string, std::vector<std::uint64_t>>& points) {
  std::vector<std::string> all;
  for (const auto& [program, addresses] : points)
    for (const std::uint64_t address : addresses)
      all.push_back((std::ostringstream() << program << ":0x" << std::hex << address).str());
  return writing::array(all, json_text::quote);
}

template <const auto& words> std::vector<std::string> words_in() { return {std::begin(words), std::end(words)}; }

std::string write_text_or_list(const std::vector<std::string>& texts) {
  return texts.size() == 1 ? writing::string(texts.front()) : writing::array(texts, writing::string);
}

}  // namespace

// ---- times --------------------------------------------------------------------------------------

constinit const ValueOf<Duration> start_delay(
    {.base = &duration},
    [](ScenarioReader& r, Value v, Duration& out, Rule) {
      Time start{};
      r.moment_before_end(start)(v);
      out = start.time_since_epoch();
    },
    [](const Duration& value) { return writing::duration(value); });

constinit const ValueOf<Time> end_time(
    {.base = &length}, [](ScenarioReader& r, Value v, Time& out, Rule) { r.moment(out)(v); },
    [](const Time& value) { return writing::time(value); });

// ---- strings ------------------------------------------------------------------------------------

constinit const ValueOf<std::string> text_with_placeholders(
    {.base = &text}, [](ScenarioReader& r, Value v, std::string& out, Rule) { out = r.machine_text(v); },
    writing::string);

constinit const ValueOf<std::string> log_text(
    {schema_of_nonempty_text}, [](ScenarioReader& r, Value v, std::string& out, Rule) { r.line_of_log(v, out); },
    writing::string);

constinit const ValueOf<std::string> name(
    {schema_of_nonempty_text}, [](ScenarioReader& r, Value v, std::string& out, Rule) { r.text(out)(v); },
    writing::string);

constinit const ValueOf<std::string> term(
    {schema_of_nonempty_text},
    [](ScenarioReader& r, Value v, std::string& out, Rule rule) {
      if (v.is(JsonType::String) && !v.reads("")) out = v.string();
      else r.wrong(v, ", where " + std::string(rule.expected));
    },
    writing::string);

constinit const ValueOf<std::string> absolute_path(
    {R"~({"type": "string", "pattern": "^(/|\\{here\\})"})~"},
    [](ScenarioReader& r, Value v, std::string& out, Rule) {
      if (v.is(JsonType::String)) out = r.machine_text(v);
      if (!out.starts_with('/') && !out.starts_with("{here}"))
        r.wrong(v, R"(, where an absolute path on the machine is expected, such as "/app" or "{here}/app")");
    },
    writing::string);

constinit const ValueOf<MachineGroup::Restart> restart(
    {.text = R"({"enum": $words})", .words = words_in<words_of_restart>},
    [](ScenarioReader& r, Value v, MachineGroup::Restart& out, Rule) {
      const auto* const word = std::ranges::find(words_of_restart, v.is(JsonType::String) ? v.string() : "");
      if (word == std::end(words_of_restart)) r.wrong(v, R"(, where "no", "on-failure" or "always" is expected)");
      else out = static_cast<MachineGroup::Restart>(word - std::begin(words_of_restart));
    },
    [](const MachineGroup::Restart& value) {
      return json_text::quote(words_of_restart[static_cast<std::size_t>(value)]);
    });

constinit const ValueOf<MachineWorkload::Kind> workload(
    {.text = R"({"enum": $words})", .words = words_in<words_of_machine_workloads>},
    [](ScenarioReader& r, Value v, MachineWorkload::Kind& out, Rule) {
      const Texts words = words_in<words_of_machine_workloads>();
      const std::string found = v.is(JsonType::String) ? v.string() : "";
      const auto word = std::ranges::find(words, found);
      if (word != words.end()) out = static_cast<MachineWorkload::Kind>(word - words.begin());
      else
        r.wrong(
            v, ", where a workload is expected" + did_you_mean(found, words) + " (there are " + enumerate(words) + ")");
    },
    [](const MachineWorkload::Kind& value) {
      return json_text::quote(words_of_machine_workloads[static_cast<std::size_t>(value)]);
    });

constinit const ValueOf<std::optional<MachineUser>> user(
    {R"({"type": ["string", "integer"], "pattern": "^[0-9]+(:[0-9]+)?$", "minimum": 0, "maximum": 2147483647})"},
    [](ScenarioReader& r, Value v, std::optional<MachineUser>& out, Rule) {
      out = parse_machine_user(v.is(JsonType::String) ? v.string() : std::string(v.text()));
      if (!out) r.wrong(v, R"(, where a numeric "UID:GID" or "UID" is expected, such as "999:999", or "0" for root)");
    },
    [](const std::optional<MachineUser>& value) {
      return writing::string(std::to_string(value.value().uid) + ":" + std::to_string(value.value().gid));
    });

// ---- lists of strings ---------------------------------------------------------------------------

constinit const ValueOf<Texts> log_texts(
    {R"({"type": ["string", "array"], "minLength": 1, "items": {"description": "A substring of a line.",
        "type": "string", "minLength": 1}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) {
      r.distinct_texts(v, out, "a substring of a log line", [&](Value item) { r.line_of_log(item, out.back()); });
    },
    write_text_or_list);

constinit const ValueOf<Texts> group_names(
    {R"({"type": ["string", "array"], "minLength": 1, "items": {"description": "A group.", "type": "string",
        "minLength": 1}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) { r.distinct_texts(v, out, "the name of a group"); },
    write_text_or_list);

constinit const ValueOf<Texts> alternative_names(
    {R"({"type": ["string", "array"], "items": {"description": "The name of an alternative.", "type": "string"}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) { r.distinct_texts(v, out, "the name of an alternative"); },
    write_text_or_list);

constinit const ValueOf<Texts> syscall_names(
    {R"({"type": ["string", "array"], "items": {"description": "The Linux name of a syscall.", "type": "string"}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) { r.distinct_texts(v, out, "the name of a syscall"); },
    write_text_or_list);

constinit const ValueOf<Texts> host_names(
    {R"({"anyOf": [{"description": "A host name.", "type": "string", "minLength": 1},
        {"description": "A list of host names.", "type": "array", "items": {"description": "A host name.",
        "type": "string", "minLength": 1}, "uniqueItems": true}]})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) {
      r.distinct_texts(v, out, "a host name", [&](Value item) {
        if (!is_host_name(item.string())) r.wrong(item, R"(, where a host name is expected, such as "db.internal")");
      });
    },
    write_text_or_list);

constinit const ValueOf<Texts> absolute_paths(
    {R"({"type": ["string", "array"], "pattern": "^/.", "items": {"description": "An absolute path.",
        "type": "string", "pattern": "^/."}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) {
      r.distinct_texts(v, out, "an absolute path", [&](Value item) {
        if (!out.back().starts_with('/') || out.back().size() == 1)
          r.wrong(item, R"(, where an absolute path on the machine is expected, such as "/cache")");
      });
    },
    write_text_or_list);

constinit const ValueOf<Texts> disk_faults(
    {.text = R"({"anyOf": [{"description": "One fault.", "enum": $words}, {"description": "Several faults.",
        "type": "array", "items": {"description": "One fault.", "enum": $words}}]})",
     .words = words_in<words_of_tolerated_faults>},
    [](ScenarioReader& r, Value v, Texts& out, Rule) {
      const Texts words = words_in<words_of_tolerated_faults>();
      r.distinct_texts(v, out, R"(a disk fault, such as "rot",)", [&](Value item) {
        if (std::ranges::contains(words, item.string())) return;
        r.wrong(item, ", where a disk fault is expected" + did_you_mean(item.string(), words) + " (there are " +
                          enumerate(words) + "; other faults excuse nothing anyway)");
      });
    },
    write_text_or_list);

constinit const ValueOf<Texts> servers(
    {R"({"type": ["string", "array"], "pattern": "^[^:]+:[0-9]+$",
        "items": {"description": "A group or machine with a TCP port.", "type": "string",
        "pattern": "^[^:]+:[0-9]+$"}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) {
      r.distinct_texts(v, out, R"(a group or a machine with a port, such as "db:6379",)", [&](Value item) {
        if (!split_name_and_port(item.string()))
          r.wrong(item, R"(, where a group or a machine with a port from 1 to 65535 is expected, such as "db:6379")");
      });
    },
    write_text_or_list);

constinit const ValueOf<Texts> ports(
    {R"({"type": ["string", "array"], "pattern": "^[0-9]+:[0-9]+$",
        "items": {"description": "A port on localhost, and the port of the group.", "type": "string",
        "pattern": "^[0-9]+:[0-9]+$"}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) {
      r.distinct_texts(v, out, R"(a pair of ports, such as "8080:80",)", [&](Value item) {
        if (!split_ports(item.string()))
          r.wrong(item, R"(, where two ports from 1 to 65535 are expected, such as "8080:80")");
      });
    },
    write_text_or_list);

constinit const ValueOf<Texts> test_names(
    {R"({"type": ["string", "array"], "items": {"description": "The name of a test.", "type": "string"}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) { r.distinct_texts(v, out, "the name of a test"); },
    write_text_or_list);

constinit const ValueOf<Addresses> code_addresses(
    {R"({"type": ["string", "array"], "pattern": "^.+:0x[0-9a-fA-F]+$",
        "items": {"description": "A program's file name and an address.", "type": "string",
        "pattern": "^.+:0x[0-9a-fA-F]+$"}})"},
    [](ScenarioReader& r, Value v, Addresses& out, Rule) {
      r.one_or_list(v, [&](Value item) {
        const auto point = parse_preemption_point(item.is(JsonType::String) ? item.string() : "");
        if (!point)
          return r.wrong(item, R"(, where a program and a code address are expected, such as "server:0x401a2c")");
        std::vector<std::uint64_t>& addresses = out[point->first];
        addresses.push_back(point->second);
        if (addresses.size() > most_preemption_points)
          r.wrong(item, ", but a program can have at most 4 preemption points");
      });
    },
    write_code_addresses);

}  // namespace faultline::is
