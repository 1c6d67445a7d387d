// The checker of key-value stores that are eventually consistent: RESP, NOCREATE and VISIBLE, from what clients see.
//
// A get *misses* a put if all that it returns was answered before the put began. VISIBLE looks at the last get of each
// client and key, and at the puts that had been answered long before it. A delete must remove the texts that its client
// had put or read before; it may leave others, because it may not have found them.
//
// Memory: each text that was put, because a replica that was cut off may return a text of any age.
#include <algorithm>

#include "check/shared/client_requests.hpp"
#include "check/shared/remembered_value.hpp"
#include "protocols/storage/ports.hpp"

namespace faultline {
namespace {

class StoreChecker final : public ForgetfulChecker {
 public:
  explicit StoreChecker(std::uint32_t processes) : requests_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<EventuallyConsistentStore::Execute>()) execute(o, e->command);
    else if (auto* e = o.as<EventuallyConsistentStore::Output>()) output(o, e->response);
    else if (o.as<EventuallyConsistentStore::Unavailable>()) requests_.answer(o.process);
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    requests_.crash(p);
    for (auto& [_, key] : keys_) key.known.erase(p);
  }

  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "RESP");
    requests_.add_to(goals, run, [](const Request& r) {
      return Violation{"never-answered", "{} got no response to {}, invoked at {}", {r.process, show(r.content), r.at}};
    });
    goals.close("no correct process made a request");
    judge_visible(run);
    return std::move(tally_);
  }

 private:
  using Request = ClientRequests<Payload>::Request;  // its content is the command
  /// The puts of one text, or the deletes of a key.
  struct Writes {
    std::uint64_t count = 0, unanswered = 0;
    Time answered = Time::min();  // the last one
    Time end() const { return unanswered > 0 ? Time::max() : answered; }
  };
  struct Text {
    std::uint32_t number;  // the texts of a key count from 0
    Writes puts{};
  };
  /// A put of the text, or a delete that must remove it.
  struct Write {
    ProcessId process;
    bool is_delete;
    const std::string* text;  // in Key::texts; null in Key::deleted
    Time began, answered;
  };
  struct Get {
    Time began;
    std::uint64_t record;
    RememberedValue response;
    Time newest;                     // the latest end of a put whose text it returned, or of a delete
    std::optional<Write> ignored{};  // the first delete of a text that it returned
  };
  struct Key {
    std::map<std::string, Text> texts;
    Writes deletes;
    std::vector<Write> puts;  // that were answered, without those that began before an earlier one in this list
    std::map<ProcessId, Get> last_gets;
    /// The sorted numbers of the texts that each client has put or read since its last delete.
    std::map<ProcessId, std::vector<std::uint32_t>> known;
    std::map<std::uint32_t, Write> deleted;  // by number of the text

    auto& entry_of(const std::string& text) {
      return *texts.try_emplace(text, Text{static_cast<std::uint32_t>(texts.size())}).first;
    }
    void note_known(ProcessId client, const Text& text) {
      std::vector<std::uint32_t>& numbers = known[client];
      const auto place = std::ranges::lower_bound(numbers, text.number);
      if (place == numbers.end() || *place != text.number) numbers.insert(place, text.number);
    }
    /// Of the puts that were answered before that time, the one that began last. Null if there is none.
    const Write* put_before(Time t) const {
      const auto after = std::ranges::lower_bound(puts, t, {}, &Write::answered);
      return after == puts.begin() ? nullptr : &*std::prev(after);
    }
    /// The write that the get has missed, although it and the last fault were `age` old. Null if there is none.
    const Write* missed_by(const Get& get, Duration age, const RunFacts& run) const {
      if (run.last_disturbance >= get.began - age) return nullptr;
      if (get.ignored && get.ignored->answered < get.began - age) return &*get.ignored;
      const Write* put = put_before(get.began - age);
      return put && get.newest < put->began ? put : nullptr;
    }
  };

  Writes* writes_of(const Payload& command) {
    if (const auto put = command.as<KeyValue::Put>()) return &keys_[put->key].entry_of(put->value).second.puts;
    const auto deletion = command.as<EventuallyConsistentStore::Delete>();
    return deletion ? &keys_[deletion->key].deletes : nullptr;
  }

  void execute(const Observation& o, const Payload& command) {
    if (Writes* writes = writes_of(command)) {
      ++writes->count;
      ++writes->unanswered;
    }
    requests_.ask(o, command, forgetting);
  }
  /// Is the response of the kind that the command has, or a refusal?
  static bool is_answer(const Payload& response, const Payload& command) {
    const auto done = response.as<Done>();
    if (command.is<KeyValue::Get>()) return done ? !done->done : response.is<Siblings>();
    return done || !(command.is<KeyValue::Put>() || command.is<EventuallyConsistentStore::Delete>());
  }
  void output(const Observation& o, const Payload& response) {
    const Request* request = requests_.open(o.process);
    if (!request || !is_answer(response, request->content)) return;
    requests_.answer(o.process);
    if (const auto done = response.as<Done>(); done && done->done) written(o, *request);
    const auto get = request->content.as<KeyValue::Get>();
    const auto siblings = response.as<Siblings>();
    if (!get || !siblings) return;
    got(o, *request, get->key, *siblings, response);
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
    if (Writes* writes = writes_of(request.content)) *writes = {writes->count, writes->unanswered - 1, o.at};
    if (const auto deletion = request.content.as<EventuallyConsistentStore::Delete>()) {
      Key& key = keys_[deletion->key];
      for (const std::uint32_t number : std::exchange(key.known[o.process], {}))
        key.deleted.try_emplace(number, Write{o.process, true, nullptr, request.at, o.at});
    }
    const auto put = request.content.as<KeyValue::Put>();
    if (!put) return;
    Key& key = keys_[put->key];
    const auto& [value, text] = key.entry_of(put->value);
    key.note_known(o.process, text);
    if (key.puts.empty() || key.puts.back().began <= request.at)
      key.puts.push_back({o.process, false, &value, request.at, o.at});
  }
  void got(const Observation& o, const Request& request, const std::string& name, const Siblings& siblings,
           const Payload& response) {
    Key& key = keys_[name];
    Get get{request.at, o.record, RememberedValue(response), key.deletes.end()};
    for (const std::string& value : siblings.texts) {
      const auto entry = key.texts.find(value);
      if (entry == key.texts.end()) continue;
      const Text& text = entry->second;
      get.newest = std::max(get.newest, text.puts.end());
      key.note_known(o.process, text);
      const auto deletion = key.deleted.find(text.number);
      if (deletion == key.deleted.end() || text.puts.count > 1) continue;  // the delete may mean another put
      if (get.ignored && get.ignored->answered <= deletion->second.answered) continue;
      get.ignored = deletion->second;
      get.ignored->text = &entry->first;
    }
    key.last_gets.insert_or_assign(o.process, get);
    const Write* put = key.put_before(request.at);
    if (put && get.newest < put->began) {
      if (!first_miss_) first_miss_ = missed(o.process, name, get, *put);
    } else if (!siblings.texts.empty()) tally_.judged("VISIBLE");
  }
  static Violation missed(ProcessId p, const std::string& name, const Get& get, const Write& write) {
    const std::vector<Detail> values{p,           name,          get.began,     get.response.text(),
                                     *write.text, write.process, write.answered};
    if (write.is_delete)
      return {"never-deleted", "{} read {} at {}, and got {}, with the value {} that {} had deleted at {}", values};
    return {"never-visible", "{} read {} at {}, and got {}, without the value {} that {} had put there at {}", values};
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
        const Write* lost = key.missed_by(get, late, run);
        const Write* put = lost ? lost : key.missed_by(get, soon, run);
        if (!put) continue;
        const Violation violation = missed(process, name, get, *put);
        tally_.judged("VISIBLE");
        // If a cut is left, the tally excuses the violation, and names the broken assumption.
        if (lost && (is_unhindered(run) || !run.fair)) tally_.broken("VISIBLE", get.record, [&] { return violation; });
        else
          tally_.open("VISIBLE", Reason::TooShort, [&] { return violation.sentence() + "; a later get may find it"; });
      }
    }
  }

  ClientRequests<Payload> requests_;
  std::map<std::string, Key> keys_;
  std::optional<Violation> first_miss_;  // the first get that missed a put, however young the put was
  Tally tally_;
};

}  // namespace

void stores_checkers() { know_checker<EventuallyConsistentStore, StoreChecker>(); }

}  // namespace faultline
