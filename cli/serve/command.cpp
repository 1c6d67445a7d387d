// faultline serve: shows and runs the scenarios of a folder in a browser.
#include <filesystem>
#include <ostream>
#include <system_error>

#include "cli/command_line/command.hpp"
#include "cli/serve/run_server.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "sim/core/json.hpp"

namespace faultline::cli {
namespace {

class Serve final : public Command {
  CommandHelp help() const override {
    return {
        .name = "serve",
        .topic = Topic::Run,
        .summary = "Shows and runs the scenarios of a directory in a browser",
        .details =
            "Open the printed address and choose a scenario to see its HTML report. There you can steer the run from "
            "any event, edit the scenario or its seed, and compare runs, without changing any file. The server accepts "
            "only local "
            "connections, and neither reads nor runs files outside the directory. A run that takes more than " +
            json::to_text(WorkLimits{}.time) + " or " + std::to_string(WorkLimits{}.memory >> 30) +
            " GiB is stopped. Ctrl-C stops the server.",
        .examples =
            "  faultline serve\n"
            "  faultline serve failures              failures is from `faultline fuzz ALGORITHM`\n",
        .exit_codes =
            "  0  stopped by Ctrl-C\n"
            "  2  usage error, no scenario in the directory, or the TCP port is in use\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::folder("DIR"), folder_,
                     "The directory to search recursively for scenarios. Default: scenarios if it exists, else the "
                     "current directory");
    options.option("--port", Argument::number(1, 65535), port_, "Listen on this TCP port. Default: any free port");
  }

  int run(Console& console) override {
    if (folder_.empty()) folder_ = std::filesystem::is_directory("scenarios") ? "scenarios" : ".";
    require(std::filesystem::is_directory(folder_), "serve needs a directory with scenarios, found " + folder_);
    std::optional<HttpServer> server;  // outlives `runs`, which has the connections that wait for a run
    RunServer runs(folder_);
    const auto answer = [&runs](const HttpRequest& request, HttpServer::Respond respond) {
      runs.answer(request, std::move(respond));
    };
    try {
      server.emplace(static_cast<std::uint16_t>(port_), answer);
    } catch (const std::system_error& e) {
      complain("port " + std::to_string(port_) + " cannot be used: " + e.code().message() +
                   "; without --port, a free port is chosen",
               console);
      return bad_input;
    }
    Interrupt interrupt;
    console.out << "open http://127.0.0.1:" << server->port() << "/ in a browser; Ctrl-C stops the server" << std::endl;
    while (!Interrupt::asked()) {
      using namespace std::chrono_literals;
      server->serve(runs.is_busy() ? 0ms : 200ms);
      if (runs.is_busy()) runs.finish_runs(10ms);
    }
    return as_expected;
  }

  std::string folder_;
  std::uint64_t port_ = 0;
};

}  // namespace

std::unique_ptr<Command> serve_command() { return std::make_unique<Serve>(); }

}  // namespace faultline::cli
