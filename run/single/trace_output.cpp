#include "run/single/trace_output.hpp"

#include "run/console/problems.hpp"

namespace faultline {

TraceOutput::TraceOutput(std::string target, const Console& console) : target_(std::move(target)), console_(console) {
  if (!target_.empty()) file_.emplace(target_, OutputFile::Unfinished::Keep);
}

TraceOutput::~TraceOutput() {
  if (!file_ || !file_->is_open()) return;
  if (sink_) complain("the partial trace is in " + file_->path(), console_);
  else file_->discard();
}

bool TraceOutput::begin(const TraceHeader& header, const Names& names, ScenarioRunOptions& options) {
  if (!file_) return true;
  if (const auto& problem = file_->problem()) return give_up(*problem);
  options.sinks.push_back(&sink_.emplace(file_->path(), header, names));
  return !sink_->problem() || give_up(*sink_->problem());
}

bool TraceOutput::finish(const RunResult& result) {
  if (!file_) return true;
  auto problem = sink_->finish(result);
  if (!problem) problem = file_->commit();
  return !problem || give_up(*problem);
}

bool TraceOutput::give_up(const std::string& problem) {
  complain(problem, console_);
  if (sink_ && place_of_output(target_)) complain("nothing was written to " + target_, console_);
  file_->discard();
  return false;
}

}  // namespace faultline
