// The checker of KNOWN, a property of MatrixClock.
#include "check/shared/stamped_events.hpp"

namespace faultline {
namespace {

/// Judges KNOWN: whether the processes have seen what the timestamps say.
class MatrixClockChecker final : public StampedEventsChecker {
 public:
  explicit MatrixClockChecker(std::uint32_t processes) : StampedEventsChecker(processes, "KNOWN") {}

  void see(const Observation& o) override {
    events_.forget(forgetting, o.at);
    const auto number = events_.see<CausalClock>(o);
    if (!number) return;
    const Timestamp& matrix = events_[*number].time;
    std::size_t n = 0;
    while (n * n < matrix.size()) ++n;
    for (std::uint32_t k = 0; k < n; ++k)
      for (std::uint32_t l = 0; l < n; ++l)
        if (ProcessId{k} != o.process) check(o, ProcessId{k}, ProcessId{l}, matrix[k * n + l]);
  }

 private:
  /// The timestamp of `o` says that `k` has seen `count` events of `l`.
  void check(const Observation& o, ProcessId k, ProcessId l, std::uint64_t count) {
    if (count == 0) return;
    tally_.judged("KNOWN");
    const auto& own = events_.of(k);
    const std::uint64_t seen = own.empty() ? 0 : events_[own.back()].seen[index(l)];
    if (count <= seen) return;
    tally_.broken("KNOWN", o.record, [&] {
      return Violation{
          "said-to-have-seen",
          "{} had an event at {} whose timestamp says that {} has seen {} events of {}, but it has seen {}",
          {o.process, o.at, k, count, l, seen}};
    });
  }
};

}  // namespace

void matrix_clock_checkers() {
  know_checker("MatrixClock", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<MatrixClockChecker>(processes);
  });
}

}  // namespace faultline
