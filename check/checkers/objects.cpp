// The checker of stores that keep objects: RESP, INTACT and KEPT, from what clients see.
#include "protocols/storage/objects.hpp"
#include "check/goals.hpp"

namespace faultline {
namespace {

class ObjectStoreChecker final : public Checker {
 public:
  explicit ObjectStoreChecker(std::uint32_t processes) : open_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<ObjectStore::Store>()) {
      ask(o, {.object = e->object});
      unfinished_.push_back(e->object);
    } else if (auto* e = o.as<ObjectStore::Fetch>()) {
      ask(o, {.number = e->number, .was_stored = stored_.contains(e->number)});
    } else if (auto* e = o.as<ObjectStore::Stored>()) {
      if (const auto request = end(o)) stored(o, e->number, request->object);
    } else if (auto* e = o.as<ObjectStore::Fetched>()) {
      if (const auto request = end(o)) fetched(o, *request, e->object);
    } else if (o.as<ObjectStore::Lost>()) {
      if (is_storing(o.process)) return;  // that is no answer to a Store
      if (const auto request = end(o); request && request->was_stored) lost(o, *request);
    } else if (o.as<ObjectStore::Unavailable>()) end(o);
  }
  void crash(ProcessId p, Time) override { open_[index(p)].reset(); }

  Tally finish(const RunFacts& run) override {
    Goals answered(tally_, run, "RESP");
    for (const Request& r : requests_)
      if (was_always_up(run, r.process))
        answered.add(r.at, r.is_answered, r.record, [&] {
          return Violation{"never-answered", "{} was never answered, asked at {}", {r.process, r.at}};
        });
    answered.close("no correct process asked for anything");
    return std::move(tally_);
  }

 private:
  struct Request {
    Payload object{};          // of a Store
    std::uint64_t number = 0;  // of a Fetch
    bool was_stored = false;   // when the fetch began
    ProcessId process{};
    Time at{};
    std::uint64_t record = 0;
    bool is_answered = false;
  };
  void ask(const Observation& o, Request request) {
    request.process = o.process;
    request.at = o.at;
    request.record = o.record;
    open_[index(o.process)] = requests_.size();
    requests_.push_back(std::move(request));
  }
  bool is_storing(ProcessId p) const { return open_[index(p)] && !requests_[*open_[index(p)]].object.empty(); }
  /// Ends the request of that process. Returns nothing if it has none.
  std::optional<Request> end(const Observation& o) {
    const auto open = std::exchange(open_[index(o.process)], {});
    if (!open) return {};
    requests_[*open].is_answered = true;
    return requests_[*open];
  }
  void stored(const Observation& o, std::uint64_t number, const Payload& object) {
    unfinished_.erase(std::ranges::find(unfinished_, object));
    const auto [before, is_new] = stored_.try_emplace(number, object);
    if (is_new || before->second == object) return;
    before->second = object;
    tally_.judged("KEPT");
    tally_.broken("KEPT", o.record, [&] {
      return Violation{"replaced",
                       "{} was told at {} that its object has number {}, which another stored object had before",
                       {o.process, o.at, number}};
    });
  }
  void lost(const Observation& o, const Request& request) {
    tally_.judged("KEPT");
    tally_.broken("KEPT", o.record, [&] {
      return Violation{
          "lost", "{} was told at {} that object {} is lost, which had been stored", {o.process, o.at, request.number}};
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
      return Violation{"other-bytes",
                       "{} fetched object {} at {}, and got {}, which was not stored there",
                       {o.process, request.number, o.at, show(object)}};
    });
  }

  std::vector<std::optional<std::size_t>> open_;  // by process: its request without an answer
  std::vector<Request> requests_;
  std::map<std::uint64_t, Payload> stored_;
  std::vector<Payload> unfinished_;  // objects whose storing has not ended
  Tally tally_;
};

}  // namespace

void objects_checkers() { know_checker<ObjectStore, ObjectStoreChecker>(); }

}  // namespace faultline
