// run_progress.hpp: shows on a terminal how far `run` has come.
#pragma once
#include <chrono>

#include "cli/run/run_arguments.hpp"
#include "run/console/console.hpp"
#include "run/seeds/seed_runs.hpp"
#include "sim/engine/observer.hpp"

namespace faultline::cli {

/// A run that takes less than half a second shows nothing. The line is removed when the run ends.
class RunProgress final : public Sink {
 public:
  RunProgress(Time until, const Console& console) : until_(until), console_(console) {}
  ~RunProgress() override { remove(); }
  RunProgress(const RunProgress&) = delete;
  void add(const Record&) override;

 private:
  using RealClock = std::chrono::steady_clock;
  void remove();

  const Time until_;
  const Console& console_;
  const RealClock::time_point began_ = RealClock::now();
  RealClock::time_point next_ = began_ + std::chrono::milliseconds(500);
  bool is_shown_ = false;
};

/// Should one run show its progress? Only real programs are slow enough, and lines on the error stream break the bar.
bool shows_progress(const RunArguments&, const Loaded&, const Console&);
/// Draws the progress bar of many seeds over the previous one.
void draw_progress(const SeedRuns&, const Console&);

}  // namespace faultline::cli
