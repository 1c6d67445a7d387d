#include "cli/report/page_options.hpp"

#include "run/trace/text.hpp"
#include "sim/core/json.hpp"

namespace faultline::cli {
namespace {

Time end_of_window(const std::string& option, const std::string& typed) {
  const std::optional<Duration> time = json::duration_from(typed);
  require(time && *time >= Duration{},
          option + " takes a simulated time with a unit, such as 4s, found \"" + printable(typed) + "\"");
  return Time{time.value_or(Duration{})};
}

}  // namespace

void WindowOptions::declare(Options& options) {
  options.option("--from", Argument::time(), from_, "Show messages and states only from this simulated time on");
  options.option("--to", Argument::time(), to_, "Show messages and states only up to this simulated time");
}

void WindowOptions::read() {
  if (from_.empty() && to_.empty()) return;
  explain::RunLog::Window window;
  if (!from_.empty()) window.from = end_of_window("--from", from_);
  if (!to_.empty()) window.to = end_of_window("--to", to_);
  require(window.from < window.to, "the window is empty, because --to " + to_ + " is not after " +
                                       (from_.empty() ? "the beginning of the run" : "--from " + from_));
  window_ = window;
}

std::optional<std::string> WindowOptions::problem(const std::string& name, Time end) const {
  if (!window_ || window_->from < end || window_->from == Time{}) return {};
  return "the window is empty, because " + name + " ends at " + json::to_text(end - Time{}) +
         ", which is not after --from " + from_;
}

explain::PageRun with_page_progress(const explain::RunLog& log, const Console& console,
                                    const std::function<explain::PageRun()>& make) {
  constexpr std::size_t many_records = 50'000;
  if (log.events.size() < many_records) return make();
  console.show_progress("writing the HTML report of " + counted(log.events.size(), "record"));
  explain::PageRun run = make();
  console.show_progress("");
  return run;
}

}  // namespace faultline::cli
