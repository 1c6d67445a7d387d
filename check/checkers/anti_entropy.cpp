// The checker of SPREAD of AntiEntropy. Memory: four bytes for each different message and process.
#include <algorithm>

#include "check/goals.hpp"
#include "protocols/gossip/ports.hpp"

namespace faultline {
namespace {

class AntiEntropyChecker final : public Checker {
 public:
  explicit AntiEntropyChecker(std::uint32_t processes) : processes_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<ProbabilisticBroadcast::Broadcast>()) ++touch(o, o.process, e->message).broadcasts;
    else if (auto* e = o.as<ProbabilisticBroadcast::Deliver>())
      ++touch(o, e->from, e->message).deliveries[index(o.process)];
  }

  Tally finish(const RunFacts& run) override {
    Tally tally;
    Goals goals(tally, run, "SPREAD");
    std::vector<ProcessId> correct;
    for (std::uint32_t p = 0; p < processes_; ++p)
      if (is_correct(run, ProcessId{p})) correct.push_back(ProcessId{p});
    for (const auto& entry : messages_) {
      const ProcessId origin = entry.first.first;
      const Message& m = entry.second;
      std::uint32_t due = was_always_up(run, origin) ? m.broadcasts : 0;
      for (ProcessId p : correct) due = std::max(due, m.deliveries[index(p)]);
      if (due == 0) continue;
      for (ProcessId p : correct)
        goals.add(m.last, m.deliveries[index(p)] >= due, m.record, [&] {
          return Violation{"never-delivered",
                           "{} never delivered {}, which {} broadcast at {}",
                           {p, show(entry.first.second), origin, m.first}};
        });
    }
    goals.close("no correct process had a message");
    return tally;
  }

 private:
  /// All equal messages of one origin.
  struct Message {
    Time first{}, last{};  // the times of its first and its last event
    std::uint64_t record = 0;
    std::uint32_t broadcasts = 0;
    std::vector<std::uint32_t> deliveries{};  // by process
  };

  Message& touch(const Observation& o, ProcessId origin, const Payload& message) {
    Message& m = messages_[{origin, message}];
    if (m.deliveries.empty())
      m = {.first = o.at, .record = o.record, .deliveries = std::vector<std::uint32_t>(processes_)};
    m.last = o.at;
    return m;
  }

  const std::uint32_t processes_;
  std::map<std::pair<ProcessId, Payload>, Message> messages_;  // by origin and content
};

}  // namespace

void anti_entropy_checkers() {
  know_checker("AntiEntropy", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<AntiEntropyChecker>(processes);
  });
}

}  // namespace faultline
