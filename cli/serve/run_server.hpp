// run_server.hpp: runs the scenarios of a folder for the pages of `faultline serve`.
//
//   GET  /              a page that lists the scenarios
//   POST /run           runs a scenario: {"file": "first.json", "text": ..., "seed": "7"}. Answers with {"run": 3}, or
//                       with {"problems": [...]} or {"error": ...}. Without "text" it is the text of the file.
//                       "steps" is a string with the additions of steering.hpp. "from" and "to" are a time window.
//   GET  /run/3         the page of that run
//   GET  /runs/2,3      a page with these runs, to compare them
//
// A run takes place in a worker process, so it can be stopped. The server and its workers read and run only the files
// of the folder (sim/core/confinement.hpp).
#pragma once
#include <deque>
#include <map>

#include "cli/serve/http_server.hpp"
#include "explain/html/page.hpp"
#include "faults/process/workers.hpp"

namespace faultline::cli {

class RunServer {
 public:
  static constexpr std::size_t most_kept = 10;  ///< runs; older ones are forgotten

  /// Makes at most `parallel` runs at the same time, each within the limits. Starts worker processes, so the program
  /// must have no other thread. Throws Misuse if the folder has no scenario.
  explicit RunServer(std::string folder, unsigned parallel = 2, WorkLimits = {});

  void answer(const HttpRequest&, HttpServer::Respond);
  bool is_busy() const { return !started_.empty(); }
  /// Waits for at most `patience`, and responds to the requests whose runs have ended.
  void finish_runs(std::chrono::milliseconds patience);

 private:
  /// What was asked for, and who waits for it.
  struct Started {
    std::string file, text, seed;  ///< `file` relative to the folder; `seed` is empty if it is that of the text
    HttpServer::Respond respond;
    std::string steps{};
  };
  struct Kept {
    std::uint64_t id;
    std::string file, text, seed;
    explain::PageRun run;
    std::string steering{};  ///< JSON for steering.js
  };

  std::vector<std::string> files() const;
  std::string list_of_scenarios() const;
  void start(const std::string& order, HttpServer::Respond);
  void finish(const Answer&, Started);
  HttpResponse page(const std::vector<std::uint64_t>& ids) const;

  std::string folder_;
  unsigned parallel_;
  WorkLimits limits_;
  Workers workers_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, Started> started_;  // by id
  std::deque<Kept> kept_;                     // in the order of their ids
};

}  // namespace faultline::cli
