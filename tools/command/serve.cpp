// faultline serve: shows and runs the scenarios of a folder in a browser.
#include <filesystem>
#include <ostream>
#include <system_error>

#include "sim/core/json.hpp"
#include "tools/command_line/command.hpp"
#include "tools/command_line/interrupt.hpp"
#include "tools/command_line/problems.hpp"
#include "tools/serve/run_server.hpp"

namespace faultline::tools {
namespace {

class Serve final : public Command {
  CommandHelp help() const override {
    return {.name = "serve",
            .topic = Topic::Run,
            .summary = "Shows and runs the scenarios of a folder in a browser",
            .details =
                "Open the address that it prints. Choose a scenario to see its run as the page of `faultline report`. "
                "Change the scenario or its seed there, run it again, and compare both runs. The files stay as they "
                "are. Only browsers of this machine can reach the server, and it reads and runs no file outside of the "
                "folder. A run that takes more than " +
                json::to_text(WorkLimits{}.time) + " or " + std::to_string(WorkLimits{}.memory >> 30) +
                " GiB is stopped. Ctrl-C ends the server.",
            .examples =
                "  faultline serve\n"
                "  faultline serve failures              failures is from `faultline fuzz ALGORITHM`\n",
            .exit_codes =
                "  0  it was ended by Ctrl-C\n"
                "  2  wrong usage, no scenario in the folder, or a port that is taken\n"};
  }

  void declare(Options& options) override {
    options.argument(
        Argument::folder("FOLDER"), folder_,
        "A folder with scenarios, also in its folders. Default: scenarios, or this folder if there is none");
    options.option("--port", Argument::number(1, 65535), port_, "Listen on this port. Default: one that is free");
  }

  int run(Console& console) override {
    if (folder_.empty()) folder_ = std::filesystem::is_directory("scenarios") ? "scenarios" : ".";
    require(std::filesystem::is_directory(folder_), "serve needs a folder with scenarios, found " + folder_);
    std::optional<HttpServer> server;  // outlives `runs`, which has the connections that wait for a run
    RunServer runs(folder_);
    const auto answer = [&runs](const HttpRequest& request, HttpServer::Respond respond) {
      runs.answer(request, std::move(respond));
    };
    try {
      server.emplace(static_cast<std::uint16_t>(port_), answer);
    } catch (const std::system_error& e) {
      complain("port " + std::to_string(port_) + " cannot be used: " + e.code().message() +
                   "; without --port, a free one is taken",
               console);
      return bad_input;
    }
    Interrupt interrupt;
    console.out << "open http://127.0.0.1:" << server->port() << "/ in a browser; Ctrl-C ends this" << std::endl;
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

}  // namespace faultline::tools
