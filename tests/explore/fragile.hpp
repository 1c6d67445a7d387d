// Algorithms that are right only for some networks, random numbers or times.
#pragma once
#include "explore/coverage.hpp"
#include "protocols/consensus/ports.hpp"
#include "protocols/storage/objects.hpp"
#include "tests/explore/explored.hpp"

namespace faultline {

/// Right only if the network keeps the order of the messages, and loses none.
struct TrustsOrder {
  using Port = FifoLink;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "0", .needs = Needs::Fair};
  struct Data {
    Payload message;
  };
  using Messages = types<Data>;
  void on(Context& link, const Port::Send& e) { link.send(e.to, Data{e.message}); }
  void on(Context& link, ProcessId from, const Data& m) { link.trigger(Port::Deliver{from, m.message}); }
};

/// Decides by a common coin, whose domain depends on the proposal.
struct UnevenCoin {
  using Port = RandomizedBinaryConsensus;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "0"};
  struct Ready {};
  using Messages = types<Ready>;
  Param<std::uint64_t> of_false{1, "The domain of a process that has proposed false."};
  Param<std::uint64_t> of_true{2, "The domain of a process that has proposed true."};
  Instances<std::uint64_t, CommonCoin> coin;
  std::uint64_t domain = 0;
  std::set<ProcessId> ready;

  void on(Context& rc, const Port::Propose& e) {
    domain = e.value ? *of_true : *of_false;
    for (ProcessId p : rc.processes()) rc.send(p, Ready{});
  }
  void on(Context& rc, ProcessId from, const Ready&) {
    if (ready.insert(from).second && ready.size() == rc.N()) rc.trigger(coin, 1, CommonCoin::Release{domain});
  }
  void on(Context& rc, const std::uint64_t&, const CommonCoin::Output& e) {
    rc.trigger(Port::Decide{2 * e.value >= domain});
  }
};

/// What the links below have in common.
struct LinkData {
  Payload message;
};
inline constexpr About fragile_link{.model = Model::FailSilent, .tolerates = "N", .needs = Needs::Lossless};

/// Delivers a message twice if a random number has an unlucky value.
struct UnluckyLink {
  using Port = PerfectLink;
  static constexpr About about = fragile_link;
  using Messages = types<LinkData>;
  Param<std::uint64_t> values{10, "The number of values."};
  Param<std::uint64_t> first{5, "The first unlucky value."};
  Param<std::uint64_t> unlucky{1, "The number of unlucky values."};

  void on(Context& link, const Port::Send& e) { link.send(e.to, LinkData{e.message}); }
  void on(Context& link, ProcessId from, const LinkData& m) {
    const std::uint64_t number = link.random(*values);
    if (number >= *first && number < *first + *unlucky) link.trigger(Port::Deliver{from, m.message});
    link.trigger(Port::Deliver{from, m.message});
  }
};

/// Delivers a message twice if it arrives long after the start.
struct LateLink {
  using Port = PerfectLink;
  static constexpr About about = fragile_link;
  using Messages = types<LinkData>;
  Param<Duration> patience{Duration{}, "A message after this time is late."};
  Time started{};

  void on(Context& link, const Start&) { started = link.now(); }
  void on(Context& link, const Port::Send& e) { link.send(e.to, LinkData{e.message}); }
  void on(Context& link, ProcessId from, const LinkData& m) {
    if (link.now() - started > *patience) link.trigger(Port::Deliver{from, m.message});
    link.trigger(Port::Deliver{from, m.message});
  }
};

/// Delivers a message after a random time-out of 10 ms to 30 ms, and twice if a door is open then.
struct DoorLink {
  using Port = PerfectLink;
  static constexpr About about = fragile_link;
  using Messages = types<LinkData>;
  struct Due {
    ProcessId from;
    Payload message;
  };
  struct Door {};
  using Timers = types<Due, Door>;
  Param<std::vector<std::uint64_t>> moves{{}, "So many milliseconds after a message, the door opens or closes."};
  bool is_open = false;

  void on(Context& link, const Port::Send& e) { link.send(e.to, LinkData{e.message}); }
  void on(Context& link, ProcessId from, const LinkData& m) {
    using std::chrono::milliseconds;
    link.set_timer(link.random(milliseconds(10), milliseconds(30)), Due{from, m.message});
    for (const std::uint64_t after : *moves) link.set_timer(milliseconds(static_cast<std::int64_t>(after)), Door{});
  }
  void on(Context&, const Door&) { is_open = !is_open; }
  void on(Context& link, const Due& t) {
    if (is_open) link.trigger(Port::Deliver{t.from, t.message});
    link.trigger(Port::Deliver{t.from, t.message});
  }
};

/// Tells messages apart by a random number, and drops one whose number it knows.
struct NonceLink {
  using Port = PerfectLink;
  static constexpr About about = fragile_link;
  struct Data {
    std::uint64_t nonce;
    Payload message;
  };
  using Messages = types<Data>;
  Param<bool> has_ids{false, "The numbers are ids."};
  std::set<std::uint64_t> known;

  void on(Context& link, const Port::Send& e) {
    link.send(e.to, Data{*has_ids ? link.random_id() : link.random(std::uint64_t{1} << 32), e.message});
  }
  void on(Context& link, ProcessId from, const Data& m) {
    if (known.insert(m.nonce).second) link.trigger(Port::Deliver{from, m.message});
  }
};

struct AlwaysUnavailable {
  using Port = ObjectStore;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "0"};
  void on(Context& store, const Port::Store&) { store.trigger(Port::Unavailable{}); }
  void on(Context& store, const Port::Fetch&) { store.trigger(Port::Unavailable{}); }
};

/// The catalog has these algorithms as long as a test runs.
struct WithFragileAlgorithms {
  WithFragileAlgorithms() {
    testing::scenario("DirectLink", 2, "");
    before = catalog();
    know<TrustsOrder, UnevenCoin, UnluckyLink, LateLink, DoorLink, NonceLink, AlwaysUnavailable>();
  }
  WithFragileAlgorithms(const WithFragileAlgorithms&) = delete;
  WithFragileAlgorithms& operator=(const WithFragileAlgorithms&) = delete;
  ~WithFragileAlgorithms() { catalog() = before; }

  /// Single quotes stand for double ones.
  static Scenario read(std::string keys) {
    std::ranges::replace(keys, '\'', '"');
    const auto read = read_scenario(R"({"until": "2s", )" + keys + "}", "a test");
    if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()) << keys);
    return std::get<Scenario>(read);
  }
  /// With the default budget of the command, but without its runs.
  static Exploration search_of(const Scenario& s, ExploreOptions options = {}) {
    options.faults = faults_to_try(s);
    options.most_states = 20'000;
    return explore(s, options);
  }

  static Exploration sampling_search_of(const Scenario& s) {
    ExploreOptions options;
    options.samples_times = true;
    return search_of(s, options);
  }

  static inline const std::string one_send = "'workload': [{'by': 0, 'to': 1, 'at': 0}]";
  static inline const std::string sends = "'workload': [{'by': 0, 'to': 1, 'every': '1ms', 'count': 2}]";
  static inline const std::string votes =
      "'workload': [{'by': 0, 'at': 0, 'fields': {'value': false}}, {'by': 1, 'at': 0, 'fields': {'value': true}}]";
  static std::string two_of(const std::string& algorithm, const std::string& parameters, const std::string& workload) {
    return "'processes': 2, 'protocol': {'algorithm': '" + algorithm + "', 'parameters': {" + parameters + "}}, " +
           workload;
  }
  static std::string coin_with(int of_false, int of_true) {
    return two_of(
        "UnevenCoin",
        "'UnevenCoin.of_false': " + std::to_string(of_false) + ", 'UnevenCoin.of_true': " + std::to_string(of_true),
        votes);
  }
  static std::string unlucky_link(int values, int first, int unlucky = 1) {
    return two_of("UnluckyLink",
                  "'UnluckyLink.values': " + std::to_string(values) + ", 'UnluckyLink.first': " +
                      std::to_string(first) + ", 'UnluckyLink.unlucky': " + std::to_string(unlucky),
                  one_send);
  }
  static std::string late_link(const std::string& patience) {
    return two_of("LateLink", "'LateLink.patience': '" + patience + "'", one_send);
  }

  Catalog before;
};

}  // namespace faultline
