#include "check/judge/broken_properties.hpp"

namespace faultline::predicted {
namespace {

using enum Assumption;

/// A property that is violated without an assumption, and the reason. The rules of `Synchrony` also hold for other
/// assumptions if the algorithm uses a failure detector that makes mistakes without them.
struct BrokenProperty {
  Assumption without;
  std::string_view check, why;
};

constexpr std::string_view not_waited_for = "others do not wait for a reported process, and it decides differently";
constexpr std::string_view forgotten_vote = "a process that has lost its vote votes differently";
constexpr std::string_view forgotten_value = "processes that have lost a write return an older value";
constexpr std::string_view not_written = "a write does not wait for a reported process, which returns an older value";
constexpr std::string_view lost_vote = "a majority that has lost its votes votes again, and differently";
constexpr std::string_view two_quorums = "two quorums may have only Byzantine nodes in common, who support both values";
constexpr std::string_view too_many_liars =
    "with so many Byzantine nodes, the others mistake their proposal for that of an honest process";
constexpr std::string_view denied_write = "Byzantine nodes confirm a write to the writer, and deny it to a reader";
constexpr BrokenProperty broken_properties[] = {
    {Synchrony, "FD-ACC", "a live process that is not heard in time is reported"},
    {Synchrony, "LE-ACC", "if a leader is not heard in time, a second one is elected"},
    {Synchrony, "CAGR", not_waited_for},
    {Synchrony, "CUAGR", not_waited_for},
    {Synchrony, "REGULAR", not_written},
    {Synchrony, "ORDER", not_written},
    {Synchrony, "LIN", not_written},
    {Synchrony, "TRB-VALID", "a live sender is reported, and all give up its message"},
    {Synchrony, "GM-ACC", "a live process is reported and excluded"},
    {Synchrony, "TO", "others do not wait for a reported process, and it decides on another batch"},
    {Synchrony, "AC-ABORT", "a live process is reported, and all abort"},
    {Synchrony, "AC-AGR", "processes that report each other decide alone"},
    {Lossless, "NODUP", "a message that the network duplicates is delivered again"},
    {Stop, "NODUP", "a process that has lost its state delivers messages again"},
    {Stop, "ATMOST1", "a process that has lost its state delivers messages again"},
    {Stop, "LOG-AGREE", "a process that has lost its log commits other commands at the same positions"},
    {Stop, "LINKFIFO", "a process that has lost its sequence numbers starts with the first one again"},
    {Stop, "FIFO", "a process that has lost its sequence numbers starts with the first one again"},
    {Stop, "CAUSAL", "a process that has lost its state does not list the messages that it delivered"},
    {Stop, "TO", "a process that has lost its state starts with the first round again"},
    {Stop, "UTO", "a process that has lost its state starts with the first round again"},
    {Stop, "FD-ACC", "links mistake new sequence numbers for old ones, so a live process is not heard and is reported"},
    {Stop, "LE-ACC", "a live leader is not heard, and a second one is elected"},
    {Stop, "CINT", "a process that has lost its decision receives it again"},
    {Stop, "CAGR", forgotten_vote},
    {Stop, "CUAGR", forgotten_vote},
    {Stop, "AC-INT", "a process that has lost its decision decides again"},
    {Stop, "AC-AGR", "a process that has lost the votes aborts a transaction that others have committed"},
    {Stop, "EC-MONO", "a process that has lost its epoch starts an older one"},
    {Stop, "SAFE", forgotten_value},
    {Stop, "REGULAR", forgotten_value},
    {Stop, "ORDER", forgotten_value},
    {Stop, "LIN", forgotten_value},
    {Stop, "GM-MONO", "a process that has lost its view starts with the first one again"},
    {Stop, "TRB-VALID", "a live sender is not heard and is reported"},
    {Stop, "GM-ACC", "a restarted process is not heard and hears nobody, so live processes are excluded"},
    {Stop, "CONVERGE", "others mistake the updates of a restarted process for duplicates, and see only later ones"},
    {Stop, "VALUE", "a replica counts updates as seen that it has lost or never received"},
    {Stop, "CLOCK", "a process that has lost its clock starts at 0 again"},
    {Stop, "CONCURRENT", "others have seen events with the numbers that a restarted process assigns to its new ones"},
    {Stop, "HLC-NEAR", "a process that has lost its clock does not remember that other clocks are ahead"},
    {Stop, "SNAP-CUT", "the links of a restarted process do not keep the order of messages"},
    {Stop, "SNAP-TOTAL", "a process that has lost its balance starts with its initial money again"},
    {Storage, "NODUP", "a process that has lost its log delivers messages again"},
    {Storage, "REGULAR", forgotten_value},
    {Storage, "CUAGR", lost_vote},
    {Storage, "UTO", "a process that has lost its log starts with the first round again"},
    {Storage, "EC-MONO", "a process that has lost its epoch starts an older one"},
    {Storage, "EP-ABORT", "a process that has lost its epochs ends them again"},
    {Honesty, "CONSIST", two_quorums},
    {Honesty, "CAGR", two_quorums},
    {Honesty, "CVALID", too_many_liars},
    {Honesty, "LOG-AGREE", two_quorums},
    {Honesty, "CSVAL", too_many_liars},
    {Honesty, "EP-AGR", two_quorums},
    {Honesty, "EP-LOCK", two_quorums},
    {Honesty, "SAFE", denied_write},
    {Honesty, "REGULAR", denied_write},
    {Honesty, "ORDER", denied_write},
    {Honesty, "BLD-PUTSCH", "the others join the complaints of f + 1 Byzantine nodes"},
    {Storage, "AC-INT", "a process that has lost its log decides again"},
    {Storage, "AC-AGR", "a process that has lost its log aborts a transaction that others have committed"},
    {Storage, "LIN", "a result that a client has received is undone"},
    {Storage, "LOG-AGREE", lost_vote},
    {Storage, "SM-SAME", "different logs give the state machines different commands"},
    {Storage, "TX-ATOMIC", "a process that has lost its log aborts a transaction that others have committed"},
    {Storage, "TX-TOTAL", "a lost balance starts at its initial value again"},
    {Storage, "FRESH", "replicas that have lost a value respond without it"},
    {Storage, "DURABLE",
     "all copies of a value are lost, or a client that has lost its disk assigns it an old version"},
    {Storage, "KEPT", "more disks have lost their blocks than the code can replace"},
    {Storage, "CONVERGE", "a process that has lost its updates reuses their numbers for other updates"},
    {Storage, "VALUE", "a process that has lost its updates reuses their numbers for other updates"},
    {Storage, "MERGE", "a process that has lost its updates reuses their names for other updates"},
    {Storage, "RAFT-ELECTION", lost_vote},
    {Storage, "RAFT-MATCH", "two leaders of one term write different entries at one index"},
    {Storage, "RAFT-COMPLETE", "a process that has lost committed entries is elected"},
    {Storage, "RAFT-SAFETY", "a leader that lacks committed entries overwrites them"},
};

}  // namespace
}  // namespace faultline::predicted

std::string_view faultline::why_property_breaks(Assumption without, std::string_view check) {
  for (const auto& rule : predicted::broken_properties)
    if (rule.without == without && rule.check == check) return rule.why;
  return {};
}
