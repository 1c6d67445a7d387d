#include "explain/timeline/run_timeline.hpp"

#include "explain/timeline/text.hpp"

namespace faultline::explain {
namespace {

class LoggedTimeline final : public RunTimeline {
 public:
  LoggedTimeline(const Scenario& scenario, RunLog::Scope scope) : scenario_(scenario), log_(scenario, scope) {}

  Sink& sink() override { return log_; }
  void see(const Judge& judge) override {
    if (!log_.events.empty()) log_.see(judge);
  }
  std::vector<std::string> explain(const RunResult& result, const Console* console) const override {
    const auto focus = focus_of(scenario_, result, log_);
    if (!focus) return {};
    std::vector<std::string> lines = text_lines({scenario_, result, log_, focus});
    if (console != nullptr) print_timeline(lines, *focus, *console);
    for (const Finding& f : result.findings)
      if (f.verdict == Verdict::Violated) lines.push_back(conclusion(f.check, f.text));
    return numbered(std::move(lines));
  }

 private:
  const Scenario& scenario_;
  RunLog log_;
};

}  // namespace

std::shared_ptr<RunTimeline> make_run_timeline(const Scenario& scenario, RunLog::Scope scope) {
  return std::make_shared<LoggedTimeline>(scenario, scope);
}

}  // namespace faultline::explain
