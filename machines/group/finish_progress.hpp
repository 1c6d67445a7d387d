// finish_progress.hpp: what each machine publishes for the decision to finish a run early (early_finish.hpp).
#pragma once
#include <memory>
#include <optional>

#include "sim/core/types.hpp"

namespace faultline {

class ProgramWitness;

/// All times are those of the run.
struct FinishProgress {
  enum class Stage : std::uint8_t {
    Starting,       ///< a start, restart or upgrade is still to come
    Unready,        ///< its commands run, but have not logged "ready" since their start
    AfterWorkload,  ///< it starts when a workload has made its last request
    Running,
    Ended,  ///< its main commands have exited, or its workload has only final reads left
  };
  void enter(Stage next, Time now) {
    if (next != stage) since = now;
    stage = next;
  }

  Stage stage = Stage::Starting;
  Time since{};
  std::optional<Time> heard_server{};         ///< when it last received data from a server
  std::optional<Time> served_since{};         ///< a client has succeeded at everything that it does, after this time
  bool has_read_all = false;                  ///< a workload has completed its final reads
  std::shared_ptr<ProgramWitness> witness{};  ///< of a client program with a history
};

}  // namespace faultline
