// The checker of key-value stores that are eventually consistent: RESP, NOCREATE and VISIBLE, from what clients see.
//
// A get *misses* a put if all that it returns was answered before the put began. VISIBLE looks at the last get of each
// client and key, and at the puts that had been answered long before it.
#include "check/goals.hpp"
#include "protocols/storage/ports.hpp"

namespace faultline {
namespace {

class StoreChecker final : public Checker {
 public:
  explicit StoreChecker(std::uint32_t processes) : open_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<EventuallyConsistentStore::Execute>()) execute(o, e->command);
    else if (auto* e = o.as<EventuallyConsistentStore::Output>()) output(o, e->response);
    else if (o.as<EventuallyConsistentStore::Unavailable>()) end(o.process);
  }
  void crash(ProcessId p, Time) override { open_[index(p)].reset(); }

  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "RESP");
    for (const Request& r : requests_)
      if (was_always_up(run, r.process))
        goals.add(r.at, r.is_answered, r.record, [&] {
          return Violation{
              "never-answered", "{} was never answered to {}, asked at {}", {r.process, show(r.command), r.at}};
        });
    goals.close("no correct process asked for anything");
    judge_visible(run);
    return std::move(tally_);
  }

 private:
  struct Request {
    ProcessId process;
    Time at;
    std::uint64_t record;
    Payload command;
    bool is_answered = false;
  };
  /// The puts of one text, or the deletes of a key.
  struct Writes {
    std::uint64_t unanswered = 0;
    Time answered = Time::min();  // the last one
    Time end() const { return unanswered > 0 ? Time::max() : answered; }
  };
  struct Put {
    ProcessId process;
    std::string text;
    Time began, answered;
  };
  struct Get {
    Time began;
    std::uint64_t record;
    Time newest;  // the latest end of a put whose text it returned, or of a delete
  };
  struct Key {
    std::map<std::string, Writes> texts;
    Writes deletes;
    std::vector<Put> puts;  // that were answered, without those that began before an earlier one in this list
    std::map<ProcessId, Get> last_gets;

    /// Of the puts that were answered before that time, the one that began last. Null if there is none.
    const Put* put_before(Time t) const {
      const auto after = std::ranges::lower_bound(puts, t, {}, &Put::answered);
      return after == puts.begin() ? nullptr : &*std::prev(after);
    }
    /// The put that the get has missed, although it and the last fault were `age` old. Null if there is none.
    const Put* missed_by(const Get& get, Duration age, const RunFacts& run) const {
      const Put* put = run.last_disturbance < get.began - age ? put_before(get.began - age) : nullptr;
      return put && get.newest < put->began ? put : nullptr;
    }
  };

  Writes* writes_of(const Payload& command) {
    if (const auto put = command.as<KeyValue::Put>()) return &keys_[put->key].texts[put->value];
    const auto deletion = command.as<EventuallyConsistentStore::Delete>();
    return deletion ? &keys_[deletion->key].deletes : nullptr;
  }

  void execute(const Observation& o, const Payload& command) {
    if (Writes* writes = writes_of(command)) ++writes->unanswered;
    open_[index(o.process)] = requests_.size();
    requests_.push_back({.process = o.process, .at = o.at, .record = o.record, .command = command});
  }
  void output(const Observation& o, const Payload& response) {
    const auto request = open_[index(o.process)];
    end(o.process);
    if (const auto done = response.as<Done>(); request && done && done->done) written(o, requests_[*request]);
    const auto get = request ? requests_[*request].command.as<KeyValue::Get>() : std::nullopt;
    const auto siblings = response.as<Siblings>();
    if (!get || !siblings) return;
    got(o, requests_[*request], get->key, *siblings);
    tally_.judged("NOCREATE");
    for (const std::string& text : siblings->texts)
      if (!keys_[get->key].texts.contains(text))
        tally_.broken("NOCREATE", o.record, [&] {
          return Violation{"got-but-not-put",
                           "{} got {} under {} at {}, which nobody had put there",
                           {o.process, show(KeyValue::Value{text}), get->key, o.at}};
        });
  }
  void written(const Observation& o, const Request& request) {
    if (Writes* writes = writes_of(request.command)) *writes = {writes->unanswered - 1, o.at};
    const auto put = request.command.as<KeyValue::Put>();
    if (!put) return;
    std::vector<Put>& puts = keys_[put->key].puts;
    if (puts.empty() || puts.back().began <= request.at) puts.push_back({o.process, put->value, request.at, o.at});
  }
  void got(const Observation& o, const Request& request, const std::string& name, const Siblings& siblings) {
    Key& key = keys_[name];
    Get get{request.at, o.record, key.deletes.end()};
    for (const std::string& text : siblings.texts)
      if (key.texts.contains(text)) get.newest = std::max(get.newest, key.texts[text].end());
    key.last_gets.insert_or_assign(o.process, get);
    const Put* put = key.put_before(request.at);
    if (put && get.newest < put->began) {
      if (!first_miss_) first_miss_ = missed(o.process, name, get, *put);
    } else if (!siblings.texts.empty()) tally_.judged("VISIBLE");
  }
  static Violation missed(ProcessId p, const std::string& name, const Get& get, const Put& put) {
    return {"never-visible",
            "{} read {} at {}, and missed the text {} that {} had put there at {}",
            {p, name, get.began, put.text, put.process, put.answered}};
  }
  /// One get proves that a put stays hidden only if nothing hinders it: a store may answer with what it can reach.
  static bool is_unhindered(const RunFacts& run) {
    const Duration round_trip = 2 * (run.worst_delay_since_disturbance + run.worst_stall);
    const bool is_fast = run.shortest_timer == Duration{} || round_trip < run.shortest_timer;
    return faulty(run) == 0 && run.lossless_since_disturbance && is_fast;
  }
  void judge_visible(const RunFacts& run) {
    if (first_miss_ && tally_.times_judged("VISIBLE") == 0)
      tally_.open("VISIBLE", Reason::NoProgress,
                  [&] { return "no get returned the last put before it: " + first_miss_->sentence(); });
    // A put that is hidden for a few time-outs is suspect. Only one that is hidden for a part of the run is lost.
    const auto times = static_cast<std::int64_t>(tries(run));
    const Duration soon = std::max(times * std::min(run.longest_timer, patience(run) / times), 10 * run.worst_delay);
    const Duration late = std::max(patience(run), (run.end.time_since_epoch() - run.extension) / 5);
    for (const auto& [name, key] : keys_) {
      for (const auto& [process, get] : key.last_gets) {
        const Put* lost = key.missed_by(get, late, run);
        const Put* put = lost ? lost : key.missed_by(get, soon, run);
        if (!put) continue;
        const Violation violation = missed(process, name, get, *put);
        tally_.judged("VISIBLE");
        if (lost && (is_unhindered(run) || !run.fair)) tally_.broken("VISIBLE", get.record, [&] { return violation; });
        else
          tally_.open("VISIBLE", Reason::TooShort, [&] { return violation.sentence() + "; a later get may find it"; });
      }
    }
  }
  void end(ProcessId p) {
    if (auto& request = open_[index(p)]) requests_[*request].is_answered = true;
    open_[index(p)].reset();
  }

  std::vector<std::optional<std::size_t>> open_;  // by process: its request without an answer
  std::vector<Request> requests_;
  std::map<std::string, Key> keys_;
  std::optional<Violation> first_miss_;  // the first get that missed a put, however young the put was
  Tally tally_;
};

}  // namespace

void stores_checkers() { know_checker<EventuallyConsistentStore, StoreChecker>(); }

}  // namespace faultline
