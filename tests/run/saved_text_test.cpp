// Scenarios and model files as editors save them, and the files of a folder.
#include <catch2/catch.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "run/campaign/model_file.hpp"
#include "run/load/load.hpp"
#include "tests/cli/command.hpp"
#include "tests/support/saved_forms.hpp"

using namespace faultline;
using Catch::Contains;
using faultline::command::call;
using faultline::testing::Folder;
using faultline::testing::saved_forms;

namespace {

constexpr const char* clean_scenario_text =
    R"({"processes": 3, "protocol": "EagerReliableBroadcast", "workload": [{"by": 0, "at": "1s"}], "until": "2s"})";
constexpr const char* typed_scenario_text = R"({ // three of them
  "processes": 3.0, /* eager */ "protocol": "EagerReliableBroadcast",
  "workload": [{"by": 0, "at": "1s",},],
  "until": "2s",
}
)";

template <class T> std::string problems_as_text(const std::variant<T, std::vector<Problem>>& read) {
  std::string all;
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read))
    for (Problem problem : *problems) {
      problem.file = std::filesystem::path(problem.file).filename().string();
      all += to_string(problem) + "\n";
    }
  return all;
}

}  // namespace

TEST_CASE("a scenario and its base mean the same however they are saved") {
  const Folder folder;
  const Scenario clean = std::get<Loaded>(load_text(clean_scenario_text, "clean")).scenario;
  const auto bases = saved_forms(typed_scenario_text), tops = saved_forms("{\n\"extends\": \"base.json\", // all\n}");
  for (std::size_t i = 0; i < bases.size(); ++i) {
    INFO(bases[i].name);
    for (const std::string& file :
         {folder.write("base.json", bases[i].bytes), folder.write("top.json", tops[i].bytes)}) {
      const auto read = load(file);
      REQUIRE(problems_as_text(read) == "");
      CHECK(std::get<Loaded>(read).scenario == clean);
    }
  }
}

TEST_CASE("a problem has the same place however its file is saved") {
  const Folder folder;
  const std::string top = folder.write("top.json", R"({"extends": "base.json"})");
  for (const auto& form : saved_forms("{\"processes\": 0,\n\"protocol\": \"Raft\",\n\n \"until\": \"1,5s\"}")) {
    INFO(form.name);
    for (const std::string& file : {folder.write("base.json", form.bytes), top})
      CHECK(problems_as_text(load(file)) ==
            "base.json:1:15: /processes: found 0, which is outside 1 to 10000000\n"
            "base.json:4:11: /until: found \"1,5s\", which has a decimal comma or a thousands separator; "
            "write \"1.5s\"\n");
  }
  folder.write("base.json", "{\n\"name\": \"caf\xe9\"}");
  CHECK_THAT(problems_as_text(load(top)), Catch::StartsWith("base.json:2:13: found the byte 0xE9"));
}

TEST_CASE("a number keeps its exact value when files merge") {
  const Folder folder;
  folder.write("base.json", clean_scenario_text);
  const auto read = load(folder.write("top.json", R"({"extends": "base.json", "seed": 9007199254740993.0})"));
  CHECK(std::get<Loaded>(read).scenario.seed == 9007199254740993U);
  CHECK_THAT(problems_as_text(load(folder.write("top.json", R"({"extends": "base.json", "seed": 1e999})"))),
             Catch::StartsWith("top.json:1:34: /seed: found 1e999, which is outside"));
}

TEST_CASE("the limit on the size of a scenario holds for what its files make together") {
  const Folder folder;
  const std::string long_text = '"' + std::string(std::size_t{9} << 20, 'x') + '"';
  folder.write("base.json", R"({"name": )" + long_text + "}");
  const std::string top = folder.write("top.json", R"({"extends": "base.json", "about": )" + long_text + "}");
  CHECK_THAT(problems_as_text(load(top)), Catch::StartsWith("top.json:1:1: ") && Contains("at most 16 MiB"));
}

TEST_CASE("a wrong character is named wherever it stands") {
  const auto with_set = [](const std::string& set) {
    return problems_as_text(load_text(clean_scenario_text, "f.json", {set}));
  };
  for (const char* set : {"workload.0.request=Broadcast\u200b", "protocol=Raft\u200b", "processes.groups.a\u200b=0",
                          "faults=[{\"fault\u200b\": \"heal\"}]", "twins=[\u200b1]"})
    CHECK_THAT(with_set(set), Contains("it contains a zero-width space (U+200B): delete it"));
  CHECK_THAT(with_set("name=caf\xe9"), Catch::StartsWith("--set:1:9: found a byte that is not UTF-8"));
}

TEST_CASE("a parameter is read like the other values of a scenario") {
  const auto with_parameter = [](const std::string& set) {
    return problems_as_text(load_text(R"({"processes": 3, "protocol": "Raft", "until": "1s"})", "f.json",
                                      {"protocol.parameters.Raft." + set}));
  };
  CHECK(with_parameter("election_high=1m30s") == "");
  CHECK(with_parameter("batch=1e1") == "");
  CHECK_THAT(with_parameter("election_high=1,5s"), Contains("write \"1.5s\""));
  CHECK_THAT(with_parameter("election_high=2sec"), Contains("did you mean \"2s\"?"));
}

TEST_CASE("the standard input and a trace take a scenario as it was saved") {
  const Folder folder;
  const std::string clean = folder.write("clean.json", clean_scenario_text);
  const std::string typed = folder.write("typed.json", saved_forms(typed_scenario_text).back().bytes);
  const auto digest = [](const std::string& arguments) {
    return nlohmann::json::parse(call("run --json " + arguments).out).at("digest");
  };
  CHECK(digest("- --trace " + (folder / "t") + " <" + typed) == digest(clean));
  const auto exported = call("export --format scenario " + (folder / "t"));
  REQUIRE(exported.code == 0);
  CHECK(digest(folder.write("exported.json", exported.out)) == digest(clean));
}

TEST_CASE("a model file is read like a scenario") {
  const Folder folder;
  std::vector<Problem> warnings;
  for (const auto& form : saved_forms("{\"version\": 1, // mine\n\"crashes\": 2.0,\n\"late\": true,\n}")) {
    INFO(form.name);
    const auto read = read_model_file(folder.write("m.json", form.bytes), warnings);
    REQUIRE(problems_as_text(read) == "");
    const auto& model = std::get<CustomModel>(read);
    CHECK((model.crashes == 2 && model.late && !model.lost && !model.restarts));
  }
  const auto refusal = [&](const std::string& text) {
    return problems_as_text(read_model_file(folder.write("m.json", text), warnings));
  };
  CHECK(refusal("{\"crashs\": 2,\r\"late\": 1}") ==
        "m.json:1:2: /crashs: a fault model has no key \"crashs\"; did you mean \"crashes\"? "
        "(keys: crashes, restarts, late, lost, only, minority and spared)\n"
        "m.json:2:9: /late: found 1, where true or false is expected\n");
  CHECK(warnings.empty());
  const auto twice = read_model_file(folder.write("m.json", "{\"crashes\": true,\n\"crashes\": 2}"), warnings);
  CHECK(std::get<CustomModel>(twice).crashes == 2);
  CHECK_THAT(to_string(warnings.at(0)), Contains("m.json:2:1: warning: the key \"crashes\" occurs twice"));
  CHECK_THAT(refusal("{\"version\": 1, \"late\": true,\n\"late\": false}"),
             Contains("m.json:2:1: the key \"late\" occurs twice"));
  CHECK_THAT(refusal("{\u201clate\u201d: true}"), Contains("m.json:1:2: found a curly quote"));
  CHECK_THAT(refusal("[2]"), Contains("m.json:1:1: found [2], where a fault model is expected"));
}

TEST_CASE("a time on the command line is refused with its right form") {
  CHECK_THAT(call("fuzz Raft --for 10minutes").err, Contains("did you mean \"10min\"?"));
  CHECK_THAT(call("fuzz Raft --for 1,5m").err, Contains("write \"1.5m\""));
}

TEST_CASE("each file of a folder is read or named") {
  const Folder folder;
  std::filesystem::create_directories(folder / "all/deep.json");
  for (const char* name : {"A.JSON", "b.jsonc", "digests.json", "deep.json/c.json", "d.json.txt", ".hidden"})
    folder.write("all/" + std::string(name), clean_scenario_text);
  folder.write("all/scenario.schema.json", R"({"type": "object"})");
  std::filesystem::create_directory_symlink(folder / "all", folder / "all/link");
  for (const std::string name : {"check", "run"}) {
    const auto ran = call(name + " --json " + (folder / "all"));
    CHECK(ran.code == 0);
    CHECK(nlohmann::json::parse(ran.out).size() == 4);
    CHECK_THAT(ran.err, Contains(" are read, and not \"d.json.txt\" and \"link/\"\n"));
  }
}
