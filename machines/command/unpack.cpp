// faultline unpack: extracts an archive that `faultline pack` wrote.
#include <filesystem>
#include <ostream>

#include "cli/command_line/command.hpp"
#include "machines/host/host_facts.hpp"
#include "machines/pack/packed_failure.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

class UnpackCommand final : public Command {
  CommandHelp help() const override {
    return {
        .name = "unpack",
        .topic = Topic::FindBugs,
        .summary = "Extracts a packed failure",
        .details =
            "Verifies the archive's checksum, writes only inside DIR, and starts no program. DIR/scenario.json then "
            "runs with the packed files instead of this host's. Run it only if you trust its sender.",
        .examples = "  faultline unpack failure.tar.gz --out failure\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), file_, "An archive from `faultline pack`");
    options.option("--out", Argument::output("DIR", Writes::NewFolder), out_,
                   "Extract into this new or empty directory");
  }

  int run(Console& console) override {
    require(!file_.empty() && !out_.empty(), "unpack needs an archive FILE and --out DIR");
    try {
      const Interrupt interrupt;
      extract_tar_archive(file_, out_, Interrupt::asked());
    } catch (const std::runtime_error& error) {
      complain(printable(error.what()), console);
      return bad_input;
    }
    const std::string scenario = std::filesystem::path(out_) / packed_scenario_name;
    if (const std::vector<std::string> names = withheld_variables(scenario); !names.empty())
      console.out << "set these variables to the sender's values: " << printable(enumerate(names)) << '\n';
    console.out << "reproduce it with: " << console.command_for(scenario) << '\n';
    return as_expected;
  }

  /// Returns none for an invalid scenario, which `run` explains.
  static std::vector<std::string> withheld_variables(const std::string& scenario) {
    std::vector<std::string> names;
    const auto read = load(scenario);
    if (const auto* loaded = std::get_if<Loaded>(&read))
      for (const auto& [name, hash] : loaded->scenario.host.variables)
        if (hash == withheld_variable) names.push_back(name);
    return names;
  }

  std::string file_, out_;
};

}  // namespace

std::unique_ptr<Command> unpack_command() { return std::make_unique<UnpackCommand>(); }

}  // namespace faultline::cli
