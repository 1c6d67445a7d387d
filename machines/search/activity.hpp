// activity.hpp: the trigger events and coverage features of a run of machines.
#pragma once
#include <map>

#include "faults/plan/machine_activity.hpp"
#include "faults/search/aim_survey.hpp"
#include "machines/search/call_watch.hpp"
#include "machines/search/syscall_watch.hpp"
#include "sim/engine/observer.hpp"

namespace faultline {

inline constexpr std::string_view packet_of_stream = "IpPacket::Data";

/// The longest part of a line or a path that has no word with a digit, cut to 60 characters. Texts with the same part
/// are of one kind.
std::string_view steady_part_of(std::string_view text);
/// The same for a path, but of its file name if possible, so that the files of one directory are of different kinds.
std::string_view steady_part_of_path(std::string_view path);

class MachineActivityWatch final : public Sink, public Observer {
 public:
  /// The scenario must outlive it. `seed` chooses among the moments of a feature.
  explicit MachineActivityWatch(const Scenario&, std::uint64_t seed = 0);
  void add(const Record&) override;
  void observe(const Observation&) override;
  void observe_mark(const MarkObservation&) override;
  void observe_file_change(const FileChange&) override;
  void observe_call(const CallEvent& call) override { calls_.see(call); }
  void observe_syscall(const SyscallEvent&) override;
  const SyscallWatch& syscalls() const { return syscalls_; }
  const std::map<std::string, TriedAction>& operator_actions() const { return actions_; }
  MachineActivity sample() const;
  std::size_t count_started_client_groups() const { return first_packets_.size(); }
  /// The features: each `sometimes` assertion that held, and each kind of log line or event that followed a fault.
  std::vector<Sighting> take_sightings() { return sampler_.take(); }
  bool has_thread_stalled() const { return has_thread_stalled_; }

 private:
  struct Group {
    std::string name;
    bool is_client, is_under_test;
    bool is_warming_up;  ///< the first run of a test suite gets no faults
  };

  void add_note(const Record&);
  void add_event(TriggerEvent, std::string_view text, Time, ProcessId);
  void see_feature(Aspect, std::uint64_t hash, Time, ProcessId);
  std::optional<Time> beginning_of_clients() const;

  const Scenario& scenario_;   // whose end changes when a snapshot resumes as a longer run
  std::vector<Group> groups_;  // by process
  std::vector<std::uint32_t> types_with_data_, types_of_connect_;
  std::optional<Time> first_client_packet_;
  std::vector<Time> answers_, packets_;
  std::map<std::string, Time> first_packets_;  // by the name of a group of clients
  std::map<std::pair<TriggerEvent, std::string>, std::vector<Time>> moments_;
  bool has_thread_stalled_ = false, has_fault_begun_ = false;
  Draws draws_;
  SightingSampler sampler_;
  CallWatch calls_;
  SyscallWatch syscalls_;
  std::map<std::string, TriedAction> actions_;
};

/// Appends the kinds of a run with faults that `known` lacks, up to a limit.
void add_new_kinds_of_moment(MachineActivity& known, const MachineActivity& later);

}  // namespace faultline
