// The checker of stores that keep objects: RESP, INTACT and KEPT, from what clients see.
// Memory: each object that a client has asked to store, because it may be fetched at any time.
#include "protocols/storage/objects.hpp"
#include "check/shared/client_requests.hpp"

namespace faultline {
namespace {

class ObjectStoreChecker final : public ForgetfulChecker {
 public:
  explicit ObjectStoreChecker(std::uint32_t processes) : requests_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<ObjectStore::Store>()) {
      requests_.ask(o, {.object = e->object}, forgetting);
      unfinished_.push_back(e->object);
    } else if (auto* e = o.as<ObjectStore::Fetch>()) {
      requests_.ask(o, {.number = e->number, .was_stored = stored_.contains(e->number)}, forgetting);
    } else if (auto* e = o.as<ObjectStore::Stored>()) {
      if (const Request* request = end(o)) stored(o, e->number, request->object);
    } else if (auto* e = o.as<ObjectStore::Fetched>()) {
      if (const Request* request = end(o)) fetched(o, *request, e->object);
    } else if (o.as<ObjectStore::Lost>()) {
      if (is_storing(o.process)) return;  // that is no answer to a Store
      if (const Request* request = end(o); request && request->was_stored) lost(o, *request);
    } else if (o.as<ObjectStore::Unavailable>()) end(o);
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    requests_.crash(p);
  }

  Tally finish(const RunFacts& run) override {
    Goals answered(tally_, run, "RESP");
    requests_.add_to(answered, run, [](const auto& r) {
      return Violation{"never-answered", "{} got no response to its request at {}", {r.process, r.at}};
    });
    answered.close("no correct process made a request");
    return std::move(tally_);
  }

 private:
  struct Request {
    Payload object{};          // of a Store
    std::uint64_t number = 0;  // of a Fetch
    bool was_stored = false;   // when the fetch began
  };
  bool is_storing(ProcessId p) const {
    const auto* request = requests_.open(p);
    return request && !request->content.object.empty();
  }
  /// Ends the request of that process. Returns null if it has none.
  const Request* end(const Observation& o) {
    const auto* request = requests_.answer(o.process);
    return request ? &request->content : nullptr;
  }
  void stored(const Observation& o, std::uint64_t number, const Payload& object) {
    const auto unfinished = std::ranges::find(unfinished_, object);
    if (unfinished != unfinished_.end()) unfinished_.erase(unfinished);  // a wrong store may answer a Fetch so
    const auto [before, is_new] = stored_.try_emplace(number, object);
    if (is_new || before->second == object) return;
    before->second = object;
    tally_.judged("KEPT");
    tally_.broken("KEPT", o.record, [&] {
      return Violation{
          "replaced",
          "{} was told at {} that its object has number {}, which already belonged to another stored object",
          {o.process, o.at, number}};
    });
  }
  void lost(const Observation& o, const Request& request) {
    tally_.judged("KEPT");
    tally_.broken("KEPT", o.record, [&] {
      return Violation{"lost",
                       "{} was told at {} that object {} is lost, although it had been stored",
                       {o.process, o.at, request.number}};
    });
  }
  /// An object whose storing has not ended may be fetched. Then the store has not told its number.
  void fetched(const Observation& o, const Request& request, const Payload& object) {
    tally_.judged("INTACT");
    if (request.was_stored) tally_.judged("KEPT");
    const auto known = stored_.find(request.number);
    const bool is_stored = known != stored_.end() && known->second == object;
    if (is_stored || std::ranges::count(unfinished_, object) > 0) return;
    tally_.broken("INTACT", o.record, [&] {
      return Violation{
          "other-bytes",
          "{} fetched object {} at {}, and got {}, but {} was stored there",
          {o.process, request.number, o.at, show(object), known == stored_.end() ? "nothing" : show(known->second)}};
    });
  }

  ClientRequests<Request> requests_;
  std::map<std::uint64_t, Payload> stored_;
  std::vector<Payload> unfinished_;  // objects whose storing has not ended
  Tally tally_;
};

}  // namespace

void objects_checkers() { know_checker<ObjectStore, ObjectStoreChecker>(); }

}  // namespace faultline
