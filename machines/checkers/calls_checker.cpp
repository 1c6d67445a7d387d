// The checker of CALLS. It sees the calls of all ranks, so it finds a mismatch that no single rank would notice.
#include <algorithm>

#include "check/check.hpp"
#include "check/machines/default_checks.hpp"
#include "machines/computer/ports.hpp"
#include "machines/mpi/messages.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

class MpiCallsChecker final : public Checker {
 public:
  explicit MpiCallsChecker(std::uint32_t) {}

  void see(const Observation& o) override {
    Rank& rank = ranks_[o.process];
    if (const auto* boot = o.as<MachineReport::Booted>()) rank.name = boot->machine;
    if (const auto* call = o.as<MpiReport::Called>()) see_call(o, *call, rank);
    if (const auto* end = o.as<MachineReport::Ended>(); end && end->status == 0 && !end->is_setup) see_exit(o, rank);
  }

  Tally finish(const RunFacts& run) override {
    const auto has_finalized = [](const auto& entry) { return entry.second.has_finalized; };
    if (!std::ranges::all_of(ranks_, has_finalized)) return std::move(tally_);
    if (collectives_.empty()) {
      if (run.lossless) judge_unfinished_messages();
      return std::move(tally_);
    }
    const Collective& first = collectives_.begin()->second;
    tally_.broken_by_cause(
        check, first.record,
        {"collective-incomplete",
         "{} called {}, but {} of the {} ranks of the communicator finalized without it",
         {first.rank, located(first.call), static_cast<std::uint64_t>(first.call.value - first.ranks),
          static_cast<std::uint64_t>(first.call.value)}});
    return std::move(tally_);
  }

 private:
  static constexpr std::string_view check = property_of_mpi_calls.check;

  struct Rank {
    std::string name{};
    bool has_initialized = false, has_finalized = false;
    std::map<ProcessId, std::uint64_t> sent{}, received{};  // messages, by peer; known once it finalizes
    std::string left_receive{};
    std::uint64_t last_call = 0;  // its record
  };
  /// The first call of a collective that some ranks have yet to enter.
  struct Collective {
    std::string rank;
    MpiReport::Called call;
    std::uint64_t record;
    std::int32_t ranks = 0;
  };

  static std::string located(const MpiReport::Called& call) {
    return call.place.empty() ? call.text : call.text + " at " + call.place;
  }

  void see_call(const Observation& o, const MpiReport::Called& call, Rank& rank) {
    using enum nodes::FrameKind;
    tally_.judged(check);
    if (call.kind == Initialized) rank.has_initialized = true;
    if (call.kind == Finalized) rank.has_finalized = true;
    rank.last_call = o.record;
    const ProcessId peer{static_cast<std::uint32_t>(call.value)};
    if (call.kind == SentInAll) rank.sent[peer] = call.number;
    if (call.kind == ReceivedInAll) rank.received[peer] = call.number;
    if (call.kind == LeftReceive) rank.left_receive = call.text;
    if (call.kind == EnteredCollective) see_collective(o, call, rank);
    if (call.kind == Unsupported)
      tally_.open_by_cause(check, Reason::Gap, call.text, [&] {
        return rank.name + " called " + located(call) + ", which Faultline does not support";
      });
    if (call.kind == Misused || (call.kind == Aborted && call.value != 0))
      tally_.broken_by_cause(check, o.record,
                             {call.kind == Misused ? "mpi-error" : "mpi-abort",
                              call.kind == Misused ? "{} failed in {}" : "{} called {}",
                              {rank.name, located(call)},
                              call.text.substr(0, call.text.find('('))});
  }

  void see_collective(const Observation& o, const MpiReport::Called& call, const Rank& rank) {
    const auto entry =
        collectives_.try_emplace({call.number, call.communicator}, Collective{rank.name, call, o.record}).first;
    Collective& first = entry->second;
    if (call.text != first.call.text)
      tally_.broken_by_cause(check, o.record,
                             {"collectives-differ",
                              "{} called {}, but at this point of the communicator's collectives {} called {}",
                              {rank.name, located(call), first.rank, located(first.call)}});
    if (++first.ranks == call.value) collectives_.erase(entry);
  }

  /// MPI 3.1, section 8.7: all communication must be complete before MPI_Finalize.
  void judge_unfinished_messages() {
    const auto blame = [&](const Rank& rank, const std::string& what, const char* cause) {
      tally_.broken_by_cause(
          check, rank.last_call,
          {default_checks::unreceived, "{} finalized {}; --allow-unreceived accepts that", {rank.name, what}, cause});
    };
    for (const auto& [from, sender] : ranks_) {
      for (const auto& [to, sent] : sender.sent)
        if (Rank& receiver = ranks_.at(to); sent > receiver.received[from])
          blame(receiver,
                "without receiving " + std::to_string(sent - receiver.received[from]) + " of the messages of " +
                    sender.name,
                "message");
      if (!sender.left_receive.empty())
        blame(sender, "while a receive for " + sender.left_receive + " was pending", "receive");
    }
  }

  void see_exit(const Observation& o, const Rank& rank) {
    if (!rank.has_initialized)
      tally_.open(check, Reason::Gap, [&] {
        return rank.name + " never called MPI_Init of Faultline's libmpi; link the program dynamically with Open MPI";
      });
    else if (!rank.has_finalized)
      tally_.broken_by_cause(check, o.record,
                             {"not-finalized", "{} exited at {} without MPI_Finalize", {rank.name, o.at}});
  }

  std::map<ProcessId, Rank> ranks_;
  std::map<std::pair<std::uint64_t, std::uint64_t>, Collective> collectives_;  // by number and communicator
  Tally tally_;
};

}  // namespace

void know_mpi_checker() {
  know_checker(algorithm_of_mpi_machines, [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<MpiCallsChecker>(processes);
  });
}

}  // namespace faultline
