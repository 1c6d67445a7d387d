// The checker of a store with sessions: RESP, NOCREATE and READ-YOUR-WRITES.
//
// A get may return the value of a put before that put is acknowledged with its ID. So gets that return another value
// than the session's own are checked at the end. If the ID is still unknown then, the get proves nothing.
#include "protocols/storage/session_store.hpp"

#include <algorithm>

#include "check/shared/client_requests.hpp"
#include "check/tally_of.hpp"

namespace faultline {
namespace {

class SessionStoreChecker final : public ForgetfulChecker {
 public:
  explicit SessionStoreChecker(std::uint32_t processes) : requests_(processes), sessions_(processes) {}

  void see(const Observation& o) override {
    if (const auto* e = o.as<SessionStore::Execute>()) {
      if (const auto put = e->command.as<KeyValue::Put>()) ++puts_[{put->key, put->value}].unanswered;
      return requests_.ask(o, e->command, forgetting);
    }
    const auto* request = requests_.open(o.process);
    if (!request) return;
    const auto put = request->content.as<KeyValue::Put>();
    const auto get = request->content.as<KeyValue::Get>();
    if (const auto* written = o.as<SessionStore::Written>(); written && put) see_put(o, *put, written->id);
    else if (const auto* found = o.as<SessionStore::Found>(); found && get) see_get(o, get->key, found->value);
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    requests_.crash(p);
    sessions_[index(p)].clear();
  }

  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "RESP");
    requests_.add_to(goals, run, [](const auto& r) {
      return Violation{"never-answered", "{} got no response to {}, invoked at {}", {r.process, show(r.content), r.at}};
    });
    goals.close("no correct process made a request");
    for (const Read& read : other_values_) check_order(read);
    return std::move(tally_);
  }

 private:
  /// The puts of one value under one key.
  struct Puts {
    std::uint64_t unanswered = 0;
    SessionStore::WriteId latest{};
  };
  /// The last put of a key by a session, with the latest ID of all of the session's puts of that key.
  struct OwnWrite {
    std::string value;
    Time at{};
    SessionStore::WriteId latest{};
  };
  struct Read {
    ProcessId process;
    Time at;
    std::uint64_t record;
    std::string key;
    std::optional<std::string> value;
    OwnWrite own;
  };

  void see_put(const Observation& o, const KeyValue::Put& put, SessionStore::WriteId id) {
    requests_.answer(o.process);
    Puts& puts = puts_[{put.key, put.value}];
    puts = {puts.unanswered - 1, std::max(puts.latest, id)};
    OwnWrite& own = sessions_[index(o.process)][put.key];
    own = {put.value, o.at, std::max(own.latest, id)};
  }
  void see_get(const Observation& o, const std::string& key, const std::optional<std::string>& value) {
    requests_.answer(o.process);
    tally_.judged("NOCREATE");
    if (value && !puts_.contains({key, *value}))
      tally_.broken("NOCREATE", o.record, [&] {
        return Violation{
            "got-but-not-put", "{} got {} under {} at {}, which nobody had put there", {o.process, *value, key, o.at}};
      });
    const auto& session = sessions_[index(o.process)];
    const auto own = session.find(key);
    if (own == session.end()) return;
    if (value == own->second.value) tally_.judged("READ-YOUR-WRITES");
    else other_values_.push_back({o.process, o.at, o.record, key, value, own->second});
  }
  void check_order(const Read& read) {
    const Puts puts = read.value ? puts_[{read.key, *read.value}] : Puts{};
    const bool is_later = puts.latest > read.own.latest;
    if (!is_later && puts.unanswered > 0) return;
    tally_.judged("READ-YOUR-WRITES");
    if (is_later) return;
    tally_.broken("READ-YOUR-WRITES", read.record, [&] {
      return Violation{"missed-own-write",
                       "{} read {} at {} and got {}, expected the value {} that it had put at {}, or a later one",
                       {read.process, read.key, read.at, read.value.value_or("no value"), read.own.value, read.own.at}};
    });
  }

  ClientRequests<Payload> requests_;
  std::map<std::pair<std::string, std::string>, Puts> puts_;  // by key and value
  std::vector<std::map<std::string, OwnWrite>> sessions_;     // by process and key
  std::vector<Read> other_values_;
  TallyOf<SessionStore> tally_;
};

}  // namespace

void session_store_checkers() { know_checker<SessionStore, SessionStoreChecker>(); }

}  // namespace faultline
