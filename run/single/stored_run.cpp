#include "run/single/stored_run.hpp"

#include <fstream>

#include "nodes/native_program.hpp"
#include "run/load/load_recordings.hpp"
#include "run/single/crash_guard.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/fault.hpp"
#include "sim/recording/recorded_trace.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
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
    keep_texts(trace_, std::move(bytes_));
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

bool file_begins_with(const std::string& file, std::string_view letters) {
  std::error_code none;
  if (!std::filesystem::is_regular_file(file, none)) return false;  // reading would empty a pipe
  std::ifstream in(file, std::ios::binary);
  std::string begin(letters.size(), '\0');
  return in.read(begin.data(), std::ssize(begin)) && begin == letters;
}

/// Returns the reason if the replay crashes or finds a divergence.
std::optional<std::string> replay_guarded(const std::string& folder,
                                          const std::function<std::optional<ReplayDivergence>()>& replay) {
  std::optional<ReplayDivergence> divergence;
  std::optional<std::string> crash;
  if (auto trouble = guarded([&] { crash = rehearsed([&] { divergence = replay(); }); })) return trouble;
  if (!divergence) return {};
  return crash ? "a replay by this program crashes (" + *crash + ")" : reason_of(*divergence, folder);
}

}  // namespace

bool is_stored_run(const std::string& path) {
  return has_recordings(path) || file_begins_with(path, "FAULTLIN") || file_begins_with(path, "FAULTREC");
}

std::optional<std::string> try_replay(const std::string& folder,
                                      const std::function<std::optional<ReplayDivergence>(Recorded&)>& replay) {
  std::optional<std::string> why;
  try {
    auto read = load_recordings(folder);
    if (const auto* problem = std::get_if<std::string>(&read)) why = *problem;
    else if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) why = reason_of(*problems);
    else why = replay_guarded(folder, [&] { return replay(std::get<Recorded>(read)); });
  } catch (const std::runtime_error& error) {
    why = reason_of(error);
  }
  nodes::native_programs() = {};  // load_recordings() has set it
  return why;
}

StoredRun read_stored_run(const std::string& path) {
  if (file_begins_with(path, "FAULTREC")) {
    StoredRun single{path, {}};
    single.trace.problem = only_one_rank(path);
    return single;
  }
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
  run.why_no_replay = why_no_replay(recordings.front());
  return run;
}

StoredRun completed_by_replay(StoredRun run) {
  if (!run.is_recorded || run.trace.problem || run.why_no_replay) return run;
  run.why_no_replay = try_replay(run.path, [&](Recorded& recorded) {
    auto& [loaded, seed, recordings] = recorded;
    loaded.scenario.seed = seed;
    LiveNames names;
    TraceInMemory trace(names);
    faultline::Replay replay(loaded.scenario, loaded.deployment, std::move(recordings), {.sink = &trace});
    for (const Simulator* part : replay.parts()) names.watch(part);
    while (replay.step()) {}
    if (!replay.divergence()) run.trace = trace.finish({loaded.text, seed, run.trace.header.tool}, replay);
    return replay.divergence();
  });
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
  return "this program does not accept the scenario (" + place + shortened(first.message, longest_reason) + ")";
}

std::string reason_of(const ReplayDivergence& divergence, const std::string& folder) {
  return "a replay by this program differs from the recordings at process " +
         std::to_string(index(divergence.process)) + " (" + divergence.what + "; `faultline replay " +
         faultline::quoted(folder) + "` shows details)";
}

std::string reason_of(const std::runtime_error& of_execution) {
  return "its execution fails in this program (" + shortened(of_execution.what(), longest_reason) + ")";
}

}  // namespace faultline
