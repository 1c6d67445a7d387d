// page_options.hpp: the window and the progress of `faultline report`.
#pragma once
#include <functional>

#include "cli/command_line/options.hpp"
#include "explain/html/page.hpp"
#include "run/console/console.hpp"

namespace faultline::cli {

/// --from and --to.
class WindowOptions {
 public:
  void declare(Options&);
  /// Call it after the command line was parsed. Throws like require() if the options are no window.
  void read();
  const std::optional<explain::RunLog::Window>& window() const { return window_; }
  /// A message if the window has nothing of the run `name`, which ends at `end`.
  std::optional<std::string> problem(const std::string& name, Time end) const;

 private:
  std::string from_, to_;
  std::optional<explain::RunLog::Window> window_;
};

/// Returns `make()`. Meanwhile a terminal shows that the page is being written, if the log is large.
explain::PageRun with_page_progress(const explain::RunLog&, const Console&,
                                    const std::function<explain::PageRun()>& make);

}  // namespace faultline::cli
