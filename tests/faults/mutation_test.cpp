// Each property of each port is seen violated by a planted bug. The bugs here fit every port: they change what a real
// algorithm indicates, on its way to the judge. tests/planted has bugs in the code of algorithms.
#include <cstddef>
#include <list>

#include "check/judge.hpp"
#include "protocols/storage/ports.hpp"
#include "sim/recording/scheduled.hpp"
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
    if (is_of_port && o.process == victim_ && std::ranges::count(port_.indications, o.type) > 0) mutate(o);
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
  std::list<Mutant> all;
  void observe(const Observation& o) override {
    for (Mutant& mutant : all) mutant.observe(o);
  }
  void crash(ProcessId p, Time at) override {
    for (Mutant& mutant : all) mutant.judge.crash(p, at);
  }
  void restart(ProcessId p, Time at) override {
    for (Mutant& mutant : all) mutant.judge.restart(p, at);
  }
};

/// The properties of the port that a mutation violates in a random run, and that the real algorithm does not.
std::set<std::string> violated_by_mutations(const Algorithm& algorithm, std::uint64_t seed) {
  const Scenario s = random_scenario(algorithm, seed, {.fewest = 3, .most = 4});
  const Deployment deployment = deploy(s);
  const std::uint32_t processes = s.processes.count;
  const ProcessId victim{static_cast<std::uint32_t>(seed % processes)};
  Mutants mutants;
  for (int m = 0; m <= static_cast<int>(Mutation::Content); ++m)
    mutants.all.emplace_back(deployment, processes, *algorithm.port, static_cast<Mutation>(m), victim);
  const RunFacts facts = with_run(s, deployment, {.observer = &mutants, .layers = true}, [](auto& run) {
    while (run.step()) {}
    return run.facts();
  });
  std::set<std::string> violated;
  for (Mutant& mutant : mutants.all) {
    for (const Finding& f : mutant.judge.finish(facts)) {
      if (f.verdict != Verdict::Violated || f.port != algorithm.port->name) continue;
      if (&mutant == &mutants.all.front()) return {};  // the run ended too early for the real algorithm
      violated.insert(f.check);
    }
  }
  return violated;
}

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

}  // namespace

TEST_CASE("each property of each port is seen violated by a planted bug") {
  constexpr std::uint64_t most_seeds = 60;
  know_checkers();
  std::map<std::string_view, std::vector<const Algorithm*>> by_port;
  for (const Algorithm* algorithm : test::our_algorithms()) by_port[algorithm->port->name].push_back(algorithm);
  for (const auto& [port, algorithms] : by_port) {
    std::set<std::string> unseen;
    for (const Property& property : algorithms.front()->port->properties)
      if (!has_bug_in_an_algorithm(property)) unseen.emplace(property.check);
    for (std::uint64_t seed = 1; seed <= most_seeds && !unseen.empty(); ++seed)
      for (const std::string& check : violated_by_mutations(*algorithms[seed % algorithms.size()], seed))
        unseen.erase(check);
    INFO(port);
    CHECK(unseen == std::set<std::string>{});
  }
}
