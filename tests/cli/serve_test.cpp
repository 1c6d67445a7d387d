// `faultline serve` runs the scenarios of a folder for the browsers of this machine, and for nobody else.
#include <catch2/catch.hpp>

#include "cli/serve/run_server.hpp"
#include "protocols/catalog.hpp"
#include "tests/cli/command.hpp"
#include "tests/cli/served.hpp"
#include "tests/explain/page_data.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;
using Json = nlohmann::json;

namespace {

const char* const small = R"({"name": "small", "processes": 2, "protocol": "EagerReliableBroadcast", "until": "1s",
  "workload": [{"by": 0, "at": 0, "text": "hello"}]})";

}  // namespace

TEST_CASE("serve lists the scenarios of its folder, runs them, and ends at Ctrl-C") {
  const Folder folder;
  folder.write("small.json", small);
  folder.write("broken.json", R"({"name": "it breaks", "expect": {"properties": {"AGREE": "violated"}}})");
  Served served(folder / "");
  const Json list = data_of(served.get("/"), "server");
  REQUIRE(list["scenarios"].size() == 2);
  CHECK(list["scenarios"][0]["broken"] == Json{"AGREE"});
  CHECK(list["scenarios"][1]["title"] == "small");

  CHECK(served.run({{"file", "small.json"}}) == Json{{"run", 1}});
  const std::string first = served.get("/run/1");
  CHECK_THAT(first, Contains("default-src 'none'; script-src 'sha256-") && Contains("connect-src 'self'"));
  const Json expected = Json::parse(call("run " + (folder / "small.json") + " --json").out);
  CHECK(data_of(first)["digest"] == expected["digest"]);
  CHECK(data_of(first, "server")["text"] == small);

  // Another text and another seed; the file stays as it is.
  std::string changed = small;
  changed.replace(changed.find("\"1s\""), 4, "\"2s\"");
  CHECK(served.run({{"file", "small.json"}, {"text", changed}, {"seed", "7"}}) == Json{{"run", 2}});
  const Json second = data_of(served.get("/run/2"));
  CHECK(second["seed"] == 7);
  CHECK(second["scenario"]["until"] == "2s");
  CHECK(read(folder / "small.json") == small);
  CHECK(data_of(served.get("/runs/1,2"), "list").size() == 2);
  CHECK_THAT(served.get("/run/3"), Contains("404") && Contains("Run 3 is not available"));
  CHECK(served.end() == 0);
}

TEST_CASE("serve says what is wrong with a scenario, and where") {
  const Folder folder;
  folder.write("small.json", small);
  const Served served(folder / "");
  const Json said = served.run({{"file", "small.json"}, {"text", "{\"processes\": 2,\n \"protocol\": \"Eager\"}"}});
  REQUIRE(said["problems"].size() >= 2);
  CHECK(said["problems"][1]["line"] == 2);
  CHECK_THAT(said["problems"][1]["message"].get<std::string>(), Contains("Eager"));
  CHECK_THAT(served.run({{"file", "small.json"}, {"seed", "x"}})["error"].get<std::string>(),
             Contains("A seed is a non-negative integer"));
}

TEST_CASE("serve answers no request of another site, and none that is too large") {
  const Folder folder;
  folder.write("small.json", small);
  const Served served(folder / "");
  const std::string host = served.host(), port = std::to_string(served.port);
  const std::string json_type = "Content-Type: application/json\r\n", order = R"({"file": "small.json"})";
  CHECK_THAT(served.send("GET /", "Host: evil.example:" + port + "\r\n"), Contains("403") && !Contains("small"));
  CHECK_THAT(served.send("GET /", ""), Contains("403"));
  CHECK_THAT(served.send("GET /", host + "Sec-Fetch-Site: cross-site\r\n"), Contains("403"));
  CHECK_THAT(served.send("POST /run", host + json_type + "Origin: http://evil.example\r\n", order), Contains("403"));
  CHECK_THAT(served.send("POST /run", host + json_type + "Origin: null\r\n", order), Contains("403"));
  CHECK_THAT(served.send("POST /run", host + "Content-Type: text/plain\r\n", order), Contains("403"));
  CHECK_THAT(served.send("POST /run", host + json_type, std::string(2 << 20, ' ')), Contains("413"));
  CHECK_THAT(served.send("POST /run", host + json_type + "Origin: http://127.0.0.1:" + port + "\r\n", order),
             Contains("200 OK") && Contains(R"({"run":1})"));
}

TEST_CASE("serve reads no file outside its folder") {
  const Folder folder;
  const std::string secret = folder.write("secret.json", R"({"name": "secret", "processes": 2})");
  std::filesystem::create_directory(folder / "served");
  folder.write("served/small.json", small);
  std::filesystem::create_symlink(secret, folder / "served/link.json");
  const Served served(folder / "served");
  CHECK(data_of(served.get("/"), "server")["scenarios"].size() == 1);
  for (const std::string& file : {std::string("../secret.json"), secret, std::string("link.json")})
    CHECK_THAT(served.run({{"file", file}})["error"].get<std::string>(), Contains("There is no scenario"));
  for (const std::string path : {"/../secret.json", "/link.json", "/small.json", "/run/../secret.json"})
    CHECK_THAT(served.get(path), Contains("404") && !Contains("processes"));
  const Json said = served.run({{"file", "small.json"}, {"text", R"({"extends": "../secret.json"})"}});
  CHECK_THAT(said["problems"][0]["message"].get<std::string>(), Contains("outside the directory"));
}

TEST_CASE("serve stops a run that takes too long, and makes no more runs at once than allowed") {
  using namespace std::chrono_literals;
  faultline::know_protocols();
  const Folder folder;
  folder.write("long.json", R"({"name": "long", "processes": 9, "protocol": "EagerReliableBroadcast", "until": "9h",
    "workload": [{"by": "all", "start": "0s", "every": "1ms"}]})");
  faultline::cli::RunServer server(folder / "", 1, {.time = 300ms});
  std::vector<faultline::cli::HttpResponse> responses;
  const auto respond = [&](faultline::cli::HttpResponse response) { responses.push_back(std::move(response)); };
  const faultline::cli::HttpRequest request{"POST", "/run", R"({"file": "long.json"})"};
  server.answer(request, respond);
  server.answer(request, respond);
  REQUIRE(responses.size() == 1);
  CHECK(responses[0].status == 503);
  for (int i = 0; i < 1000 && server.is_busy(); ++i) server.finish_runs(10ms);
  REQUIRE(responses.size() == 2);
  CHECK_THAT(responses[1].body, Contains("The run was stopped, because it took more than 300ms."));
}
