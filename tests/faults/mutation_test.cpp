// Each property of each port and of each algorithm is seen violated by a planted bug. The bugs here fit every port:
// they change what a real algorithm indicates or reports, on its way to the judge. tests/planted has bugs in the code
// of algorithms, and tests/cli/node_ports_test.cpp has the ports of nodes/.
#include <cstddef>
#include <list>

#include "check/judge/judge.hpp"
#include "protocols/storage/ports.hpp"
#include "sim/recording/scheduled.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/faults/conformance.hpp"

using namespace faultline;

namespace {

enum class Mutation : std::uint8_t {
  None,
  Mute,       // indicates nothing
  FallMute,   // makes only its first indication
  SkipFirst,  // makes all but its first indication
  Repeat,     // makes each indication twice
  Swap,       // makes each two indications in the other order
  Stale,      // repeats the first indication of a type in place of the later ones
  Unasked,    // indicates although it had no request; the only one that all processes have
  Flag,       // this one and the following ones change all values of one kind
  Larger,
  Zero,
  Process,
  Content,
};

struct Invented {
  std::string text;
};

class MutatingEditor final : public Editor {
 public:
  MutatingEditor(Mutation mutation, std::uint32_t processes) : mutation_(mutation), processes_(processes) {}
  void flag(bool& value) override { value = value != (mutation_ == Mutation::Flag); }
  void number(std::uint64_t& value) override {
    if (mutation_ == Mutation::Larger) ++value;
    if (mutation_ == Mutation::Zero) value = 0;
  }
  void process(ProcessId& p) override {
    if (mutation_ == Mutation::Process) p = ProcessId{static_cast<std::uint32_t>((index(p) + 1) % processes_)};
  }
  void text(std::string& value) override {
    if (mutation_ == Mutation::Content) value += '?';
  }
  void payload(Payload& value) override {
    if (mutation_ != Mutation::Content) return;
    const auto siblings = value.as<Siblings>();
    value = siblings ? Payload(Siblings{{"invented"}}) : Payload(Invented{"invented"});
  }
  bool may_change(ProcessId) override { return false; }
  void sign(ProcessId&, std::optional<ProcessId>, std::uint32_t, std::string_view, std::string_view,
            std::string&) override {}

 private:
  Mutation mutation_;
  std::uint32_t processes_;
};

/// A judge, which sees a run as if the modules of one port at the process `victim` had a bug.
class Mutant {
 public:
  Mutant(const Deployment& deployment, std::uint32_t processes, const PortInfo& port, Mutation mutation,
         ProcessId victim)
      : judge(deployment, processes),
        port_(port),
        mutation_(mutation),
        victim_(victim),
        editor_(mutation, processes) {
    judge.limit_search(100'000);
  }

  void observe(const Observation& o) {
    const bool is_of_port = o.module->algorithm().port == &port_;
    if (is_of_port && o.request && mutation_ == Mutation::Unasked) return;
    if (is_of_port && o.process == victim_ && !o.request) mutate(o);
    else judge.observe(o);
  }

  Judge judge;

 private:
  struct Indication {
    const Type* type;
    std::string bytes;
  };

  void mutate(const Observation& o) {
    Indication now{o.type, std::string(o.type->encoded_size(o.value), '\0')};
    o.type->encode(o.value, now.bytes.data());
    auto& all = by_module_[std::string(o.module->path())];
    all.push_back(now);
    const bool is_first = all.size() == 1;
    switch (mutation_) {
      case Mutation::Mute:
        return;
      case Mutation::FallMute:
      case Mutation::SkipFirst:
        if (is_first == (mutation_ == Mutation::FallMute)) show(o, now);
        return;
      case Mutation::Repeat:
        show(o, now);
        return show(o, now);
      case Mutation::Swap:
        if (all.size() % 2 == 1) return;
        show(o, now);
        return show(o, all[all.size() - 2]);
      case Mutation::Stale:
        return show(o, *std::ranges::find(all, o.type, &Indication::type));
      default:
        return show(o, now);
    }
  }
  void show(Observation o, const Indication& indication) {
    std::vector<std::max_align_t> room(indication.type->size / sizeof(std::max_align_t) + 1);
    o.type = indication.type;
    o.value = room.data();
    if (!o.type->decode(indication.bytes, room.data())) throw std::logic_error("an indication cannot be read");
    o.type->edit(room.data(), editor_);
    judge.observe(o);
    if (o.type->destroy) o.type->destroy(room.data());
  }

  const PortInfo& port_;
  const Mutation mutation_;
  const ProcessId victim_;
  MutatingEditor editor_;
  std::map<std::string, std::vector<Indication>> by_module_;  // the indications of the real algorithm
};

/// Shows one run to a judge for each mutation.
struct Mutants final : Observer {
  const PortInfo* port = nullptr;
  std::list<Mutant> all;
  /// The judges need only the events of the port, and those that tell the delay bound of a detector.
  void observe(const Observation& o) override {
    if (o.module->algorithm().port != port && !o.module->synchrony_bound()) return;
    for (Mutant& mutant : all) mutant.observe(o);
  }
  void crash(ProcessId p, Time at) override {
    for (Mutant& mutant : all) mutant.judge.crash(p, at);
  }
  void restart(ProcessId p, Time at) override {
    for (Mutant& mutant : all) mutant.judge.restart(p, at);
  }
};

/// "OWNER CHECK", where the owner is a port or an algorithm.
using PropertyNames = std::set<std::string>;

/// The properties that a mutation of the port violates in this run, and that the real algorithm does not.
PropertyNames violated_by_mutations(const PortInfo& port, const Scenario& s, ProcessId victim) {
  constexpr std::uint64_t most_events = 50'000;
  const Deployment deployment = deploy(s);
  Mutants mutants;
  mutants.port = &port;
  for (int m = 0; m <= static_cast<int>(Mutation::Content); ++m)
    mutants.all.emplace_back(deployment, s.processes.count, port, static_cast<Mutation>(m), victim);
  const RunOptions how{.observer = &mutants, .layers = true, .digest = false, .most_events = most_events};
  const auto facts = with_run(s, deployment, how, [](auto& run) -> std::optional<RunFacts> {
    while (run.step()) {}
    if (run.ended() == EndReason::Limit) return {};
    return run.facts();
  });
  if (!facts) return {};
  PropertyNames by_mutations, by_algorithm;
  for (Mutant& mutant : mutants.all)
    for (const Finding& f : mutant.judge.finish(*facts))
      if (f.verdict == Verdict::Violated)
        (&mutant == &mutants.all.front() ? by_algorithm : by_mutations).insert(f.port + " " + f.check);
  std::erase_if(by_mutations, [&](const std::string& name) { return by_algorithm.contains(name); });
  return by_mutations;
}

/// Runs that are tried before the random ones, by port. AC-ABORT is judged only on a calm network, and VISIBLE needs a
/// get long after a put. Random runs have the register only as an instance, which violates no liveness property.
const std::map<std::string_view, const char*> calm_runs{
    {"AtomicCommit", R"({"processes": 3, "protocol": "TwoPhaseCommit", "network": {"latency": "100us"}, "until": "2s",
        "workload": [{"at": "10ms", "fields": {"commit": true}}]})"},
    {"OneReaderAtomicRegister", R"({"processes": 3, "protocol": "FromRegularToAtomic", "until": "2s",
        "workload": [{"request": "Write", "by": 0, "at": "10ms"}]})"},
    {"EventuallyConsistentStore", R"({"processes": 3, "protocol": "QuorumStore", "until": "3s", "workload": [
        {"by": 1, "at": "10ms", "fields": {"command": {"Put": {"key": "k", "value": "a"}}}},
        {"by": 0, "at": "2s", "fields": {"command": {"Get": {"key": "k"}}}}]})"}};

/// tests/planted/planted_test.cpp sees each name of a safety property violated. That is enough if no other port or
/// algorithm has a property of this name.
bool has_bug_in_an_algorithm(const Property& property) {
  std::set<const Property*> namesakes;
  for (const Algorithm* algorithm : test::our_algorithms())
    for (const auto properties : {algorithm->port->properties, algorithm->properties})
      for (const Property& other : properties)
        if (other.check == property.check) namesakes.insert(&other);
  return property.kind == PropertyKind::Safety && namesakes.size() == 1;
}

/// The properties of these algorithms and of their port that tests/planted leaves to this test.
PropertyNames properties_to_violate(const std::vector<const Algorithm*>& algorithms) {
  PropertyNames names;
  const auto add = [&](std::string_view owner, std::span<const Property> properties) {
    for (const Property& property : properties)
      if (!has_bug_in_an_algorithm(property)) names.insert(std::string(owner) + " " + std::string(property.check));
  };
  add(algorithms.front()->port->name, algorithms.front()->port->properties);
  for (const Algorithm* algorithm : algorithms) add(algorithm->name, algorithm->properties);
  return names;
}

}  // namespace

TEST_CASE("each property of each port is seen violated by a planted bug") {
  constexpr std::uint64_t most_seeds = 200;
  know_checkers();
  for (const auto& [name, algorithms] : test::algorithms_by_port()) {
    const PortInfo& port = *algorithms.front()->port;
    PropertyNames unseen = properties_to_violate(algorithms);
    const auto mutate = [&](const Scenario& s, std::uint64_t victim) {
      for (const std::string& seen : violated_by_mutations(port, s, ProcessId{static_cast<std::uint32_t>(victim)}))
        unseen.erase(seen);
    };
    if (calm_runs.contains(name)) mutate(std::get<Scenario>(read_scenario(calm_runs.at(name), "a test")), 0);
    for (std::uint64_t seed = 1; seed <= most_seeds && !unseen.empty(); ++seed) {
      const Scenario s = random_scenario(*algorithms[seed % algorithms.size()], seed, {.fewest = 3, .most = 4});
      if (!test::repeats_for_ever(s)) mutate(s, seed % s.processes.count);
    }
    CHECK(unseen == PropertyNames{});
  }
}
