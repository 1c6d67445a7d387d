#include "tools/trace/stored_run.hpp"

#include "nodes/native_program.hpp"
#include "sim/recording/recorded_trace.hpp"
#include "sim/scenario/write.hpp"
#include "tools/run/load_recordings.hpp"
#include "tools/trace/live_names.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

constexpr std::size_t longest_reason = 160;

/// Keeps the records of a run in memory, with the names that a trace file would have.
class TraceInMemory final : public Sink {
 public:
  explicit TraceInMemory(const Names& names) : names_(names) {}

  void add(const Record& r) override {
    if (r.type != 0 && !trace_.types.contains(r.type)) trace_.types.emplace(r.type, names_.type_name(r.type));
    if (!r.path.empty() && !trace_.modules.contains(r.path)) trace_.modules.emplace(r.path, names_.module_name(r.path));
    bytes_.append(r.path).append(r.body);
    trace_.index.add(r);
    trace_.records.push_back(r);  // finish() lets its texts point to the copy
  }

  Trace finish(TraceHeader header, const MergedRun& run) {
    trace_.bytes = std::make_shared<const std::string>(std::move(bytes_));
    std::size_t at = 0;
    for (Record& r : trace_.records)
      for (std::string_view* text : {&r.path, &r.body}) {
        *text = std::string_view(*trace_.bytes).substr(at, text->size());
        at += text->size();
      }
    std::string plan;
    for (const Fault& fault : run.resolved()) plan += (plan.empty() ? "" : ",") + to_json(fault);
    trace_.header = std::move(header);
    trace_.digest = run.digest();
    trace_.trailer = TraceTrailer{trace_.records.size(), trace_.digest, "[" + plan + "]"};
    return std::move(trace_);
  }

 private:
  const Names& names_;
  std::string bytes_;
  Trace trace_;
};

/// Returns the trace of the replay, or the reason why there is none.
std::variant<Trace, std::string> trace_of_replay(const StoredRun& run) {
  auto read = load_recordings(run.path);
  if (auto* problem = std::get_if<std::string>(&read)) return std::move(*problem);
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) return reason_of(*problems);
  auto& [loaded, seed, recordings] = std::get<Recorded>(read);
  loaded.scenario.seed = seed;
  LiveNames names;
  TraceInMemory trace(names);
  faultline::Replay replay(loaded.scenario, loaded.deployment, std::move(recordings), {.sink = &trace});
  for (const Simulator* part : replay.parts()) names.watch(part);
  while (replay.step()) {}
  if (replay.divergence()) return reason_of(*replay.divergence(), run.path);
  return trace.finish({loaded.text, seed, run.trace.header.tool}, replay);
}

}  // namespace

StoredRun read_stored_run(const std::string& path) {
  std::error_code none;
  if (!std::filesystem::is_directory(path, none)) return {path, read_trace(path)};
  StoredRun run{path, {}, true};
  auto read = read_recordings(path);
  if (auto* problem = std::get_if<std::string>(&read)) {
    run.trace.problem = std::move(*problem);
    return run;
  }
  const auto& recordings = std::get<std::vector<Recording>>(read);
  run.trace = trace_of_recordings(recordings);
  run.why_no_replay = run.trace.problem ? "a recording is damaged" : why_no_replay(recordings.front());
  return run;
}

StoredRun completed_by_replay(StoredRun run) {
  if (!run.is_recorded || run.trace.problem || run.why_no_replay) return run;
  try {
    auto replayed = trace_of_replay(run);
    if (auto* trace = std::get_if<Trace>(&replayed)) run.trace = std::move(*trace);
    else run.why_no_replay = std::get<std::string>(std::move(replayed));
  } catch (const std::runtime_error& error) {
    run.why_no_replay = reason_of(error);
  }
  nodes::native_programs() = {};  // load_recordings() has set it
  return run;
}

std::optional<std::string> note_on_missing_events(const StoredRun& run) {
  if (!run.trace.missing) return {};
  const std::string why = run.why_no_replay ? " cannot be executed again, because " + printable(*run.why_no_replay)
                                            : " is not executed again";
  return "the run in " + run.path + why + ". " + *run.trace.missing;
}

std::string reason_of(const std::vector<Problem>& of_scenario) {
  const Problem& first = of_scenario.front();
  const std::string place = first.pointer.empty() ? "" : first.pointer + ": ";
  const std::string found = first.message.substr(0, first.message.find("; "));  // without what would be allowed
  return "this program does not accept the scenario (" + place + shortened(found, longest_reason) + ")";
}

std::string reason_of(const ReplayDivergence& divergence, const std::string& folder) {
  return "a replay by this program differs from the recordings at process " +
         std::to_string(index(divergence.process)) + " (" + divergence.what + "; `faultline replay " +
         faultline::quoted(folder) + "` says more)";
}

std::string reason_of(const std::runtime_error& of_execution) {
  return "its execution fails in this program (" + shortened(of_execution.what(), longest_reason) + ")";
}

}  // namespace faultline::tools
