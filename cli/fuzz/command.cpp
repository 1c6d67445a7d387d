// faultline fuzz: runs random scenarios until one violates a property.
#include "cli/fuzz/command.hpp"

#include "cli/command_line/command.hpp"

namespace faultline::cli {
namespace {

class Fuzz final : public Command {
  CommandHelp help() const override {
    return {.name = "fuzz",
            .topic = Topic::FindBugs,
            .summary = "Injects random faults until a property is violated, and shrinks the failure",
            .details =
                "Faults stay within the protocol's system model, and end early enough to check liveness. Failures are "
                "grouped by cause, shrunk, and saved as scenarios that `faultline run` reproduces.",
            .examples =
                "  faultline fuzz EagerReliableBroadcast --runs 10000\n"
                "  faultline fuzz scenarios/first.json --for 60s --keep-going\n"
                "  faultline fuzz FloodingConsensus --model outside --property CAGR\n"
                "  faultline fuzz node.wasm --workload broadcast\n"
                "  faultline fuzz compose.yaml --test 'pytest e2e/'\n"
                "  faultline fuzz --np 5 ./paxos\n",
            .exit_codes =
                "  0  no failure\n"
                "  1  failures were found and saved in --out\n"
                "  2  usage error or invalid file\n"
                "  3  interrupted, a run has no verdict, or no run made progress and could have violated a property\n"
                "  4  a checker crashed or threw, or a bug in Faultline\n"};
  }

  void declare(Options& options) override {
    declare_fuzz(options, arguments_, "one per core");
    options.option(
        "--coverage", Argument::output("FILE", Writes::Coverage), arguments_.coverage,
        "Write the functions of Linux binaries that no run entered to this file, in LCOV's format if it ends "
        "in .info or .lcov");
  }

  int run(Console& console) override {
    check_usage(arguments_);
    return fuzz(arguments_, console);
  }

  FuzzArguments arguments_;
};

}  // namespace

std::unique_ptr<Command> fuzz_command() { return std::make_unique<Fuzz>(); }

}  // namespace faultline::cli
