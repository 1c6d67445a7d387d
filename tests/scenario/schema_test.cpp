// The schema that editors use and the reader that runs use say the same.
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "random_scenario.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/json_text.hpp"
#include "tests/scenario/machine_keys.hpp"
#include "tests/scenario/validator.hpp"

using namespace faultline;

namespace {

const std::filesystem::path scenarios = "scenarios";

std::string contents(const std::filesystem::path& path) {
  std::ifstream file(path);
  REQUIRE(file);
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

const nlohmann::json& schema_document() {
  static const nlohmann::json document = nlohmann::json::parse(contents(scenarios / "scenario.schema.json"));
  return document;
}

/// What the schema of scenarios says against each text, empty if nothing.
std::vector<std::string> schema_complaints(const std::vector<std::string>& texts) {
  std::vector<std::pair<nlohmann::json, nlohmann::json>> pairs;
  for (const std::string& text : texts)
    pairs.emplace_back(pairs.empty() ? schema_document() : nlohmann::json(), nlohmann::json::parse(text));
  return testing::ask_validator(pairs);
}

std::string reader_complaints(const std::string& text) {
  std::string out;
  const auto result = read_scenario(text, "file");
  if (const auto* problems = std::get_if<std::vector<Problem>>(&result))
    for (const Problem& p : *problems) out += to_string(p) + "\n";
  return out;
}

std::vector<std::filesystem::path> files() {
  std::vector<std::filesystem::path> out;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(scenarios))
    if (entry.path().extension() == ".json" && entry.path().filename() != "scenario.schema.json" &&
        entry.path().filename() != "digests.json")
      out.push_back(entry.path());
  return out;
}

/// Calls `visit(pointer, schema)` for every schema inside a schema that stands for a value.
template <class Visit> void each_value_schema(const nlohmann::json& s, const std::string& pointer, const Visit& visit) {
  if (!s.is_object()) return;
  visit(pointer, s);
  for (const char* map : {"properties", "definitions"})
    if (s.contains(map))
      for (const auto& [name, inner] : s[map].items())
        each_value_schema(inner, pointer + "/" + map + "/" + name, visit);
  for (const char* one : {"items", "additionalProperties"})
    if (s.contains(one)) each_value_schema(s[one], pointer + "/" + one, visit);
  for (const char* list : {"anyOf", "oneOf"})
    if (s.contains(list))
      for (const auto& inner : s[list])
        if (!inner.contains("required") || inner.size() > 1) each_value_schema(inner, pointer + "/" + list, visit);
}

}  // namespace

TEST_CASE("Every scenario in scenarios/ passes the schema and the reader, and writing it is stable", "[slow]") {
  const auto paths = files();
  REQUIRE(paths.size() >= 3);
  std::vector<std::string> texts;
  for (const auto& path : paths) texts.push_back(contents(path));
  const auto refused = schema_complaints(texts);
  for (std::size_t i = 0; i < paths.size(); ++i) {
    const auto& path = paths[i];
    const std::string& text = texts[i];
    INFO(path);
    CHECK(refused[i] == "");
    REQUIRE(reader_complaints(text) == "");
    const auto scenario = std::get<Scenario>(read_scenario(text, path.string()));
    const std::string written = to_json(scenario);
    const auto again = read_scenario(written, "written");
    REQUIRE(std::get<Scenario>(again) == scenario);
    CHECK(to_json(std::get<Scenario>(again)) == written);
  }
}

TEST_CASE("Whatever can be written passes the schema", "[slow]") {
  std::vector<std::string> texts;
  for (std::uint64_t seed = 0; seed < 300; ++seed) texts.push_back(to_json(test::random_scenario(seed)));
  const auto refused = schema_complaints(texts);
  for (std::size_t i = 0; i < texts.size(); ++i) {
    INFO(texts[i]);
    REQUIRE(refused[i] == "");
  }
}

TEST_CASE("Each form of a scenario with machines passes the schema and the reader") {
  std::vector<std::string> texts{
      R"({"processes": 3, "protocol": {"command": ["a", 1], "leader": "b"}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "environment": ["A=b"]}}, "extends": "base.json"})",
      R"({"machines": {"a": {"count": 2, "commands": ["x y", ["z"]], "setup": "w", "environment": {"A": 1},
          "files": {"b": "c", "d": {"text": ["e", "f"]}}, "start": "1ms", "restart": "always", "cpus": 1},
          "b": {"command": "x", "client": true}}, "processes": {"groups": {"rack": ["a0", "b"]}}, "until": "1s",
          "faults": [{"at": 0, "fault": "kill", "target": "a1"}], "host": {"features": ["avx2"]}})"};
  CHECK(reader_complaints(texts[0]) == "");
  REQUIRE(reader_complaints(texts[2]) == "");
  texts.push_back(to_json(std::get<Scenario>(read_scenario(texts[2], "file"))));
  texts.emplace_back(testing::scenario_with_all_keys_of_machines);
  texts.push_back(to_json(std::get<Scenario>(read_scenario(texts.back(), "file"))));
  texts.emplace_back(R"({"machines": {"a": {"http": {"cas": null}, "upgrade": {"at": "1s"}}}, "extends": "b.json"})");
  CHECK(schema_complaints(texts) == std::vector<std::string>(texts.size()));
}

TEST_CASE("The schema explains everything") {
  std::size_t seen = 0;
  each_value_schema(schema_document(), "", [&](const std::string& pointer, const nlohmann::json& s) {
    ++seen;
    INFO(pointer << " " << s.dump());
    CHECK((s.contains("description") || s.contains("$ref")));
    if (s.contains("description")) CHECK(s["description"].get<std::string>().size() > 5);
    if (s.contains("$ref")) {
      const std::string name = s["$ref"].get<std::string>().substr(std::string("#/definitions/").size());
      CHECK(schema_document()["definitions"].contains(name));
    }
  });
  CHECK(seen > 200);
}

TEST_CASE("Every example in the schema is one") {
  // One schema has a key for each place with examples, because the validator needs long to compile the definitions.
  nlohmann::json all{{"definitions", schema_document()["definitions"]}};
  std::vector<std::pair<nlohmann::json, nlohmann::json>> pairs;
  each_value_schema(schema_document(), "", [&](const std::string&, const nlohmann::json& s) {
    if (!s.contains("examples")) return;
    const std::string key = std::to_string(pairs.size());
    all["properties"][key] = s;
    for (const nlohmann::json& example : s["examples"]) pairs.emplace_back(nullptr, nlohmann::json{{key, example}});
  });
  REQUIRE(pairs.size() > 10);
  pairs.front().first = all;
  const auto refused = testing::ask_validator(pairs);
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    INFO(pairs[i].second.dump());
    CHECK(refused[i] == "");
  }
}

TEST_CASE("The schema and the reader know the same keys and kinds of fault") {
  std::set<std::string> kinds;
  const nlohmann::json& fault = schema_document()["properties"]["faults"]["items"];
  for (const nlohmann::json& kind : fault["properties"]["fault"]["enum"]) kinds.insert(kind);
  std::set<std::string> described;
  for (const nlohmann::json& one : fault["oneOf"]) described.insert(one["properties"]["fault"]["const"]);
  CHECK(kinds == described);
  CHECK(kinds.size() == std::variant_size_v<decltype(Fault::what)::Variant> + 1);  // "kill" is a CrashFault
  const auto keys_said_for = [](const std::string& member) {
    const std::string said = reader_complaints(R"({"processes": 5, "protocol": "P", "until": "9s", )" + member + "}");
    const auto begin = said.find(" (keys: ") + 8;
    std::set<std::string> keys;
    std::stringstream words(said.substr(begin, said.find(")\n", begin) - begin));
    for (std::string word; words >> word;)
      if (word != "and") keys.insert(word.substr(0, word.find(',')));
    return keys;
  };
  const auto keys_of = [](const nlohmann::json& s) {
    std::set<std::string> keys;
    for (const auto& [key, inner] : s["properties"].items()) keys.insert(key);
    return keys;
  };
  CHECK(keys_said_for(R"("?": 0)") == keys_of(schema_document()));
  CHECK(keys_said_for(R"("network": {"?": 0})") == keys_of(schema_document()["properties"]["network"]));
  CHECK(keys_said_for(R"("storage": {"?": 0})") == keys_of(schema_document()["properties"]["storage"]));
  CHECK(keys_said_for(R"("workload": [{"?": 0}])") == keys_of(schema_document()["properties"]["workload"]["items"]));
  CHECK(keys_said_for(R"("host": {"?": 0})") == keys_of(schema_document()["properties"]["host"]));
  CHECK(keys_said_for(R"("machines": {"a": {"?": 0}})") ==
        keys_of(schema_document()["properties"]["machines"]["additionalProperties"]));
  for (const nlohmann::json& one : fault["oneOf"]) {
    const std::string kind = one["properties"]["fault"]["const"];
    INFO(kind);
    CHECK(keys_said_for("\"faults\": [{\"fault\": \"" + kind + "\", \"?\": 0}]") == keys_of(one));
  }
}

TEST_CASE("What is wrong in form is refused by the schema as by the reader") {
  const auto with = [](const std::string& member) {
    return R"({"processes": 5, "protocol": "P", "until": "9s", )" + member + "}";
  };
  const std::string network = R"("network": {"latency": )";
  const std::string fault = R"("faults": [{"at": 0, "fault": )";
  const std::string bad[] = {
      "[]",
      "{}",
      R"({"processes": 5, "protocol": "P"})",
      R"({"processes": 0, "protocol": "P", "until": "1s"})",
      R"({"processes": 5, "protocol": "", "until": "1s"})",
      R"({"processes": 5, "protocol": "P", "until": 5})",
      R"({"processes": {"groups": {}}, "protocol": "P", "until": "1s"})",
      R"({"processes": 5, "protocol": "P", "until": "0.0s"})",
      R"({"processes": 5, "protocol": "P", "until": "30s1m"})",
      R"({"processes": 5, "protocol": "P", "until": ""})",
      R"({"processes": 5, "protocol": "P", "until": null})",
      R"({"processes": null, "protocol": "P", "until": "1s"})",
      R"({"machines": {}, "until": "1s"})",
      R"({"machines": {"a": {}}, "until": "1s"})",
      R"({"machines": {"1": {"command": "x"}}, "until": "1s"})",
      R"({"machines": {"a": {"command": []}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "commands": ["y"]}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "restart": "never"}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "environment": ["A"]}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "files": {"b": {}}}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "think": "1s"}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "tolerates": ["crash"]}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "upgrade": {"at": 0}}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x"}, "b": {"workload": "set", "to": "a:1"}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x"}, "b": {"workload": "set", "to": "a", "resp": true}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x", "workload": "set", "to": "a:1", "resp": true}}, "until": "1s"})",
      R"({"machines": {"a": {"command": "x"}, "b": {"workload": "set", "to": "a:1", "resp": true, "user": 0}},
          "until": "1s"})",
      R"({"machines": {"a": {"command": "x"}}, "processes": 1, "until": "1s"})",
      R"({"machines": {"a": {"command": "x"}}, "workload": [], "until": "1s"})",
      with(R"("machines": {"a": {"command": "x"}})"),
      with(R"("faults": null)"),
      with(R"("network": null)"),
      with(R"("network": {"loss": null})"),
      with(R"("sed": 1)"),
      with(R"("version": 0)"),
      with(R"("version": 2)"),
      with(R"("version": "1")"),
      with(R"("seed": -1)"),
      with(R"("seed": 1.5)"),
      with(R"("name": 1)"),
      with(R"("about": [1])"),
      with(network + "150}"),
      with(network + "\"150\"}"),
      with(network + "\"150 ms\"}"),
      with(network + "\"-1ms\"}"),
      with(network + "[\"1ms\"]}"),
      with(network + "[\"1ms\", \"2ms\", \"3ms\"]}"),
      with(network + "{}}"),
      with(network + R"({"exponential": "1ms", "constant": "1ms"}})"),
      with(network + R"({"exponental": "1ms"}})"),
      with(network + R"({"exponential": 0}})"),
      with(network + R"({"lognormal": {"median": "1ms"}}})"),
      with(network + R"({"pareto": {"scale": "1ms", "shape": 0}}})"),
      with(network + R"({"table": [["0%", "1ms"]]}})"),
      with(R"("network": {"loss": 1.5})"),
      with(R"("network": {"loss": "101%"})"),
      with(R"("network": {"loss": "5"})"),
      with(R"("network": {"loss": {"good": "1s"}})"),
      with(R"("network": {"bandwidth": {"rate": "10Mbps", "queue": "1kB"}})"),
      with(R"("network": {"bandwidth": {"rate": "10Mbit/s", "queue": "1KB"}})"),
      with(R"("network": {"bandwidth": {"rate": "1B/s"}})"),
      with(R"("network": {"regions": {"0": 1}})"),
      with(R"("network": {"links": [{"from": 1}]})"),
      with(R"("network": {"between": [{"loss": 1}]})"),
      with(R"("network": {"fifo": 1})"),
      with(R"("clocks": [{"offset": "1ms"}])"),
      with(R"("clocks": [{"processes": 1, "drift": "1ppt"}])"),
      with(R"("clocks": {"processes": 1})"),
      with(R"("storage": {"checksum": true})"),
      with(R"("workload": [{"by": []}])"),
      with(R"("workload": [{"count": 0}])"),
      with(R"("workload": [{"rate": "5/d"}])"),
      with(R"("workload": [{"at": 0, "count": 2}])"),
      with(R"("workload": [{"every": 0, "rate": "1/s"}])"),
      with(R"("workload": [{"size": 64}])"),
      with(R"("workload": [{"by": -1}])"),
      with(R"("workload": [{"by": 1.5}])"),
      with(R"("faults": [{"fault": "heal"}])"),
      with(R"("faults": [{"at": 0}])"),
      with(fault + "\"crsh\", \"target\": 1}]"),
      with(fault + "\"crash\"}]"),
      with(fault + "\"heal\", \"for\": \"1s\"}]"),
      with(fault + "\"crash\", \"target\": 1, \"for\": 0}]"),
      with(fault + "\"crash\", \"target\": {}}]"),
      with(fault + "\"crash\", \"target\": {\"random\": 0}}]"),
      with(fault + "\"crash\", \"target\": {\"random\": 1, \"role\": \"x\"}}]"),
      with(fault + "\"partition\", \"groups\": []}]"),
      with(fault + "\"link\", \"from\": 1}]"),
      with(fault + "\"clock\", \"target\": 1}]"),
      with(fault + "\"disk\", \"target\": 1}]"),
      with(fault + "\"slow\", \"target\": 1}]"),
      with(fault + "\"cut\", \"from\": 1}]"),
      with(R"("expect": "fine")"),
      with(R"("expect": {"properties": {"X": true}})"),
      with(R"("expect": {"latency": {"Put": {"p99": "200ms"}}})"),
      with(R"("expect": {"latency": {"Put": {"p98": "< 200ms"}}})"),
      with(R"("expect": {"latency": {"Put": {}}})"),
      with(R"("expect": {"latency": {}})"),
      with(R"("expect": {"latency": "< 1s"})"),
      with(R"("expect": {"outage": "< 1"})"),
      with(R"("expect": {"outage": 0})"),
      with(R"("expect": {"outage": "== 1s"})"),
      with(R"("expect": {"unknown": -1})"),
      with(R"("expect": {"unknown": "5"})"),
      with(R"("expect": {"unknown": "< 5s"})"),
  };
  const auto refused = schema_complaints({std::begin(bad), std::end(bad)});
  for (std::size_t i = 0; i < std::size(bad); ++i) {
    INFO(bad[i]);
    CHECK(refused[i] != "");
    CHECK(reader_complaints(bad[i]) != "");
  }
}
