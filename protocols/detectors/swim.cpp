// SWIM, a failure detector for large groups (Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style
// Process Group Membership Protocol", DSN 2002; with the suspicion mechanism of section 4.2).
//
// Model: fail-noisy. Guarantees EPFD1 for any number of crashes. Guarantees EPFD2 soon after delays are bounded,
// because a suspected process gets more time to object each time that a report was wrong. Cost: 2 messages for each
// process in each period, however large the group is. In a large group, e/(e - 1) = 1.58 periods pass on average until
// a process notices a crash.
//
// In each period, a process pings one other process. If no acknowledgement comes, it asks some others to ping that
// process too. If nobody gets an answer until the end of the period, the process is suspected. It has some periods to
// prove that it is alive, and then it counts as faulty. All messages carry the news of who is suspected, faulty or
// alive.
//
// Incarnation numbers order the news about a process. Only the process itself raises its number, when it hears that
// others suspect it.
//
// `lifeguard` adds Lifeguard (Dadgar, Phillips and Currey, "Lifeguard: Local Health Awareness for More Accurate Failure
// Detection", 2018, section IV), against a slow process that reports healthy ones:
// - A process counts signs that it is slow itself (the local health multiplier), and then waits longer for answers.
// - The time to object is 6 times as long. It shrinks to the usual time if 3 more processes have no answer either.
// - A suspected process hears of the suspicion with each ping (the buddy system). This holds also without `lifeguard`.
//
// Differences from the papers:
// - A process that counts as faulty is still pinged, and can come back with a higher incarnation number. In the paper
//   it has left the group, but an eventually perfect detector must correct its mistakes.
// - For the same reason, the time to object grows by one period after a wrong report.
// - A message carries all recent news, and not only as much as fits into a packet.
// - Lifeguard has the rules and the constants of its paper. Those of the library memberlist differ: its multiplier ends
//   at 7, does not lengthen the time-out of a ping, and grows only by the helpers that stay silent; its K is 2 in a
//   LAN.
// - With Lifeguard, a failed ping to a process that counts as faulty is no sign of bad health. In a group of 3 or 4
//   processes, K is N - 2. A helper says that it has no answer early enough for the end of the period.
// - With Lifeguard, the names of the processes that have a suspicion travel in a message of their own.
#include <algorithm>
#include <array>
#include <bit>

#include "protocols/detectors/ports.hpp"
#include "protocols/detectors/unpinged_processes.hpp"
#include "protocols/gossip/random_others.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct Swim {
  using Port = EventuallyPerfectFailureDetector;
  static constexpr About about{.title = "SWIM",
                               .source = "Das, Gupta and Motivala, DSN 2002",
                               .model = Model::FailNoisy,
                               .tolerates = "N",
                               .messages = "2",
                               .steps = "",
                               .needs = Needs::Gst,
                               .summary =
                                   "Pings one random process in each period. Suspicions are piggybacked on the pings, "
                                   "and a suspected process can refute them.",
                               .known_as = "Lifeguard, gossip membership"};

  enum class Status : std::uint8_t { Alive, Suspected, Faulty };
  /// What a process believes of another one. Of two opinions, the larger one is right.
  struct Opinion {
    std::uint64_t incarnation = 0;
    Status status = Status::Alive;
    auto operator<=>(const Opinion&) const = default;
  };
  using News = std::map<ProcessId, Opinion>;

  struct Ping {
    ProcessId asking;      // gets the acknowledgement, perhaps through another process
    std::uint64_t number;  // of its period
    News news;
  };
  struct PingRequest {
    ProcessId target;
    std::uint64_t number;
    News news;
  };
  struct Ack {
    ProcessId asking, target;
    std::uint64_t number;
    News news;
  };
  /// Lifeguard: a helper has got no answer from the target.
  struct Nack {
    std::uint64_t number;
  };
  /// Lifeguard: the processes whose own pings to `suspect` have failed.
  struct Confirm {
    ProcessId suspect;
    std::uint64_t incarnation;
    std::set<ProcessId> witnesses;
  };
  struct Period {};
  struct NoAnswer {
    std::uint64_t number;
  };
  struct NackDue {
    ProcessId asking;
    std::uint64_t number;
  };
  using Messages = types<Ping, PingRequest, Ack, Nack, Confirm>;
  using Timers = types<Period, NoAnswer, NackDue>;

  /// What a process knows only with Lifeguard.
  struct Guard {
    std::uint64_t health = 0;                              // the local health multiplier; 0 is best
    std::uint64_t extra_periods = 0;                       // for which the present ping still waits
    std::set<ProcessId> silent_helpers;                    // of the present ping
    std::set<std::pair<ProcessId, std::uint64_t>> helped;  // requests of others without an answer, with their numbers
    std::map<ProcessId, std::set<ProcessId>> witnesses;    // by suspected process
  };
  static constexpr std::uint64_t worst_health = 8;      // S in the paper of Lifeguard
  static constexpr std::uint64_t longest_factor = 6;    // beta
  static constexpr std::size_t most_confirmations = 3;  // K

  Param<Duration> period{100ms,
                         "The ping interval, above 0, within which the response must arrive. A crash is noticed after "
                         "1.6 periods on average."};
  Param<Duration> timeout{30ms,
                          "The ping timeout, after which a process asks others to ping its target too. It should be "
                          "slightly longer than a round trip, and must be shorter than the period."};
  Param<std::uint64_t> helpers{3,
                               "The number of processes asked to ping indirectly. They compensate for lost messages."};
  Param<std::uint64_t> suspicion{
      5,
      "The number of periods in which a process can refute a suspicion before it is reported. Updates need about log2 "
      "N periods to reach all N processes, so a large group needs more. The number grows by one after a false report."};
  Param<bool> lifeguard{false,
                        "Whether a process that appears to be slow itself pings up to 9 times as slowly, and an "
                        "unconfirmed suspicion lasts 6 times as long. Fewer healthy processes are then reported."};
  News opinions;                               // no entry: alive, in incarnation 0
  std::map<ProcessId, std::uint64_t> fresh;    // how often the opinion of a process is still sent
  std::map<ProcessId, std::uint64_t> periods;  // that a suspected process has left
  std::uint64_t wrong_reports = 0;             // periods in which there was one
  bool was_wrong = false;                      // in this period
  UnpingedProcesses targets;                   // each round pings every other process once (section 4.3)
  std::uint64_t number = 0;                    // of this period
  std::optional<ProcessId> unanswered;         // the target of this period, until it answers
  Guard guard;

  void on(Context& epfd, const Start&) { epfd.set_timer(period, Period{}); }
  void on(Context& epfd, const Period&) {
    epfd.set_timer(period, Period{});
    wrong_reports += std::exchange(was_wrong, false);
    const bool is_ping_over = guard.extra_periods == 0;
    if (!is_ping_over) --guard.extra_periods;
    else if (unanswered) suspect(epfd, *unanswered);
    for (ProcessId q : end_suspicions()) learn(epfd, q, {opinions[q].incarnation, Status::Faulty});
    if (epfd.N() == 1 || !is_ping_over) return;
    unanswered = targets.take(epfd);
    ++number;
    guard.extra_periods = guard.health;
    guard.silent_helpers.clear();
    send(epfd, *unanswered, Ping{epfd.self(), number, news_for(*unanswered)});
    epfd.set_timer(*timeout * static_cast<std::int64_t>(guard.health + 1), NoAnswer{number});
  }
  void on(Context& epfd, const NoAnswer& t) {
    if (!unanswered || t.number != number) return;
    for (ProcessId q : choose_helpers(epfd, *unanswered)) {
      send(epfd, q, PingRequest{*unanswered, number, news_for(q)});
      if (*lifeguard && opinions[q].status != Status::Faulty) guard.silent_helpers.insert(q);
    }
  }
  void on(Context& epfd, ProcessId from, const PingRequest& m) {
    learn(epfd, m.news);
    send(epfd, m.target, Ping{from, m.number, news_for(m.target)});
    if (!*lifeguard) return;
    guard.helped.emplace(from, m.number);
    epfd.set_timer(std::min(*timeout, *period - *timeout) * 4 / 5, NackDue{from, m.number});
  }
  void on(Context& epfd, ProcessId from, const Ping& m) {
    learn(epfd, m.news);
    send(epfd, from, Ack{m.asking, epfd.self(), m.number, news_for(from)});
  }
  void on(Context& epfd, ProcessId, const Ack& m) {
    learn(epfd, m.news);
    if (m.asking != epfd.self()) {
      guard.helped.erase({m.asking, m.number});
      send(epfd, m.asking, Ack{m.asking, m.target, m.number, news_for(m.asking)});
    } else if (m.number == number && unanswered) {
      unanswered.reset();
      if (guard.health > 0) --guard.health;
    }
  }
  void on(Context& epfd, const Joined&) {
    for (const auto& [q, opinion] : opinions)
      if (opinion.status == Status::Faulty) epfd.trigger(EventuallyPerfectFailureDetector::Suspect{q});
  }

  // ---- Lifeguard
  void on(Context& epfd, const NackDue& t) {
    if (guard.helped.erase({t.asking, t.number}) > 0) epfd.send(t.asking, Nack{t.number});
  }
  void on(Context&, ProcessId from, const Nack& m) {
    if (m.number == number) guard.silent_helpers.erase(from);
  }
  void on(Context& epfd, ProcessId, const Confirm& m) {
    const Opinion suspected{m.incarnation, Status::Suspected};
    learn(epfd, m.suspect, suspected);
    if (opinions[m.suspect] != suspected) return;
    for (ProcessId witness : m.witnesses) add_witness(epfd, m.suspect, witness);
  }
  /// Shortens the time in which the suspected process q can object.
  void add_witness(Context& epfd, ProcessId q, ProcessId witness) {
    std::set<ProcessId>& known = guard.witnesses[q];
    const std::uint64_t before = periods_to_object(epfd, known.size());
    if (known.size() > most_confirmations || !known.insert(witness).second) return;
    periods[q] -= std::min(periods[q], before - periods_to_object(epfd, known.size()));
    spread(epfd, q);
  }
  /// With C of K confirmations, the time has shrunk by log(C + 1) / log(K + 1) of the way to the least time. The first
  /// witness is no confirmation.
  std::uint64_t periods_to_object(Context& epfd, std::size_t count_witnesses) const {
    constexpr std::array<std::uint64_t, most_confirmations + 1> log_of_next{0, 1000, 1585, 2000};  // 1000 log2(i + 1)
    const std::uint64_t least = *suspicion + wrong_reports;
    if (!*lifeguard || epfd.N() <= 2) return least;
    const std::size_t needed = std::min(most_confirmations, epfd.N() - 2);
    const std::size_t confirmations = std::clamp<std::size_t>(count_witnesses, 1, needed + 1) - 1;
    return longest_factor * least - (longest_factor - 1) * least * log_of_next[confirmations] / log_of_next[needed];
  }
  void doubt_own_health() {
    if (*lifeguard) guard.health = std::min(guard.health + 1, worst_health);
  }

  // ---- opinions
  /// The ping of this process to q has failed. That is no sign of bad health if q counts as faulty.
  void suspect(Context& epfd, ProcessId q) {
    learn(epfd, q, {opinions[q].incarnation, Status::Suspected});
    if (!*lifeguard || opinions[q].status == Status::Faulty) return;
    add_witness(epfd, q, epfd.self());
    doubt_own_health();
    if (!guard.silent_helpers.empty()) doubt_own_health();
  }
  void learn(Context& epfd, const News& news) {
    for (const auto& [q, opinion] : news) learn(epfd, q, opinion);
  }
  void learn(Context& epfd, ProcessId q, const Opinion& opinion) {
    Opinion& known = opinions[q];
    const bool was_faulty = known.status == Status::Faulty;
    if (q == epfd.self()) {
      if (opinion.status == Status::Alive) return;
      if (opinion.incarnation >= known.incarnation) doubt_own_health();
      known.incarnation = std::max(known.incarnation, opinion.incarnation + 1);  // objects
    } else if (opinion > known) {
      known = opinion;
      if (opinion.status == Status::Suspected) periods[q] = periods_to_object(epfd, 0);
      else periods.erase(q);
      guard.witnesses.erase(q);
    } else return;
    spread(epfd, q);
    const bool is_faulty = known.status == Status::Faulty;
    if (is_faulty && !was_faulty) epfd.trigger(EventuallyPerfectFailureDetector::Suspect{q});
    if (!was_faulty || is_faulty) return;
    was_wrong = true;
    epfd.trigger(EventuallyPerfectFailureDetector::Restore{q});
  }
  void spread(Context& epfd, ProcessId q) {
    fresh[q] = 3 * static_cast<std::uint64_t>(std::bit_width(epfd.N()));  // lambda log N in the paper
  }
  /// Returns the processes whose time to object is over.
  std::vector<ProcessId> end_suspicions() {
    std::vector<ProcessId> over;
    for (auto& [q, left] : periods) {
      if (left == 0) over.push_back(q);
      else --left;
    }
    return over;
  }
  /// The opinions that are fresh. If the receiver is suspected, it always hears of it, so that it can object.
  News news_for(ProcessId receiver) {
    News news;
    for (auto& [q, left] : fresh) {
      news.emplace(q, opinions[q]);
      --left;
    }
    std::erase_if(fresh, [](const auto& entry) { return entry.second == 0; });
    const auto known = opinions.find(receiver);
    if (known != opinions.end() && known->second.status != Status::Alive) news.insert(*known);
    return news;
  }
  /// Sends a message with news, and the witnesses of the suspicions among them.
  template <class Message> void send(Context& epfd, ProcessId to, const Message& m) {
    epfd.send(to, m);
    for (const auto& [q, known] : guard.witnesses)
      if (q != to && m.news.contains(q)) epfd.send(to, Confirm{q, m.news.at(q).incarnation, known});
  }

  // ---- helpers
  /// Returns `helpers` random processes, or all if there are fewer. The target cannot help.
  std::set<ProcessId> choose_helpers(Context& epfd, ProcessId target) const {
    std::set<ProcessId> chosen = random_others(epfd, helpers);
    if (chosen.erase(target) == 0) return chosen;
    std::vector<ProcessId> rest;
    for (ProcessId q : epfd.processes())
      if (q != epfd.self() && q != target && !chosen.contains(q)) rest.push_back(q);
    if (!rest.empty()) chosen.insert(rest[epfd.random(rest.size())]);
    return chosen;
  }

  /// The longest message delay that causes no wrong suspicion: a ping and its answer fit into one period.
  std::optional<Duration> synchrony_bound() const { return (*period - 1ns) / 2; }
  std::optional<std::string> problem(std::uint32_t) const {
    if (*period <= Duration::zero()) return "Swim.period is 0, expected more than 0";
    if (*timeout >= *period)
      return "Swim.timeout is " + json::to_text(*timeout) + "; it must be shorter than Swim.period, which is " +
             json::to_text(*period);
    return {};
  }
};

template const Algorithm& algorithm<Swim>();

}  // namespace faultline
