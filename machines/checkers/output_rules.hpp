// output_rules.hpp: checks AGREES and EXCLUSIVE, the rules over the lines that machines log.
//
// A rule holds only if the run could have shown its violation. Two machines must have logged the same key of each text
// in "agree". An exclusive role needs two machines that could take it, and one that held it for some time. A role that
// begins and ends in one write reveals buffered output, so the times of that machine's lines prove nothing.
#pragma once
#include <map>
#include <set>
#include <tuple>

#include "check/check.hpp"
#include "machines/computer/ports.hpp"

namespace faultline {

class OutputRules {
 public:
  void see(const Observation&, Tally&);
  void crash(ProcessId);
  void finish(Tally&) const;

 private:
  struct FirstLine {
    std::string machine, rest;
  };
  /// A role belongs to the command that logged it.
  struct Holder {
    ProcessId machine;
    std::optional<std::uint32_t> command;
    Time since;
    std::uint64_t write;
    bool can_end;
  };
  struct Role {
    std::set<ProcessId> candidates;
    std::map<std::string, std::vector<Holder>> holders;  ///< by key
    std::uint64_t times_taken = 0;
    std::uint64_t times_left_at_once = 0;  ///< by an exit, which flushes buffered output
  };
  /// It counts at the end of the run, if the output of neither machine has turned out to be buffered.
  struct Overlap {
    std::string role;
    ProcessId first, second;
    std::uint64_t record;
    std::optional<std::uint64_t> certain_at;
    Violation violation;
  };

  void compare_line(const Observation&, const MachineReport::WroteAgreedText&, Tally&);
  void take_role(const Observation&, const MachineReport::WroteExclusiveText&);
  void leave_role(const Observation&, const MachineReport::WroteExclusiveText&);
  void end_command(const Observation&, std::uint32_t command);
  void finish_roles(Tally&) const;

  std::map<ProcessId, std::string> names_;
  std::map<std::pair<std::string, std::string>, bool> was_compared_;                    // by group and text
  std::map<std::tuple<std::string, std::string, std::string>, FirstLine> first_lines_;  // by group, text and key
  std::map<std::string, Role> roles_;                                                   // by the text that begins it
  std::vector<Overlap> overlaps_;                                                       // one for each role and pair
  std::set<ProcessId> buffered_;
};

}  // namespace faultline
