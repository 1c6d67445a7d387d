// read_machine_containers.cpp: reads the keys that a container needs: "directory", "user" and "health".
#include <charconv>

#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/reader.hpp"

namespace faultline {
namespace {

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

}  // namespace

ScenarioReader::Members ScenarioReader::keys_of_containers(MachineGroup& out) {
  const Read directory = [this, &out](Value v) {
    if (v.is(json_text::JsonType::String)) out.directory = machine_text(v);
    if (!out.directory.starts_with('/') && !out.directory.starts_with("{here}"))
      wrong(v, R"(, where an absolute path on the machine is expected, such as "/app" or "{here}/app")");
  };
  const Read user = [this, &out](Value v) {
    out.user = parse_machine_user(v.is(json_text::JsonType::String) ? v.string() : std::string(v.text()));
    if (!out.user) wrong(v, R"(, where a numeric "UID:GID" or "UID" is expected, such as "999:999", or "0" for root)");
  };
  const Read health = [this, &out](Value v) {
    HealthCheck& check = out.health.emplace();
    const Read probe = [&](Value x) { check.command = machine_command(x); };
    object(v, "a health check",
           {{key_of_program, probe, required}, {"every", positive(check.every)}, {"timeout", positive(check.timeout)}});
  };
  return {{"directory", directory}, {"user", user}, {"health", health}};
}

}  // namespace faultline
