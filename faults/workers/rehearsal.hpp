// rehearsal.hpp: makes an exception of a handler that crashes, exits, does not end, or takes all memory.
//
// A program cannot go on after a crash, because its memory may be damaged. So a fork does the work first, and we learn
// in which call of a handler it dies. When this process does the same work, that call throws instead of running.
#pragma once
#include <functional>
#include <vector>

#include "faults/process/workers.hpp"
#include "sim/process/handler_call.hpp"

namespace faultline {

/// The work crashes, and no handler is the cause.
struct UnexplainedCrash : std::runtime_error {
  explicit UnexplainedCrash(const std::string& text, std::string end = {})
      : std::runtime_error(text),
        how(std::move(end)) {}
  std::string how;  ///< the end of the text, such as "ended by the signal Aborted"
};

struct RehearsalOptions {
  const std::atomic<bool>* stop = nullptr;  ///< the rehearsal is given up when this is true
  WorkLimits limits{};                      ///< for one call of a handler
  /// Is called in place of the first call that crashes, and must throw. Empty: each such call throws HandlerCrash.
  std::function<void(ProcessId, const std::string& text)> at_first_crash{};
  /// Is it a crash if a WebAssembly program ends after it has passed its limit of memory?
  bool judges_memory = false;
};

class Rehearsal final : private HandlerWatch {
 public:
  /// Does the work in forks, whose output is discarded, until one of them survives. No other thread may work then.
  /// While the Rehearsal lives, this thread must call the same handlers as the work, in the same order. Throws
  /// UnexplainedCrash.
  explicit Rehearsal(const std::function<void()>& work, RehearsalOptions = {});
  ~Rehearsal() { handler_watch = outer_; }
  Rehearsal(const Rehearsal&) = delete;

  bool has_found_crash() const { return !crashes_.empty(); }
  /// The process and the text of the last HandlerCrash that was thrown, if there was one.
  const std::optional<std::pair<ProcessId, std::string>>& thrown() const { return thrown_; }

 private:
  struct Crash {
    std::uint64_t call = 0;
    bool is_inside = true;  ///< false: the program crashed after this call had returned
    std::string how;
  };
  std::optional<Crash> try_in_fork(const std::function<void()>& work);
  void watch(Counts&);
  void crash(ProcessId, const std::string& handler) override;

  const RehearsalOptions options_;
  HandlerWatch* const outer_ = handler_watch;
  std::vector<Crash> crashes_;  // by call
  std::size_t passed_ = 0;      // how many of them have been thrown
  Counts own_counts_;
  std::optional<std::pair<ProcessId, std::string>> thrown_;
};

}  // namespace faultline
