// faultline check: reports what is wrong in scenario files.
#include <nlohmann/json.hpp>
#include <ostream>

#include "cli/command_line/command.hpp"
#include "explain/summary/json_document.hpp"
#include "run/console/problems.hpp"
#include "run/load/checker_guard.hpp"
#include "run/load/load.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/load/scenario_files.hpp"
#include "run/load/scenario_warnings.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::cli {

using nlohmann::ordered_json;

namespace {

class Check final : public Command {
  CommandHelp help() const override {
    return {.name = "check",
            .topic = Topic::Run,
            .summary = "Validates scenario files",
            .details =
                "Reports every error in a file with its line, column and JSON pointer. A directory stands for all "
                "scenarios in it. For machines, it reports missing programs and files without starting anything. "
                "A Compose file is translated first, which obtains its images.",
            .examples =
                "  faultline check scenarios\n"
                "  faultline check my.json --set network.loss=5%\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), paths_, "Scenario files or directories; - for stdin");
    add_set_option(options, sets_);
    add_json_flag(options, json_);
    options.flag("--quiet", quiet_, "Print only errors and warnings");
    options.flag("--print", print_,
                 "Print the scenario as JSON, after \"extends\", --set and translation from Compose");
  }

  int run(Console& console) override;

  std::vector<std::string> paths_, sets_;
  bool json_ = false, quiet_ = false, print_ = false;
};

int Check::run(Console& console) {
  require(!paths_.empty(), "check needs at least one scenario FILE or directory");
  ExitCode worst = as_expected;
  ordered_json all = ordered_json::array();
  const std::vector<std::string> files = scenario_files(paths_, console);
  require(!print_ || (files.size() == 1 && !json_), "--print needs exactly one FILE, and no --json");
  for (const std::string& file : files) {
    const auto read = try_to_load(file, [&] { return load_without_running(file, sets_); });
    const auto* why = std::get_if<NotLoaded>(&read);
    const auto* problems = why ? &why->problems : nullptr;
    if (!why) warn_of_scenario(std::get<Loaded>(read), console);
    if (why && why->code > worst) worst = why->code;
    if (json_) {
      ordered_json found = ordered_json::array();
      if (problems)
        for (const Problem& p : *problems)
          found.push_back({{"file", p.file},
                           {"line", p.line},
                           {"column", p.column},
                           {"pointer", p.pointer},
                           {"message", p.message}});
      all.push_back({{"version", explain::json_output_version},
                     {"file", file_name(file)},
                     {"ok", !problems},
                     {"problems", std::move(found)}});
    } else if (problems) {
      print_problems(*problems, console);
    } else if (print_) {
      console.out << json_text::plain(std::get<Loaded>(read).text);
    } else if (!quiet_) {
      console.out << file_name(file) << ": " << console.paint(Style::Good, "ok") << '\n';
    }
  }
  if (json_) console.out << all.dump(2, ' ', false, ordered_json::error_handler_t::replace) << '\n';
  return worst;
}

}  // namespace

std::unique_ptr<Command> check_command() { return std::make_unique<Check>(); }

}  // namespace faultline::cli
