// The targets for real programs: the keys "machines" and "host" of a scenario, commands, and placeholders.
#include "sim/scenario/machines/machines.hpp"

#include <stdexcept>

#include "sim/scenario/file/write.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

// ---- scenarios with machines --------------------------------------------------------------------

/// Sets the keys of a group but for "count", and returns them in one of the forms that people write.
std::string draw_keys_of_group(Draws& draws, MachineGroup& group) {
  const std::string number = random_digits(draws, 6);
  group.here = "/srv/" + number;
  group.commands = {{"./server", number, "{each n: {name}:7000}"}};
  std::string text = R"("here": ")" + group.here + "\",\n";
  text += draws.below(2) == 0 ? R"("command": "./server )" + number + R"( '{each n: {name}:7000}'")"
                              : R"("commands": [["./server", )" + number + R"(, "{each n: {name}:7000}"]])";
  if (draws.below(2) == 0) {
    group.setup = {{"mkdir", "a b"}};
    text += ",\n\"setup\": " + one_of(draws, {R"("mkdir 'a b'")", R"([["mkdir", "a b"]])"});
  }
  if (draws.below(2) == 0) {
    group.environment = {{"MODE", "{env MODE: safe}"}};
    text += ",\n\"environment\": " + one_of(draws, {R"(["MODE={env MODE: safe}"])", R"({"MODE": "{env MODE: safe}"})"});
  }
  if (draws.below(2) == 0) {
    group.files = {{"/data/a", {.from = "conf/a"}}, {"/etc/b", {.text = "bind {address}\n"}}};
    text += ",\n" + std::string(R"("files": {"a": "conf/a", "/etc/b": {"text": )") +
            one_of(draws, {R"(["bind {address}"])", R"("bind {address}\n")"}) + "}}";
  }
  if (draws.below(2) == 0) {
    group.start = std::chrono::seconds(2);
    group.restart = MachineGroup::Restart::OnFailure;
    group.leader = "{name} leads";
    group.follower = "follows";
    group.cpus = 4;
    text += R"(, "start": "2s", "restart": "on-failure", "leader": "{name} leads", "follower": "follows", "cpus": 4)";
  }
  return text;
}

/// The same for the keys that say when a server is ready, how it changes, and what it must not do.
std::string draw_rules_of_group(Draws& draws, MachineGroup& group) {
  std::string text;
  if (draws.below(2) == 0) {
    group.ready = "{name} is up";
    group.forbidden = {"panic:"};
    group.tolerated = {"rot"};
    text += R"(, "ready": "{name} is up", "forbid": )" + one_of(draws, {R"("panic:")", R"(["panic:"])"});
    text += R"(, "tolerates": )" + one_of(draws, {R"("rot")", R"(["rot"])"});
  }
  if (draws.below(2) == 0) {
    group.final_commands = {{"./audit", "all"}};
    group.upgrades = {{Time{std::chrono::seconds(5)}, std::chrono::seconds(1), {{"./new", "1"}}}};
    text += ",\n\"finally\": " + one_of(draws, {R"("./audit all")", R"([["./audit", "all"]])"});
    text += ",\n\"upgrade\": " + one_of(draws, {R"({"at": "5s", "every": "1s", "command": "./new 1"})",
                                                R"([{"at": "5s", "every": "1s", "commands": [["./new", 1]]}])"});
  }
  if (draws.below(2) == 0) {
    group.stalls = {static_cast<std::uint32_t>(1 + draws.below(999)), std::chrono::milliseconds(100),
                    Time{std::chrono::seconds(2)}, Time{std::chrono::seconds(9)}};
    text += ",\n\"stalls\": {\"one_in\": " + std::to_string(group.stalls.one_in) +
            R"(, "for": "100ms", "from": "2s", "to": "9s"})";
  }
  return text;
}

std::string draw_history_of_group(Draws& draws, MachineGroup& group) {
  if (draws.below(2) == 0) return "";
  group.after = {"n"};
  group.history = {.model = "cas-register", .recovers_within = std::chrono::seconds(5)};
  const std::string text = R"(, "recovers_within": "5s", "after": )" + one_of(draws, {R"("n")", R"(["n"])"});
  if (draws.below(2) == 0)
    return text + R"(, "history": )" + one_of(draws, {R"("cas-register")", R"({"model": "cas-register"})"});
  group.history.initial = "0";
  return text + R"(, "history": {"model": "cas-register", "initial": 0})";
}

/// All keys of a group of two clients without a program.
std::string draw_workload_of_group(Draws& draws, MachineGroup& group) {
  MachineWorkload& workload = group.workload.emplace();
  group.here = "/srv";
  workload.to = {"n:7000"};
  std::string text = R"("count": 2, "here": "/srv", "workload": "register", "to": )";
  text += one_of(draws, {R"("n:7000")", R"(["n:7000"])"});
  if (draws.below(2) == 0) {
    workload.resp = one_of(draws, {"true", R"({"write":"SET {key} {value}","confirm":"WAIT 1 500"})"});
    text += ",\n\"resp\": " + workload.resp;
  } else {
    workload.http = R"({"read":{"get":"/{url key}","result":"/value"},"write":{"put":"/{key}","body":["{value}"]}})";
    text += ",\n\"http\": " + workload.http;
  }
  if (draws.below(2) == 0) {
    workload.mix = {{"read", 1}, {"write", 1}};
    workload.keys = 5;
    workload.think = std::chrono::milliseconds(7);
    workload.timeout = std::chrono::seconds(2);
    text += R"(, "keys": 5, "think": "7ms", "timeout": "2s", "mix": )" +
            one_of(draws, {R"(["write", "read"])", R"({"read": 1, "write": 1})"});
  }
  if (draws.below(2) == 0) {
    workload.most_requests = draws.below(100);
    text += ",\n\"requests\": " + std::to_string(*workload.most_requests);
  } else if (draws.below(2) == 0) {
    workload.requests = {{Time{std::chrono::seconds(1)}, 1, "write", "k0", "3", "n0"}, {{}, 0, "read", "k1"}};
    text += R"(, "requests": [{"at": "1s", "client": 1, "f": "write", "key": "k0", "value": 3, "node": "n0"},
                              {"at": 0, "f": "read", "key": "k1"}])";
  }
  return text + draw_history_of_group(draws, group);
}

Sample sample_machines(Draws& draws) {
  Scenario s;
  s.until = Time{std::chrono::seconds(20)};
  s.machines.push_back({.name = "n", .count = static_cast<std::uint32_t>(1 + draws.below(5)), .is_numbered = true});
  const std::string count = std::to_string(s.machines.front().count);
  std::string keys = draw_keys_of_group(draws, s.machines.front());
  keys += draw_rules_of_group(draws, s.machines.front());
  std::string text = "{\"until\": \"20s\",\n";
  if (draws.below(4) == 0) {
    text += R"("processes": )" + count + R"(, "protocol": {)" + keys + "}";
  } else {
    s.machines.push_back({.name = "check", .is_client = true});
    text += R"("machines": {"check": {"client": true, )" + draw_keys_of_group(draws, s.machines.back());
    text += draw_history_of_group(draws, s.machines.back()) + "},\n";
    if (draws.below(2) == 0) {
      s.machines.push_back({.name = "load", .count = 2, .is_numbered = true, .is_client = true});
      text += R"("load": {)" + draw_workload_of_group(draws, s.machines.back()) + "},\n";
    }
    text += R"("n": {"count": )" + count + ", " + keys + "}}";
  }
  if (draws.below(2) == 0) {
    s.host = {random_line(draws, 12) + "P", {"avx2"}, {{"/bin/a", "12"}}, {{"MODE", "unset"}}, "/bin"};
    text += ",\n\"host\": {\"processor\": " + json_text::quote(s.host.processor) +
            R"(, "features": ["avx2"], "files": {"/bin/a": "12"}, "variables": {"MODE": "unset"}, "path": "/bin"})";
  }
  const std::vector<PlacedMachine> all = placed_machines(s);
  s.processes.count = static_cast<std::uint32_t>(all.size());
  s.protocol = protocol_of_machines(all);
  return {text + "}\n", to_json(s)};
}

// ---- commands -----------------------------------------------------------------------------------

std::string word_with_length(const std::string& word) { return std::to_string(word.size()) + ":" + word; }

Meaning read_command_of_machine(std::string_view text) {
  const auto split = split_command(text);
  if (const auto* why = std::get_if<std::string>(&split)) {
    expect(!why->empty(), "a refused command has no message");
    return {};
  }
  std::string words;
  for (const std::string& word : std::get<MachineCommand>(split)) words += word_with_length(word);
  return words;
}

Sample sample_command_of_machine(Draws& draws) {
  const Sample words[] = {{"./server", "./server"},
                          {"'a \"b'", "a \"b"},
                          {R"("c \" d")", "c \" d"},
                          {"e\\ f", "e f"},
                          {"''", ""},
                          {"'|'", "|"},
                          {"-p={each n: {name} x}", "-p={each n: {name} x}"}};
  Sample sample;
  for (auto left = 1 + draws.below(8); left > 0; --left) {
    const Sample& word = words[draws.below(std::size(words))];
    sample.bytes += word.bytes + one_of(draws, {" ", "  ", "\t", "\n"});
    sample.meaning += word_with_length(word.meaning);
  }
  return sample;
}

// ---- placeholders -------------------------------------------------------------------------------

/// Fills the text for db1. The group has two machines, because a check looks only at the first and the last one.
Meaning read_placeholders(std::string_view text) {
  Scenario s;
  s.machines = {{.name = "db", .count = 2, .is_numbered = true, .here = "/srv"}, {.name = "check"}};
  const std::vector<PlacedMachine> all = placed_machines(s);
  Meaning filled;
  std::optional<std::string> refusal;
  try {
    filled = fill_placeholders(text, all[1], all);
  } catch (const std::runtime_error& e) {
    refusal = e.what();
    const bool names_variable = refusal->starts_with("the variable") && text.contains("{env ");
    expect(refusal->starts_with("found {") || names_variable, "a refusal does not show its placeholder");
  }
  if (variables_in_placeholders(text, all[1], all).empty())
    expect(why_wrong_placeholders(text, all[1], all) == refusal, "the check of a text differs from its use");
  if (text.find('{') == std::string_view::npos) expect(filled == text, "a text without placeholders changes");
  return filled;
}

Sample sample_placeholders(Draws& draws) {
  const Sample parts[] = {{"{name}", "db1"},
                          {"{address}", "10.0.0.2"},
                          {"{index}", "1"},
                          {"{here}", "/srv"},
                          {"{address of check}", "10.0.0.3"},
                          {"{each db: {name}={address of db{index}}}", "db0=10.0.0.1,db1=10.0.0.2"},
                          {"{env FAULTLINE_TEST_UNSET: {index}}", "1"},
                          {"{{name}}", "{name}"},
                          {"${name}", "${name}"},
                          {"{print $1}", "{print $1}"}};
  Sample sample;
  for (auto left = 1 + draws.below(6); left > 0; --left) {
    const Sample& part = parts[draws.below(std::size(parts))];
    const std::string between = one_of(draws, {"", " ", ":7000,", "/"});
    sample.bytes += part.bytes + between;
    sample.meaning += part.meaning + between;
  }
  return sample;
}

}  // namespace

Target machines_target() { return {"machines", scenario_target().read, sample_machines}; }
Target command_target() { return {"command", read_command_of_machine, sample_command_of_machine}; }
Target placeholders_target() { return {"placeholders", read_placeholders, sample_placeholders}; }

}  // namespace faultline::fuzz
