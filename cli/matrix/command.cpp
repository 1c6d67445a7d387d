// faultline matrix: tests which property breaks without which assumption.
#include <algorithm>
#include <ostream>

#include "cli/command_line/command.hpp"
#include "cli/describe/descriptions.hpp"
#include "cli/describe/matrix_page.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/time_limit.hpp"

namespace faultline::cli {
namespace {

class Matrix final : public Command {
  CommandHelp help() const override {
    return {.name = "matrix",
            .topic = Topic::FindBugs,
            .summary = "Shows which properties fail without each assumption, as predicted and as observed",
            .details = "The output is Markdown.",
            .examples =
                "  faultline matrix FloodingConsensus\n"
                "  faultline matrix > docs/reference/matrix.md\n",
            .exit_codes =
                "  0  all results match the predictions\n"
                "  1  a result differs from its prediction\n"
                "  2  usage error\n"
                "  3  interrupted\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::word("ALGORITHM", algorithm_names), algorithms_, "Only these algorithms. Default: all");
    options.option(
        "--seeds", Argument::number(1), seeds_,
        "Number of scenarios per row; up to 20 times as many are tried if a violation is predicted. Default: 300");
    add_time_limit_option(options, time_);
  }

  int run(Console& console) override;

  std::vector<std::string> algorithms_;
  std::uint64_t seeds_ = 300;
  std::optional<Duration> time_;
};

int Matrix::run(Console& console) {
  std::vector<std::pair<const Algorithm*, Assumption>> wanted;
  auto want = [&](const Algorithm& a) {
    for (Assumption x : assumptions_of(a)) wanted.emplace_back(&a, x);
  };
  for (const std::string& name : algorithms_) {
    const Algorithm* algorithm = find_algorithm(name, console);
    if (!algorithm) return bad_input;
    want(*algorithm);
  }
  if (algorithms_.empty())
    for (const Algorithm* algorithm : catalog().algorithms()) want(*algorithm);
  const TimeLimit limit(time_);
  Interrupt interrupt;
  std::vector<MatrixCell> cells;
  for (const auto& [algorithm, without] : wanted) {
    console.show_progress(std::to_string(cells.size()) + " of " + std::to_string(wanted.size()) +
                          " rows: " + std::string(algorithm->name) + " without " + std::string(name_of(without)));
    MatrixCell cell = matrix_cell(*algorithm, without, seeds_, Interrupt::asked());
    if (Interrupt::asked()) break;
    cells.push_back(std::move(cell));
  }
  console.show_progress("");
  print_matrix(cells, wanted.size(), console.out);
  if (!std::ranges::all_of(cells, &MatrixCell::is_explained)) return not_expected;
  return cells.size() < wanted.size() ? open_question : as_expected;
}

}  // namespace

std::unique_ptr<Command> matrix_command() { return std::make_unique<Matrix>(); }

}  // namespace faultline::cli
