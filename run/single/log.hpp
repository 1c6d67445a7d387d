// log.hpp: prints the events of a run on the error stream while it runs.
#pragma once
#include <deque>
#include <map>
#include <memory>
#include <string>

#include "run/trace/live_names.hpp"
#include "run/trace/machine_words.hpp"
#include "sim/engine/observer.hpp"

namespace spdlog {
class logger;
}

namespace faultline {

/// Prints a line for each record: simulated time, number, process, module, event. Level "warn" has faults, crashes and
/// errors; "info" also requests, indications and notes; "debug" also messages; "trace" has everything.
class Log final : public Sink {
 public:
  /// `names` must outlive the Log.
  Log(const std::string& level, const LiveNames& names, MachineNames machines = {});
  ~Log() override;
  void add(const Record&) override;

 private:
  /// The content of a message or timer, which the Log needs again when it arrives or fires.
  struct Sent {
    std::string label, place;
  };

  std::shared_ptr<spdlog::logger> logger_;
  const LiveNames& names_;
  const MachineNames machines_;
  std::uint64_t records_ = 0;      // so far; verdicts name records by this number
  std::map<RecordId, Sent> sent_;  // without the oldest ones, to save memory
  std::deque<RecordId> in_order_;  // of `sent_`
};

}  // namespace faultline
