#include "cli/run/run_progress.hpp"

#include <algorithm>
#include <utility>

#include "explain/summary/report.hpp"
#include "run/console/measured_text.hpp"

namespace faultline::cli {

void RunProgress::add(const Record& r) {
  constexpr std::size_t width = 30;
  if (r.kind == Kind::End) return remove();
  const RealClock::time_point now = RealClock::now();
  if (now < next_) return;
  next_ = now + std::chrono::milliseconds(100);
  const Duration step = until_.time_since_epoch() / width + Duration{1};
  const std::size_t full = std::min(width, static_cast<std::size_t>(r.at.time_since_epoch() / step));
  console_.show_progress("[" + std::string(full, '=') + std::string(width - full, ' ') + "] " + rounded(r.at) + " of " +
                         rounded(until_) + " simulated, in " +
                         approximate(std::chrono::duration<double>(now - began_).count()));
  is_shown_ = true;
}

void RunProgress::remove() {
  if (std::exchange(is_shown_, false)) console_.show_progress("");
}

bool shows_progress(const RunArguments& arguments, const Loaded& loaded, const Console& console) {
  return console.progress && !arguments.quiet && arguments.log == "off" && arguments.machines.calls.empty() &&
         !names_of_computers(loaded.scenario).empty();
}

void draw_progress(const SeedRuns& all, const Console& console) {
  const auto bad = all.verdicts[static_cast<std::size_t>(Verdict::Violated)];
  console.show_progress(progress_text(all.done, all.last - all.first + 1, all.real_seconds) +
                        (bad > 0 ? ", " + grouped(bad) + " violated" : ""));
}

}  // namespace faultline::cli
