#include "cli/command_line/suite_options.hpp"

#include <filesystem>
#include <nlohmann/json.hpp>

#include "run/trace/text.hpp"

namespace faultline::cli {
namespace {

/// A fixed seed makes every run send the same requests, and a few examples of each operation keep a run cheap.
std::string schemathesis_command(const std::string& schema, const std::string& url) {
  return "schemathesis run " + quoted(schema) + " --url " +
         (url.empty() ? R"("${FAULTLINE_URL:?no service publishes a port; add --url}")" : quoted(url)) +
         " --checks not_a_server_error --phases examples,fuzzing --max-examples 3 --seed 1 --no-shrink"
         " --generation-database none --suppress-health-check all --report junit --report-junit-path /data/junit.xml";
}

bool needs_shell(const std::string& command) {
  return command.find_first_of("|&;<>()$`*?~\\\n") != std::string::npos || command.find('=') < command.find(' ');
}

}  // namespace

void SuiteOptions::declare(Options& options) {
  options.option("--test", Argument::text("COMMAND"), command,
                 "Use this test suite as the load and the check, such as 'pytest e2e/'. It must pass after each fault");
  options.option("--openapi", Argument::text("SCHEMA"), openapi,
                 "Use Schemathesis as the test suite, with this OpenAPI file or URL");
  options.option("--url", Argument::text("URL"), url,
                 "With --openapi: the base URL of the API. Default: the first published port");
}

void SuiteOptions::add_setting(const std::string& file, std::vector<std::string>& sets) const {
  namespace fs = std::filesystem;
  require(command.empty() || openapi.empty(), "--test and --openapi cannot be combined");
  require(url.empty() || !openapi.empty(), "--url needs --openapi");
  if (command.empty() && openapi.empty()) return;
  std::error_code none;
  require(file == "-" || fs::is_regular_file(file, none),
          "--test and --openapi need a Compose file, and there is no file " + file);
  require(openapi.empty() || openapi.starts_with("http") || fs::exists(openapi, none), "there is no file " + openapi);
  const std::string line = openapi.empty() ? command : schemathesis_command(openapi, url);
  nlohmann::ordered_json group{{"suite", true}, {"command", line}, {"directory", "{here}"}};
  group["environment"]["HOME"] = "{env HOME: /data}";  // where Go, Maven and Cargo keep their packages
  if (needs_shell(line)) group["command"] = {"sh", "-c", line};
  const fs::path shell = fs::relative(".", fs::absolute(file, none).parent_path(), none);
  if (shell != ".") group["here"] = shell.string();
  sets.insert(sets.begin(),
              "machines.test-suite=" + group.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

}  // namespace faultline::cli
