// trace_output.hpp: the file of the option --trace.
#pragma once
#include <optional>
#include <string>

#include "run/console/console.hpp"
#include "run/single/trace_sink.hpp"
#include "sim/core/output_file.hpp"

namespace faultline {

/// The trace of a run that is killed stays as far as it goes, and so does an older trace (OutputFile::Unfinished).
/// Make this object outside of guarded(), so that the second try after a crash writes to the same file.
class TraceOutput {
 public:
  /// An empty `target` means that there is no trace.
  TraceOutput(std::string target, const Console&);
  /// Says where an unfinished trace is.
  ~TraceOutput();
  TraceOutput(const TraceOutput&) = delete;
  TraceOutput& operator=(const TraceOutput&) = delete;

  /// Begins the trace, and adds its sink to the options. The names must live until the end of the run. Both functions
  /// report a problem and return false if there is one.
  bool begin(const TraceHeader&, const Names&, ScenarioRunOptions&);
  bool finish(const RunResult&);

 private:
  bool give_up(const std::string& problem);

  std::string target_;
  const Console& console_;
  std::optional<OutputFile> file_;
  std::optional<TraceSink> sink_;
};

}  // namespace faultline
