// trace_sink.hpp: writes the events of a run to a trace file.
#pragma once
#include "run/single/run_scenario.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/trace/trace_file.hpp"

namespace faultline {

/// Writes every record to a trace file.
class TraceSink final : public Sink {
 public:
  TraceSink(const std::string& path, const TraceHeader& header, const Names& names) : writer_(path, header, names) {}
  void add(const Record& record) override { writer_.add(record); }
  const std::optional<std::string>& problem() const { return writer_.problem(); }
  std::optional<std::string> finish(const RunResult& result) {
    std::string plan;
    for (const Fault& fault : result.plan) plan += (plan.empty() ? "" : ",") + to_json(fault);
    return writer_.finish(result.digest, "[" + plan + "]");
  }

 private:
  TraceWriter writer_;
};

}  // namespace faultline
