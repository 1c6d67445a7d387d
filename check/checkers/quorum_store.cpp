// The checker of the properties of QuorumStore, from what its processes report. DURABLE is in durable_writes.hpp.
//
// FRESH and SPREAD compare version vectors. A vector includes the number of each write that it has or has replaced. So
// one vector for each key and process is enough, however many writes there are. But they come from the algorithm. So
// FRESH also uses a rule that needs only what clients see: no put can have replaced the put that began last.
#include "protocols/storage/quorum_store.hpp"
#include "check/goals.hpp"
#include "check/shared/durable_writes.hpp"
#include "protocols/storage/ports.hpp"

namespace faultline {
namespace {

class QuorumChecker final : public ForgetfulChecker {
 public:
  explicit QuorumChecker(std::uint32_t processes) : gets_(processes), newest_(processes) {}

  void see(const Observation& o) override {
    durable_.see(o);
    if (auto* e = o.as<EventuallyConsistentStore::Execute>()) {
      const auto get = e->command.as<KeyValue::Get>();
      gets_[index(o.process)] = get ? keys_[get->key].ended : VersionVector{};
      newest_[index(o.process)] = get ? keys_[get->key].newest : std::nullopt;
      if (const auto put = e->command.as<KeyValue::Put>())
        keys_[put->key].newest = NewestPut{put->key, put->value, o.process, o.at, o.record};
    } else if (auto* e = o.as<EventuallyConsistentStore::Output>()) {
      if (const auto siblings = e->response.as<Siblings>()) judge_newest(o, *siblings);
    } else if (auto* e = o.as<StoreReport::Began>()) {
      Key& key = keys_[e->key];
      // A delete may have read the newest put. If the last write wins, any concurrent put may win.
      if (is_tombstone(e->text) || (e->is_timed && key.unanswered > 0)) key.newest.reset();
      ++key.unanswered;
    } else if (auto* e = o.as<StoreReport::Dropped>()) {
      raise_to(keys_[e->key].dropped, writes_in(e->tombstones));
    } else if (auto* e = o.as<StoreReport::Put>()) {
      Key& key = keys_[e->key];
      --key.unanswered;
      raise_to(key.ended, e->writes);
      if (key.newest && key.newest->by == o.process) key.newest->has_ended = true;
      key.last_put = {o.at, o.record};
      key.copies = std::min(key.copies, e->copies);
      key.replicas = e->replicas;
    } else if (auto* e = o.as<StoreReport::Got>()) got(o, *e);
    else if (auto* e = o.as<StoreReport::Has>()) keys_[e->key].has[o.process] = {e->writes, {o.at, o.record}};
  }

  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    durable_.crash(p);
  }
  /// What the disk still has is reported after the restart.
  void restart(ProcessId p, Time at) override {
    ForgetfulChecker::restart(p, at);
    for (auto& [_, key] : keys_) key.has.erase(p);
  }

  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "SPREAD");
    for (const auto& [name, key] : keys_)
      for (ProcessId p : key.replicas)
        if (is_correct(run, p)) judge(goals, run, name, key, p);
    goals.close("no value had to reach a correct process");
    durable_.finish(run);
    return std::move(tally_);
  }

 private:
  struct Moment {
    Time at;
    std::uint64_t record;
  };
  struct Copy {
    VersionVector writes;
    Moment since{};
  };
  struct NewestPut {
    std::string key, text;
    ProcessId by;
    Time at;
    std::uint64_t record;
    bool has_ended = false;
  };
  struct Key {
    std::optional<NewestPut> newest;  // the put that began last
    VersionVector ended;              // all puts that have ended
    VersionVector dropped;            // deletes whose tombstones have expired, and what they replace
    std::int64_t unanswered = 0;      // puts and deletes
    Moment last_put{};
    std::uint64_t copies = ~std::uint64_t{0};  // the fewest copies that a put had when it ended
    std::vector<ProcessId> replicas;
    std::map<ProcessId, Copy> has;
  };

  /// A write's number has the writer's session in its high half, and counts that session's requests in its low half.
  static std::string describe_write(std::uint64_t number) {
    if (number == 0) return "no write";
    return "the write of request " + std::to_string(number & 0xffffffff) + " in session " +
           std::to_string(number >> 32);
  }
  void got(const Observation& o, const StoreReport::Got& e) {
    const VersionVector& ended = gets_[index(o.process)];                       // before the get began
    const bool overlaps = e.is_overlapping && keys_[e.key].copies > e.unheard;  // writers may have smaller quorums
    if (!overlaps) newest_[index(o.process)].reset();
    if (!overlaps || ended.empty()) return;
    tally_.judged("FRESH");
    for (const auto& [writer, number] : ended)
      if (std::max(number_of(e.writes, writer), number_of(keys_[e.key].dropped, writer)) < number)
        return tally_.broken("FRESH", o.record, [&, writer = writer, number = number] {
          return Violation{
              "missed-a-put",
              "{} read {} at {}, and got {} from {}, expected {} or a later one",
              {o.process, e.key, o.at, describe_write(number_of(e.writes, writer)), writer, describe_write(number)}};
        });
  }
  void judge_newest(const Observation& o, const Siblings& answer) {
    const auto& put = newest_[index(o.process)];
    if (!put || !put->has_ended) return;
    const auto& newest = keys_[put->key].newest;
    if (!newest || newest->record != put->record) return;
    if (answer.texts.contains(put->text)) return;
    tally_.broken("FRESH", o.record, [&] {
      return Violation{"missed-a-put",
                       "{} read {} at {}, and got {}, without the value {} that {} had put there at {}",
                       {o.process, put->key, o.at, show(answer), put->text, put->by, put->at}};
    });
  }
  /// Does process `p` have all that it must have? A put is lost for good if all processes that had stored it failed.
  void judge(Goals& goals, const RunFacts& run, const std::string& name, const Key& key, ProcessId p) {
    const auto own = key.has.find(p);
    VersionVector writes = key.dropped;
    if (own != key.has.end()) raise_to(writes, own->second.writes);
    const auto demand = [&](const VersionVector& wanted, const Moment& since) {
      goals.add(since.at, includes(writes, wanted), since.record, [&] {
        return Violation{"never-got", "{} never received a value under {} that was there at {}", {p, name, since.at}};
      });
    };
    if (faulty(run) < key.copies && !key.ended.empty()) demand(key.ended, key.last_put);
    for (const auto& [q, copy] : key.has)
      if (q != p && is_correct(run, q)) demand(copy.writes, copy.since);
  }

  std::vector<VersionVector> gets_;               // by process: the puts that had ended when its last get began
  std::vector<std::optional<NewestPut>> newest_;  // likewise
  std::map<std::string, Key> keys_;
  Tally tally_;
  DurableWrites durable_{tally_, forgetting};
};

}  // namespace

void quorum_store_checkers() {
  know_checker("QuorumStore", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<QuorumChecker>(processes);
  });
}

}  // namespace faultline
