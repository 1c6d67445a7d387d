// faultline random: makes a random scenario for an algorithm.
#include <algorithm>
#include <ostream>

#include "cli/command_line/command.hpp"
#include "cli/describe/descriptions.hpp"
#include "cli/run/command.hpp"
#include "faults/generate/generate.hpp"
#include "run/console/problems.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

std::vector<std::string> assumption_names() {
  std::vector<std::string> names;
  for (Assumption a : all_assumptions) names.emplace_back(name_of(a));
  return names;
}

/// The assumption called `name`. Reports an unknown name and returns nothing.
std::optional<Assumption> find_assumption(const std::string& name, Console& console) {
  for (Assumption a : all_assumptions)
    if (name_of(a) == name) return a;
  const std::vector<std::string> names = assumption_names();
  complain(
      "unknown assumption \"" + name + "\"" + did_you_mean(name, names) + " (assumptions: " + enumerate(names) + ")",
      console);
  return {};
}

class Random final : public Command {
  CommandHelp help() const override {
    return {.name = "random",
            .topic = Topic::FindBugs,
            .summary = "Generates a random scenario within or just outside an algorithm's system model",
            .examples =
                "  faultline random EagerReliableBroadcast --seed 7 | faultline run -\n"
                "  faultline random FloodingConsensus --without synchrony --seed 3 --run\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::word("ALGORITHM", algorithm_names), algorithm_,
                     "An algorithm from `faultline list protocols`");
    options.option("--seed", Argument::number(), seed_, "The seed of the generator. Default: 1");
    options.option("--without", Argument::word("ASSUMPTION", assumption_names), without_,
                   "Break one assumption: " + enumerate(assumption_names(), "or"));
    options.flag("--run", run_, "Run the scenario, as `faultline run` does, instead of printing it");
  }

  int run(Console& console) override;

  std::string algorithm_, without_;
  std::uint64_t seed_ = 1;
  bool run_ = false;
};

int Random::run(Console& console) {
  require(!algorithm_.empty(), "random needs an ALGORITHM; `faultline list protocols` shows them");
  const Algorithm* algorithm = find_algorithm(algorithm_, console);
  if (!algorithm) return bad_input;
  GenerateOptions options;
  if (!without_.empty()) {
    options.without = find_assumption(without_, console);
    if (!options.without) return bad_input;
    std::vector<std::string> names;
    for (Assumption a : assumptions_of(*algorithm)) names.emplace_back(name_of(a));
    if (std::ranges::find(names, without_) == names.end()) {
      complain(algorithm_ + " does not assume " + without_ + "; it assumes " +
                   (names.empty() ? "nothing that could be broken" : enumerate(names)),
               console);
      return bad_input;
    }
  }
  RunArguments run;
  run.text = to_json(random_scenario(*algorithm, seed_, options));
  if (run_) return cli::run(run, console);
  console.out << run.text;
  return as_expected;
}

}  // namespace

std::unique_ptr<Command> random_command() { return std::make_unique<Random>(); }

}  // namespace faultline::cli
