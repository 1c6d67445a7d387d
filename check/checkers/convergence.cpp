// The checkers of convergent objects: CONVERGE, NOCREATE, SPREAD and VALUE (crdt_values.hpp) of what clients see, and
// MERGE of the data types below.
//
// CONVERGE compares the value at a process with the first value that any process had with the same updates. SPREAD is
// judged at the end, for each update. Memory: a hash for each different set of updates, and 32 bytes for each update.
// An update is forgotten when all processes have seen it, and a set of updates when all processes have a larger one.
//
// MERGE does not need two processes that merge the same states. The checker keeps a few of the states that were merged
// in the run, and merges them itself, in every order, with a data type of its own.
#include <algorithm>
#include <bit>

#include "check/goals.hpp"
#include "check/shared/crdt_values.hpp"
#include "check/shared/key_index.hpp"
#include "check/shared/remembered_value.hpp"
#include "check/shared/restarted_replicas.hpp"
#include "protocols/crdt/ports.hpp"

namespace faultline {
namespace {

class ObjectChecker final : public ForgetfulChecker {
 public:
  explicit ObjectChecker(std::uint32_t processes)
      : seen_(processes),
        restarted_(processes),
        updates_(processes),
        requests_(processes),
        values_(tally_, forgetting, processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<ConvergentObject::Update>()) {
      requests_[index(o.process)].push_back({o.at, o.record});
      values_.request(o, e->command);
      restarted_.request(o, *e);
    } else if (auto* e = o.as<ConvergentObject::Changed>()) {
      changed(o, *e);
      if (forgetting.is_due(count_kept())) forget();
    }
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    values_.crash(p);
    if (count_updates(seen_[index(p)]) > 0) restarted_.crash(p, at, number_of(seen_[index(p)], p));
  }
  void see_restarted(ProcessId p, const Process& process, const RunFacts& run) override {
    if (run.disks_honest) restarted_.ask_copy(p, process, seen_[index(p)], run);
  }

  Tally finish(const RunFacts& run) override {
    tally_.judged("CONVERGE", compared_);
    tally_.judged("NOCREATE", changes_);
    Goals goals(tally_, run, "SPREAD");
    for (std::uint32_t q = 0; q < seen_.size(); ++q)
      if (is_correct(run, ProcessId{q})) forgotten_goals_.add_to(goals, 1);
    for (std::uint32_t p = 0; p < updates_.size(); ++p) {
      judge_updates(goals, run, ProcessId{p});
      judge_requests(goals, run, ProcessId{p});
    }
    restarted_.judge(run, seen_, goals, tally_);
    goals.close("no correct process has updated anything or seen an update");
    return std::move(tally_);
  }

 private:
  struct First {
    MessageKey value;
    ProcessId process;
    Time at;
    std::uint64_t updates;  // how many the process had seen
    RememberedValue shown;
  };
  struct Moment {
    Time at;
    std::uint64_t record;
  };

  static std::uint64_t count_updates(const VersionVector& seen) {
    std::uint64_t count = 0;
    for (const auto& [_, number] : seen) count += number;
    return count;
  }
  std::size_t count_kept() const {
    std::size_t updates = 0;
    for (const auto& of_origin : updates_) updates += of_origin.size() - 1;
    return firsts_.size() + updates + values_.count_kept_updates();
  }
  void forget() {
    std::vector<const VersionVector*> present;  // what the processes have seen that are not gone
    for (std::uint32_t p = 0; p < seen_.size(); ++p)
      if (!forgetting.is_gone(ProcessId{p})) present.push_back(&seen_[p]);
    if (present.empty()) return;
    const std::size_t before = count_kept();
    values_.forget();
    for (std::uint32_t origin = 0; origin < seen_.size(); ++origin) {
      LogSuffix<Moment>& updates = updates_[origin];
      std::uint64_t seen_by_all = updates.last();
      for (const VersionVector* seen : present)
        seen_by_all = std::min(seen_by_all, number_of(*seen, ProcessId{origin}));
      if (seen_by_all <= updates.first()) continue;
      for (std::uint64_t n = updates.first() + 1; n <= seen_by_all; ++n) forgotten_goals_.add(updates[n].at);
      updates.forget_before(seen_by_all);
      requests_[origin].forget_before(seen_by_all);
    }
    std::uint64_t fewest = ~std::uint64_t{0};
    for (const VersionVector* seen : present) fewest = std::min(fewest, count_updates(*seen));
    forget_versions(fewest);
    forgetting.note_kept(before, count_kept());
  }
  /// Forgets the sets that have fewer updates.
  void forget_versions(std::uint64_t updates) {
    const KeyIndex<MessageKey> versions = std::exchange(versions_, {});
    const std::vector<First> firsts = std::exchange(firsts_, {});
    for (std::uint32_t version = 0; version < firsts.size(); ++version) {
      if (firsts[version].updates < updates) {
        forgotten_below_ = std::max(forgotten_below_, firsts[version].updates + 1);
        continue;
      }
      versions_.insert(versions.key(version));
      firsts_.push_back(firsts[version]);
    }
  }

  void changed(const Observation& o, const ConvergentObject::Changed& e) {
    ++changes_;
    VersionVector& seen = seen_[index(o.process)];
    for (const auto& [origin, number] : e.seen) {
      const std::uint64_t made = index(origin) < requests_.size() ? requests_[index(origin)].last() : 0;
      if (number > made)
        return tally_.broken("NOCREATE", o.record, [&, origin = origin, number = number] {
          return Violation{"seen-but-not-made",
                           "{} saw {} updates of {} at {}, which had made {}",
                           {o.process, number, origin, o.at, made}};
        });
      if (number == 0) continue;
      LogSuffix<Moment>& updates = updates_[index(origin)];
      if (updates.last() < number) updates.end_at(number);
      for (std::uint64_t n = std::max(number_of(seen, origin), updates.first()) + 1; n <= number; ++n)
        updates[n] = {o.at, o.record};
    }
    restarted_.changed(o.process, e.seen, seen);
    raise_to(seen, e.seen);
    values_.changed(o, e);
    const std::uint64_t count = count_updates(e.seen);
    if (count < forgotten_below_ && forgetting.note_surprise())
      tally_.open("CONVERGE", Reason::Undecided, [] { return "the checker has discarded a value that it needs"; });
    const MessageKey value(nobody, nobody, e.value);
    const auto version = versions_.insert({nobody, nobody, Payload(0, codec::encode(e.seen))});
    if (version == firsts_.size()) return firsts_.push_back({value, o.process, o.at, count, RememberedValue(e.value)});
    const First& first = firsts_[version];
    compared_ += first.process != o.process;
    if (first.value == value) return;
    tally_.broken("CONVERGE", o.record, [&] {
      if (first.process == o.process)
        return Violation{.code = "different-values",
                         .text = "{} had the value {} at {}, but the value {} at {} with the same updates",
                         .values = {o.process, show(e.value), o.at, first.shown.text(), first.at},
                         .omits_types = true};
      return Violation{.code = "different-values",
                       .text = "{} had the value {} at {}, but {} had the value {} at {} with the same updates",
                       .values = {o.process, show(e.value), o.at, first.process, first.shown.text(), first.at},
                       .omits_types = true};
    });
  }

  /// Every update that a correct process has seen. The last process that saw it counts as the cause, because the others
  /// may get the update from that process.
  void judge_updates(Goals& goals, const RunFacts& run, ProcessId origin) {
    LogSuffix<Moment>& updates = updates_[index(origin)];
    std::uint64_t spread = 0;  // so many of them have been seen by a correct process
    for (std::uint32_t q = 0; q < seen_.size(); ++q)
      if (is_correct(run, ProcessId{q})) spread = std::max(spread, number_of(seen_[q], origin));
    for (std::uint32_t q = 0; q < seen_.size(); ++q) {
      if (!is_correct(run, ProcessId{q})) continue;
      for (std::uint64_t n = updates.first() + 1; n <= spread; ++n)
        goals.add(updates[n].at, number_of(seen_[q], origin) >= n, updates[n].record, [&] {
          return Violation{"never-seen",
                           "{} never saw update {} of {}, which another process saw at {}",
                           {ProcessId{q}, n, origin, updates[n].at}};
        });
    }
  }
  /// A process sees its own updates.
  void judge_requests(Goals& goals, const RunFacts& run, ProcessId p) {
    if (!was_always_up(run, p)) return;
    LogSuffix<Moment>& requests = requests_[index(p)];
    for (std::uint64_t n = std::max(number_of(seen_[index(p)], p), requests.first()) + 1; n <= requests.last(); ++n)
      goals.add(requests[n].at, false, requests[n].record,
                [&] { return Violation{"own-never-seen", "{} never saw its own update of {}", {p, requests[n].at}}; });
  }

  std::vector<VersionVector> seen_;  // by process: the updates that it has seen
  crdt::RestartedReplicas restarted_;
  // In these lists, the first element counts as forgotten.
  std::vector<LogSuffix<Moment>> updates_;   // [origin][number]: when a process saw it for the first time, last
  std::vector<LogSuffix<Moment>> requests_;  // [process][number]
  ForgottenGoals forgotten_goals_;           // one for each update
  KeyIndex<MessageKey> versions_;
  std::vector<First> firsts_;          // by number in versions_
  std::uint64_t forgotten_below_ = 0;  // all forgotten sets have fewer updates
  std::uint64_t changes_ = 0, compared_ = 0;
  Tally tally_;
  crdt::ValueJudge values_;
};

class DataTypeChecker final : public Checker {
 public:
  explicit DataTypeChecker(std::uint32_t) {}

  void see(const Observation& o) override {
    const auto* e = o.as<ConvergentDataType::Merge>();
    if (!e || !o.module || samples_.size() == most_samples) return;
    // The first states of a run differ most, so the numbers of those that are kept are 1, 2, 4, 8, ...
    if (!std::has_single_bit(++merges_)) return;
    if (!fresh_) fresh_.emplace(Stack::make({std::string(o.module->algorithm().name), {}, {}}));
    samples_.push_back({e->other, o.process, o.at, o.record});
  }

  Tally finish(const RunFacts&) override {
    for (std::size_t i = 0; i < samples_.size(); ++i) {
      const Replica& a = samples_[i].replica;
      compare(samples_[i], merged({a}), merged({a, a}), "changes a replica that contains it already");
      for (std::size_t j = i + 1; j < samples_.size(); ++j) {
        const Replica& b = samples_[j].replica;
        const Replica ab = merged({a, b});
        compare(samples_[i], ab, merged({b, a}), "yields a different result if it is merged after another state");
        for (std::size_t k = j + 1; k < samples_.size(); ++k) {
          const Replica& c = samples_[k].replica;
          compare(samples_[i], merged({ab, c}), merged({a, merged({b, c})}),
                  "yields a different result if two other states are merged first");
        }
      }
    }
    return std::move(tally_);
  }

 private:
  static constexpr std::size_t most_samples = 6;
  /// A state that a process has merged.
  struct Sample {
    Replica replica;
    ProcessId process;
    Time at;
    std::uint64_t record;
  };

  /// Merges these states into a new replica, in their order.
  Replica merged(std::initializer_list<Replica> states) {
    Process process = *fresh_;
    for (const Replica& state : states) run(process, ConvergentDataType::Merge{state});
    run(process, ConvergentDataType::Take{});
    for (const Effect& effect : step_.effects)
      if (effect.kind == Effect::Kind::Indication && effect.type == &type_of<ConvergentDataType::Whole>)
        return static_cast<const ConvergentDataType::Whole*>(effect.value)->replica;
    throw std::logic_error("a data type did not respond to Take");
  }
  template <class Request> void run(Process& process, const Request& request) {
    step_.reset();
    step_.self = ProcessId{0};
    process.request(step_, request);
  }
  void compare(const Sample& sample, const Replica& one, const Replica& other, const char* problem) {
    tally_.judged("MERGE");
    if (codec::encode(one) == codec::encode(other)) return;
    tally_.broken("MERGE", sample.record, [&] {
      return Violation{"merge-depends-on-order",
                       "{} merged {} at {}, and this state {}",
                       {sample.process, show(sample.replica.state), sample.at, std::string(problem)}};
    });
  }

  std::uint64_t merges_ = 0;
  std::vector<Sample> samples_;
  std::optional<Process> fresh_;  // a data type with its initial state
  Step step_;
  Tally tally_;
};

}  // namespace

void convergence_checkers() {
  know_checker<ConvergentObject, ObjectChecker>();
  know_checker<ConvergentDataType, DataTypeChecker>();
}

}  // namespace faultline
