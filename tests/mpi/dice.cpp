// A user's program for the tests of sweeps and seeds on ranks. One run in six has the mishap that its scenario names.
#include <cstdlib>
#include <faultline/checker.hpp>
#include <faultline/main.hpp>
#include <faultline/protocol.hpp>
#include <fstream>
#include <thread>

using namespace faultline;

namespace {

struct Dice {
  struct Roll {};
  struct Rolled {
    std::uint64_t eyes;
  };
  using Requests = types<Roll>;
  using Indications = types<Rolled>;
  static constexpr Usage usage = Usage::Sequential;
  static constexpr std::string_view source = "a test", summary = "Rolls a die.";
  static constexpr Property properties[] = {{"D1", "EYES", PropertyKind::Safety, "A die has one to six eyes."}};
};

struct DiceChecker : Checker {
  TallyOf<Dice> tally;
  explicit DiceChecker(std::uint32_t /*processes*/) {}

  void see(const Observation& o) override {
    const auto* rolled = o.as<Dice::Rolled>();
    if (!rolled) return;
    if (rolled->eyes == 0) throw std::runtime_error("a die without eyes");
    tally.judged("EYES");
    if (rolled->eyes > 6)
      tally.broken("EYES", o.record, [&] { return Violation{"too-many", "{} eyes", {rolled->eyes}}; });
  }
  Tally finish(const RunFacts&) override { return tally; }
};

/// With the variable DICE_LOG, a run writes its rank to that file, and is slow enough for a test to disturb the job.
void log_rank() {
  const char* const file = std::getenv("DICE_LOG");
  const char* const rank = std::getenv("OMPI_COMM_WORLD_RANK");
  if (!file || !rank) return;
  std::ofstream(file, std::ios::app) << std::string(rank) + '\n';
  std::this_thread::sleep_for(std::chrono::milliseconds(20));
}

struct LoadedDice {
  using Port = Dice;
  static constexpr About about{.title = "Loaded dice",
                               .source = "a test",
                               .model = Model::FailSilent,
                               .tolerates = "N - 1",
                               .summary = "Has a mishap in place of a six."};
  Param<std::string> mishap{"none", "none, seven, abort, exit, throw or blank"};

  void on(Context& ctx, const Dice::Roll&) {
    log_rank();
    const std::uint64_t eyes = 1 + ctx.random(6);
    if (eyes < 6 || *mishap == "none") ctx.trigger(Dice::Rolled{eyes});
    else if (*mishap == "seven") ctx.trigger(Dice::Rolled{7 + ctx.random(1000)});
    else if (*mishap == "blank") ctx.trigger(Dice::Rolled{0});
    else if (*mishap == "abort") std::abort();
    else if (*mishap == "exit") std::exit(0);
    else throw std::runtime_error("the die fell off the table");
  }
};

}  // namespace

int main(int argc, char** argv) {
  know<LoadedDice>();
  know_checker<Dice, DiceChecker>();
  return tools::main(argc, argv);
}
