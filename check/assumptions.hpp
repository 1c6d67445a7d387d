// assumptions.hpp: decides, from the facts of a run that has ended, which assumptions of the system model held, and
// which events were early enough that their consequences should have happened.
#pragma once
#include <string>

#include "sim/engine/facts.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline {

std::size_t faulty(const RunFacts&);                             ///< the number of processes that are not correct
std::size_t faulty_among(const RunFacts&, std::uint32_t count);  ///< the same for the first `count` processes
bool is_correct(const RunFacts&, ProcessId);                     ///< false if there is no such process
/// Is the process correct, and did it never crash? In fail-recovery, only the requests of such a process are
/// guaranteed.
bool was_always_up(const RunFacts&, ProcessId);

/// Returns the assumptions that held on this run:
///   Fair        every cut and pause ended, every link delivered some messages, the network lost at most half of all
///               messages, and it changed no message
///   Synchrony   failure detectors had a delay bound, no delay and no stall was longer, all messages arrived, and all
///               clocks were exact
///   Gst         the last disturbance was at least patience() ago, no message was lost since, and the failure detectors
///               waited as long as any message took
///   Majority    fewer than half of the processes are faulty, or of the members if the protocol has members
///   OneCorrect  at least one process is correct
///   Recovery    no disk failed or was damaged
///   Lossless    no message between correct processes was lost or corrupted
///   Stop        no process restarted
///   Luck        no event was left at the end
///   Tolerated   no more processes are faulty than the stack tolerates
///   Honest      no more processes lie than the stack tolerates
///   BlindSchedule  always, because the simulated network knows no coin
Needs held(const RunFacts&);
/// `missing` has assumptions that did not hold. Would they have held if the run had been longer?
bool would_hold(const RunFacts&, Needs missing);
/// The names of these assumptions, as reports have them: "fair links", "majority", ...
std::vector<std::string_view> names_of(Needs);
/// Says why these assumptions did not hold: a clause for each, with numbers.
std::string why_not(const RunFacts&, Needs missing);

/// Events in this time before the end are too young to have consequences. It is the longest of: 20 % of the run, unless
/// the run was extended; ten times the worst delay since the last disturbance; two such delays for each process. If the
/// delay bound of the failure detectors is longer than the worst delay, it counts instead.
Duration grace(const RunFacts&);
/// Is `t` at least grace() before the end? Always true if no event was left at the end.
bool is_old(const RunFacts&, Time t);
/// How often a message must be sent over the worst link until it and its acknowledgement have arrived. One message in a
/// million needs more tries. The result is between 3 and 10,000.
std::uint64_t tries(const RunFacts&);
/// Something that should happen counts as missing this long after its cause and after the last disturbance. It is the
/// longest of: grace(); tries() times the longest timer that a process has set; ten bursts of loss.
Duration patience(const RunFacts&);
/// patience() without the share of the run: the longest wait that the delays, timers and losses of the run explain.
Duration response_bound(const RunFacts&);
/// Are `cause` and the last disturbance at least patience() before the end? Always true if no event was left at the
/// end.
bool is_missing(const RunFacts&, Time cause);
/// Is `t` in the last slice of the run, in which a failure detector may not change its output any more? That slice is
/// the last 10 % of the time since the last disturbance. Always false if no event was left at the end.
bool is_late(const RunFacts&, Time t);

}  // namespace faultline
