// machine_activity.hpp: finds the moments of a run of machines at which faults can aim.
#pragma once
#include <map>

#include "faults/machine_plan.hpp"
#include "sim/engine/observer.hpp"

namespace faultline {

inline constexpr std::string_view packet_of_stream = "IpPacket::Data";

/// The longest part of a line or a path that has no word with a digit, cut to 60 characters. Texts with the same part
/// are of one kind.
std::string_view steady_part_of(std::string_view text);

class MachineActivityWatch final : public Sink {
 public:
  /// The scenario must live longer than the watch.
  explicit MachineActivityWatch(const Scenario&);
  void add(const Record&) override;
  MachineActivity sample() const;
  bool has_thread_stalled() const { return has_thread_stalled_; }

 private:
  void add_note(const Record&);
  std::optional<Time> beginning_of_clients() const;

  const Time finale_;
  std::vector<const MachineGroup*> groups_;  // by process
  std::vector<std::uint32_t> types_with_data_;
  std::vector<Time> answers_, packets_;
  std::map<std::string, Time> first_packets_;  // by the name of a group of clients
  std::map<std::pair<TriggerEvent, std::string>, std::vector<Time>> moments_;
  bool has_thread_stalled_ = false;
};

/// Appends the kinds of a run with faults that `known` lacks, up to a limit.
void add_new_kinds_of_moment(MachineActivity& known, const MachineActivity& later);

}  // namespace faultline
