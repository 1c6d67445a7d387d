#include "run/load/load_recordings.hpp"

#include <algorithm>

#include "nodes/native_program.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline {

std::string only_one_rank(const std::string& file) {
  return file + " is the recording of only one rank: give the directory that contains it";
}

/// The scenario says how many there are, unless each has its own rank.
static std::uint32_t count_processes(const std::vector<Recording>& of_ranks) {
  const auto is_shared = [](const Recording& r) {
    return !r.entries.empty() && std::holds_alternative<RecordingHead>(r.entries.front());
  };
  const RecordingHead& head = of_ranks.front().head;
  if (std::ranges::none_of(of_ranks, is_shared)) return head.ranks;
  return read_partly(head.scenario, "the recording").scenario.processes.count;
}

std::variant<std::vector<Recording>, std::string> read_recordings(const std::filesystem::path& folder) {
  std::vector<Recording> all;
  if (folder.extension() == ".recording" && std::filesystem::is_regular_file(folder))
    return only_one_rank(folder.string());
  if (!has_recordings(folder))
    return "there is no recording in \"" + folder.string() + "\": expected a directory that `faultline-mpi run FILE " +
           "--record DIR` created";
  for (std::uint32_t rank = 0; rank == 0 || rank < all[0].head.ranks; ++rank) {
    const std::string name = "rank-" + std::to_string(rank);
    std::error_code none;
    const bool has_ended = std::filesystem::exists(folder / (name + ".json"), none);  // it is written last
    Recording& r = all.emplace_back(read_recording(folder / (name + ".recording")));
    if (has_ended && r.cut_short && !r.is_damaged) {
      *r.cut_short +=
          ", although " + name + ".json says that the rank has ended (remove that file if an earlier run left it)";
      r.is_damaged = true;
    }
    if (r.problem) return *r.problem;
    const auto& [first, head] = std::pair(all[0].head, r.head);
    if (head.rank != rank || head.ranks != first.ranks || head.scenario != first.scenario || head.seed != first.seed)
      return "the recordings in " + folder.string() + " are from different runs: rank " + std::to_string(rank) +
             " does not match rank 0";
  }
  const std::uint32_t processes = count_processes(all);
  if (processes == all.size()) return all;
  if (auto split = split_by_process(std::move(all), processes)) return std::move(*split);
  return "the recordings in " + folder.string() + " are damaged: a rank has entries of a process that it does not run";
}

std::variant<Recorded, std::string, std::vector<Problem>> load_recordings(const std::string& folder) {
  auto read = read_recordings(folder);
  if (auto* problem = std::get_if<std::string>(&read)) return std::move(*problem);
  auto& recordings = std::get<std::vector<Recording>>(read);
  if (const auto why = why_no_replay(recordings[0]))
    return "the run in " + folder + " cannot be executed again, because " + *why;
  const RecordingHead head = recordings[0].head;
  nodes::native_programs() = {nodes::NativePrograms::Mode::Replay, folder};
  auto scenario = load_text(migrate_stored_scenario(head.scenario, head.tool), folder);
  if (auto* problems = std::get_if<std::vector<Problem>>(&scenario)) return std::move(*problems);
  Loaded& loaded = std::get<Loaded>(scenario);
  if (head.ranks != loaded.scenario.processes.count)
    return "the recordings are from " + std::to_string(head.ranks) + " ranks, and their scenario has " +
           std::to_string(loaded.scenario.processes.count) + " processes";
  return Recorded{std::move(loaded), head.seed, std::move(recordings)};
}

}  // namespace faultline
