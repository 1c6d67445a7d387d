// Service discovery from parts of the library: a registry on Raft, health checks by gossip, and a CRDT cache for each
// region. Every process is an instance of the service, an agent and a client. discovery.json chooses the parts, and
// docs/studies/discovery.md measures them.
#include <faultline/checker.hpp>
#include <faultline/main.hpp>
#include <faultline/protocol.hpp>
#include <sstream>

using namespace faultline;
using namespace std::chrono_literals;

namespace {

struct ServiceDiscovery {
  struct Call {};  // finds an instance, and calls it
  struct Outcome {
    std::optional<ProcessId> instance;  // that has responded
    bool served;
    bool no_instance;    // the lookup failed, or found none
    bool dead_instance;  // the instance did not respond
    static constexpr EventTraits traits{.metrics = {"served", "no_instance", "dead_instance"}};
  };
  using Requests = types<Call>;
  using Indications = types<Outcome>;
  static constexpr Usage usage = Usage::Sequential;
  static constexpr std::string_view source = "mine", summary = "Calls any healthy instance of a service.";
  static constexpr Property properties[] = {
      {"SD1", "SERVED", PropertyKind::Liveness, "Eventually the calls of a correct process are served."}};
};

struct DiscoveryChecker : Checker {
  struct LastCall {
    Time ended;
    bool served;
  };
  std::map<ProcessId, LastCall> last_calls;

  explicit DiscoveryChecker(std::uint32_t /*processes*/) {}
  void see(const Observation& o) override {
    if (o.as<ServiceDiscovery::Call>()) last_calls.try_emplace(o.process, LastCall{Time::max(), false});
    if (const auto* outcome = o.as<ServiceDiscovery::Outcome>()) last_calls[o.process] = {o.at, outcome->served};
  }
  Tally finish(const RunFacts& run) override {
    Tally tally;
    Goals goals(tally, run, "SERVED");
    for (const auto& client : last_calls) {
      const bool is_excused = !client.second.served && client.second.ended < run.last_disturbance + response_bound(run);
      if (is_excused || !is_correct(run, client.first)) continue;
      goals.add(run.last_disturbance, client.second.served, std::nullopt,
                [&] { return Violation{"not-served", "the last call of {} was not served", {client.first}}; });
    }
    goals.close("no correct process made a call after the faults");
    return tally;
  }
};

struct DiscoveryAgent {
  using Port = ServiceDiscovery;
  static constexpr About about{.title = "Discovery agent",
                               .source = "mine",
                               .model = Model::FailNoisy,
                               .tolerates = "(N - 1) / 2",
                               .needs = Needs::Gst | Needs::Majority,
                               .summary = "Finds healthy instances in a registry, or in its region's cache."};

  struct Ping {
    std::uint64_t call;
  };
  struct Pong {
    std::uint64_t call;
  };
  using Messages = types<Ping, Pong>;
  struct Deadline {
    std::uint64_t call;
  };
  struct Refresh {};
  using Timers = types<Deadline, Refresh>;
  enum class Phase : std::uint8_t { Idle, Finding, Calling };
  struct Pending {
    Payload command;
    std::uint64_t call;  // that waits for it, or 0
  };

  Use<ReplicatedStateMachine> registry;  // one key, with the changes "+3 " and "-3 " of all instances
  Use<ConvergentObject> cache;           // "REGION/INSTANCE" -> "up" or "down"
  Shared<EventuallyPerfectFailureDetector> health;
  Param<bool> cached{true, "Whether a call reads the cache instead of the registry."};
  Param<std::uint32_t> region_size{3, "Each region has this many consecutive processes."};
  Param<Duration> deadline{500ms, "How long a call may take."};
  std::vector<Pending> pending;  // for the registry, which takes one command at a time
  ConvergentMap::Value known;
  Phase phase{};
  std::uint64_t calls = 0;

  // ---- the registry
  void on(Context& p, const Start&) {
    publish(p, '+', p.self());
    on(p, Refresh{});
  }
  void on(Context& p, const Refresh&) {
    if (pending.empty()) submit(p, KeyValue::Get{"web"}, 0);
    p.set_timer(1s, Refresh{});
  }
  void publish(Context& p, char change, ProcessId instance) {
    submit(p, KeyValue::Append{"web", change + std::to_string(index(instance)) + " "}, 0);
  }
  void submit(Context& p, const Payload& command, std::uint64_t call) {
    pending.push_back({command, call});
    if (pending.size() == 1) p.trigger(registry, ReplicatedStateMachine::Execute{command});
  }
  void on(Context& p, const ReplicatedStateMachine::Output& e) {
    const Pending done = pending.front();
    pending.erase(pending.begin());
    if (!pending.empty()) p.trigger(registry, ReplicatedStateMachine::Execute{pending.front().command});
    const auto changes = e.response.as<KeyValue::Value>();
    if (!done.command.is<KeyValue::Get>() || !changes) return;
    const std::set<ProcessId> healthy = healthy_in(changes->value);
    if (phase == Phase::Finding && done.call == calls) call_one_of(p, {healthy.begin(), healthy.end()});
    for (const ProcessId instance : healthy)
      if (!known.entries.contains(key_of(p, instance))) remember(p, instance, "up");
  }
  void on(Context& p, const ReplicatedStateMachine::Unknown&) {
    p.trigger(registry, ReplicatedStateMachine::Execute{pending.front().command});
  }
  static std::set<ProcessId> healthy_in(const std::string& changes) {
    std::set<ProcessId> healthy;
    std::istringstream in(changes);
    char change = 0;
    for (std::uint32_t instance = 0; in >> change >> instance;) {
      if (change == '+') healthy.insert(ProcessId{instance});
      else healthy.erase(ProcessId{instance});
    }
    return healthy;
  }

  // ---- health checks and the cache
  void on(Context& p, const EventuallyPerfectFailureDetector::Suspect& e) {
    remember(p, e.process, "down");
    publish(p, '-', e.process);
  }
  void on(Context& p, const EventuallyPerfectFailureDetector::Restore& e) {
    remember(p, e.process, "up");
    publish(p, '+', e.process);
  }
  void remember(Context& p, ProcessId instance, const std::string& state) const {
    p.trigger(cache, ConvergentObject::Update{KeyValue::Put{key_of(p, instance), state}});
  }
  void on(Context&, const ConvergentObject::Changed& e) { known = e.value.as<ConvergentMap::Value>().value(); }
  std::string key_of(const Context& p, ProcessId instance) const {
    return std::to_string(index(p.self()) / *region_size) + "/" + std::to_string(index(instance));
  }

  // ---- calls
  void on(Context& p, const ServiceDiscovery::Call&) {
    phase = Phase::Finding;
    p.set_timer(deadline, Deadline{++calls});
    if (!*cached) return submit(p, KeyValue::Get{"web"}, calls);
    std::vector<ProcessId> healthy;
    for (const ProcessId instance : p.processes())
      if (const auto entry = known.entries.find(key_of(p, instance)); entry != known.entries.end())
        if (entry->second.contains("up")) healthy.push_back(instance);
    call_one_of(p, healthy);
  }
  void call_one_of(Context& p, const std::vector<ProcessId>& healthy) {
    if (healthy.empty()) return end_call(p, {});
    phase = Phase::Calling;
    p.send(healthy[p.random(healthy.size())], Ping{calls});
  }
  void on(Context& p, ProcessId from, const Ping& m) { p.send(from, Pong{m.call}); }
  void on(Context& p, ProcessId from, const Pong& m) {
    if (phase == Phase::Calling && m.call == calls) end_call(p, from);
  }
  void on(Context& p, const Deadline& timer) {
    if (phase != Phase::Idle && timer.call == calls) end_call(p, {});
  }
  void end_call(Context& p, std::optional<ProcessId> instance) {
    const bool has_found = std::exchange(phase, Phase::Idle) == Phase::Calling;
    p.trigger(ServiceDiscovery::Outcome{instance, instance.has_value(), !has_found, has_found && !instance});
    if (pending.size() > 1)
      pending.erase(std::remove_if(pending.begin() + 1, pending.end(), is_of_call), pending.end());
  }
  static bool is_of_call(const Pending& command) { return command.call != 0; }

  std::optional<std::string> problem(std::uint32_t) const {
    if (*region_size == 0) return "DiscoveryAgent.region_size must be at least 1";
    return {};
  }
};

}  // namespace

int main(int argc, char** argv) {
  know<DiscoveryAgent>();
  know_checker<ServiceDiscovery, DiscoveryChecker>();
  return tools::main(argc, argv);
}
