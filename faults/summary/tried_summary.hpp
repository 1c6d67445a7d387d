// tried_summary.hpp: what a campaign has tried, and what it has not, by name. All numbers count runs.
#pragma once
#include "faults/summary/tried.hpp"

namespace faultline {

struct TriedSummary {
  struct MarkRow {
    MarkKind kind{};
    std::string name;
    std::string place;  ///< such as "raft.cpp:17"; empty for the mark of a program
    std::uint64_t reached = 0, was_true = 0;
  };
  struct MessageRow {
    std::string type;  ///< such as "Raft::Vote"
    std::uint64_t sent = 0;
    std::string algorithm{};  ///< the first one that lists it
  };
  struct FaultRow {
    std::string kind;  ///< such as "crash"
    std::uint64_t planned = 0, had_effect = 0;
    bool only_ends_others = false;  ///< such as "heal"; a random plan says this with the "for" of the other fault
  };
  struct LineRow {
    std::string sentence;  ///< such as "process 2 crashes"
    std::uint64_t had_effect = 0;
  };
  /// The marks of the algorithms that have run, and those that are in no algorithm, such as in a free function.
  std::vector<MarkRow> marks;
  std::vector<MessageRow> messages;  ///< all that these algorithms list
  std::vector<FaultRow> faults;      ///< all kinds
  std::vector<LineRow> plan;         ///< all lines of the plan that the user gave
  TriedCalls calls{};
};

TriedSummary summarize_tried(const TriedByCampaign&, std::span<const Fault> own_plan);

}  // namespace faultline
