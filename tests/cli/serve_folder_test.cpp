// `faultline serve` survives each request and each file, and reads nothing outside its folder.
#include <sys/stat.h>

#include <catch2/catch.hpp>

#include "tests/cli/served.hpp"
#include "tests/explain/page_data.hpp"

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;

const char* const served_scenario =
    R"({"name": "small", "processes": 2, "protocol": "EagerReliableBroadcast", "until": "1s",
  "workload": [{"at": 0}]})";
const char* const small_order = R"({"file": "small.json"})";

std::string deeply_nested() { return "{\"a\":" + std::string(100'000, '[') + std::string(100'000, ']') + ",\"b\":1}"; }

std::string order_with_text(const std::string& text) {
  return nlohmann::json{{"file", "small.json"}, {"text", text}}.dump();
}

}  // namespace

TEST_CASE("serve refuses requests that make no sense, and goes on") {
  const Folder folder;
  folder.write("small.json", served_scenario);
  folder.write("base.json", served_scenario);
  Served served(folder / "");
  CHECK_THAT(served.post(deeply_nested()), StartsWith("HTTP/1.1 400") && Contains("more than 64 nested lists"));
  CHECK_THAT(served.post(order_with_text(deeply_nested())),
             StartsWith("HTTP/1.1 422") && Contains("more than 64 nested lists"));
  for (const std::string& body : {std::string(), std::string("\xff\0\1", 3)})
    CHECK_THAT(served.post(body), StartsWith("HTTP/1.1 400"));
  for (const char* body : {"[]", "7", R"({"file": 7, "text": [], "seed": {}})"})
    CHECK_THAT(served.post(body), StartsWith("HTTP/1.1 404") && Contains("There is no scenario"));
  CHECK_THAT(served.post(order_with_text(R"({"extends": "base.json", "workload": [{"every": "1ns"}]})")),
             StartsWith("HTTP/1.1 422") && Contains("requests are due in one second"));
  CHECK_THAT(Served::response_on(served.open("\1\2 no HTTP\r\n\r\n")), StartsWith("HTTP/1.1 400"));
  CHECK_THAT(served.get("/run/99999999999999999999999"), StartsWith("HTTP/1.1 404"));
  close(served.open(served.order(small_order)));  // it leaves before the answer
  CHECK_THAT(served.post(small_order), StartsWith("HTTP/1.1 200"));
  CHECK(served.end() == 0);
}

TEST_CASE("serve lists and refuses files that are no scenarios, and reads text as run does") {
  const Folder folder;
  folder.write("small.json", served_scenario);
  folder.write("deep.json", deeply_nested());
  folder.write("binary.json", std::string("\x1f\x8b\0\xff", 4));
  folder.write("empty.json", "");
  folder.write("types.json", R"({"name": [], "about": {"a": 1}, "expect": {"properties": 7}})");
  std::filesystem::resize_file(folder.write("huge.json", "{"), std::uintmax_t{1} << 32);
  std::string wide = "\xff\xfe";
  for (const char c : std::string("// UTF-16\r\n{\"extends\": \"small.json\", \"name\": \"wide\",}")) wide += {c, '\0'};
  folder.write("wide.json", wide);
  REQUIRE(mkfifo((folder / "pipe.json").c_str(), 0600) == 0);
  std::filesystem::create_directory(folder / "folder.json");
  std::filesystem::create_symlink("nothing", folder / "dangling.json");
  std::filesystem::create_symlink("loop.json", folder / "loop.json");
  Served served(folder / "");

  std::vector<std::string> titles;
  const nlohmann::json list = data_of(served.get("/"), "server");
  for (const auto& entry : list.at("scenarios")) titles.push_back(entry.at("title").get<std::string>());
  CHECK(titles ==
        std::vector<std::string>{"binary.json", "deep.json", "empty.json", "huge.json", "small", "types.json", "wide"});
  for (const std::string name : {"binary", "deep", "empty", "huge", "types", "pipe", "folder", "dangling", "loop"}) {
    INFO(name);
    CHECK_THAT(served.post("{\"file\": \"" + name + ".json\"}"),
               StartsWith("HTTP/1.1 404") || StartsWith("HTTP/1.1 422"));
    CHECK_THAT(served.post(order_with_text("{\"extends\": \"" + name + ".json\"}")), StartsWith("HTTP/1.1 422"));
  }
  CHECK_THAT(served.post(R"({"file": "wide.json"})"), StartsWith("HTTP/1.1 200"));
  folder.write("caf\xe9.json", served_scenario);
  CHECK_THAT(served.post("{\"file\": \"caf\\ufffd.json\"}"), StartsWith("HTTP/1.1 200"));
  CHECK(served.end() == 0);
}

TEST_CASE("no chain of extends, no link and no program leads out of the folder of serve") {
  namespace fs = std::filesystem;
  const Folder folder;
  fs::create_directories(folder / "in/below");
  fs::create_directory(folder / "inside");  // its name begins with that of the served folder
  const std::string secret =
      folder.write("inside/secret.json", R"({"name": "s", "about": "OUTSIDE-TEXT", "processes": 2,
    "protocol": "EagerReliableBroadcast", "until": "1s"})");
  const std::string program = folder.write("node.wasm", "no program");
  folder.write("in/small.json", served_scenario);
  folder.write("in/child.json", R"({"extends": "../inside/secret.json"})");
  folder.write("in/below/grandchild.json", R"({"extends": "../child.json"})");
  folder.write("in/below/good.json", R"({"extends": "../small.json"})");
  folder.write("in/node.py", "");
  fs::create_symlink(secret, folder / "in/link.json");
  fs::create_symlink(folder / "inside", folder / "in/door");
  fs::create_symlink(program, folder / "in/link.wasm");
  fs::create_symlink(program, folder / "in/python.wasm");
  const Served served(folder / "in");

  const auto check_refused = [&](const std::string& text) {
    INFO(text);
    CHECK_THAT(served.post(order_with_text(text)),
               StartsWith("HTTP/1.1 422") && Contains("outside the directory") && !Contains("OUTSIDE-TEXT"));
  };
  for (const std::string base : {"child.json", "below/grandchild.json", "link.json", "door/secret.json",
                                 "missing/../link.json", "../missing.json", secret.c_str()})
    check_refused("{\"extends\": \"" + base + "\"}");
  const std::string start = R"({"processes": 2, "until": "1s", "protocol": )";
  for (const std::string name : {"../node.wasm", "link.wasm", "door/../node.wasm", "node.py", program.c_str()}) {
    check_refused(start + R"({"workload": "echo", "maelstrom": ")" + name + "\"}}");
    check_refused(start + R"({"algorithm": "MaelstromEcho", "parameters": {"MaelstromEcho.program": ")" + name +
                  "\"}}}");
    check_refused(start + R"({"algorithm": "EagerReliableBroadcast", "except": [{"processes": 1,
      "algorithm": "MaelstromBroadcast", "parameters": {"MaelstromBroadcast.program": ")" +
                  name + "\"}}]}}");
  }
  // `run` would find this program in the folder above the file.
  CHECK_THAT(served.post(order_with_text(start + R"({"workload": "echo", "maelstrom": "node.wasm"}})")),
             StartsWith("HTTP/1.1 422") && Contains("there is no program"));
  CHECK_THAT(served.post(order_with_text(R"({"extends": "link.json\u0000.json"})")), StartsWith("HTTP/1.1 422"));
  CHECK_THAT(served.post(R"({"file": "below/grandchild.json"})"), StartsWith("HTTP/1.1 422"));
  CHECK_THAT(served.post(R"({"file": "below/good.json"})"), StartsWith("HTTP/1.1 200"));
}

TEST_CASE("browsers that send nothing or little do not keep others out of serve") {
  const Folder folder;
  folder.write("small.json", served_scenario);
  Served served(folder / "", 64);
  std::vector<int> idle(200);
  for (std::size_t i = 0; i < idle.size(); ++i) idle[i] = served.open(i % 2 == 0 ? "" : "GET / HT");
  CHECK(data_of(served.get("/"), "server").at("scenarios").size() == 1);
  CHECK_THAT(served.post(small_order), StartsWith("HTTP/1.1 200"));
  for (const int connection : idle) close(connection);
  CHECK(served.end() == 0);
}

TEST_CASE("serve answers during a run, and Ctrl-C ends it then too") {
  const Folder folder;
  folder.write("small.json", served_scenario);
  folder.write("base.json", served_scenario);
  Served served(folder / "");
  const int waiting = served.open(
      served.order(order_with_text(R"({"extends": "base.json", "until": "900h", "workload": [{"every": "1ms"}]})")));
  CHECK_THAT(served.post(small_order), StartsWith("HTTP/1.1 200"));
  CHECK_THAT(served.get("/"), StartsWith("HTTP/1.1 200"));
  CHECK(served.end() == 0);
  CHECK(Served::response_on(waiting).empty());
}

}  // namespace faultline::command
