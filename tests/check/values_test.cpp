// VALUE of convergent objects and VISIBLE of stores, on events written by hand.
#include <catch2/catch.hpp>

#include "protocols/crdt/commands.hpp"
#include "protocols/crdt/ports.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"
#include "tests/check/script.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

/// Replicas whose values the test dictates.
class DictatedReplicas {
 public:
  DictatedReplicas& update(ProcessId p, const Payload& command, const Payload& value) {
    ++seen_[p][p];
    ++now_;
    script.at(now_, p, ConvergentObject::Update{command}).at(now_, p, ConvergentObject::Changed{seen_[p], value});
    return *this;
  }
  DictatedReplicas& merge(ProcessId p, ProcessId other, const Payload& value) {
    raise_to(seen_[p], seen_[other]);
    script.at(++now_, p, ConvergentObject::Changed{seen_[p], value});
    return *this;
  }
  DictatedReplicas& lose_disk(ProcessId p) {
    seen_[p].clear();
    ++now_;
    script.crash(now_, p).restart(now_, p);
    return *this;
  }
  Finding finding() { return script.finding("VALUE"); }
  bool is_right() { return finding().verdict == Verdict::Ok; }

  Script<ConvergentObject> script;

 private:
  std::map<ProcessId, VersionVector> seen_;
  int now_ = 0;
};

Set::Elements set_with(std::set<std::uint64_t> elements) { return {std::move(elements)}; }

/// Clients of a store whose answers the test dictates.
struct DictatedStore {
  using Port = EventuallyConsistentStore;
  Script<Port> script;

  DictatedStore& put(int ms, const std::string& text) {
    script.at(ms, p0, Port::Execute{KeyValue::Put{"k", text}}).at(ms + 1, p0, Port::Output{Done{}});
    return *this;
  }
  DictatedStore& get(int ms, std::set<std::string> texts) {
    script.at(ms, p1, Port::Execute{KeyValue::Get{"k"}}).at(ms + 1, p1, Port::Output{Siblings{std::move(texts)}});
    return *this;
  }
  DictatedStore& remove(int ms, ProcessId p) {
    script.at(ms, p, Port::Execute{Port::Delete{"k"}}).at(ms + 1, p, Port::Output{Done{}});
    return *this;
  }
  Finding finding() { return script.finding("VISIBLE"); }
};

}  // namespace

TEST_CASE("a counter has the sum of the updates that it has seen") {
  for (const std::int64_t sum : {-3, -5, 2}) {
    DictatedReplicas r;
    r.update(p0, Counter::Add{2}, ConvergentCounter::Value{2});
    r.update(p1, ConvergentCounter::Subtract{5}, ConvergentCounter::Value{-5});
    CHECK(r.merge(p0, p1, ConvergentCounter::Value{sum}).is_right() == (sum == -3));
  }
}

TEST_CASE("a counter that wraps has a wrong value") {
  constexpr std::uint64_t half = std::uint64_t{1} << 63;
  DictatedReplicas r;
  r.update(p0, Counter::Add{half}, Counter::Value{half}).update(p0, Counter::Add{half}, Counter::Value{0});
  CHECK_THAT(r.finding().text, Catch::EndsWith("yield 18446744073709551616, which does not fit into the counter"));
}

TEST_CASE("a set that declares nothing keeps to one specification for the whole run") {
  for (const bool changes_its_mind : {false, true}) {
    DictatedReplicas r;
    r.update(p0, Set::Add{1}, set_with({1})).update(p0, Set::Remove{1}, set_with({}));
    r.update(p0, Set::Add{1}, set_with({}));  // as in a 2P-Set
    r.update(p0, Set::Add{1}, changes_its_mind ? set_with({1}) : set_with({}));
    CHECK(r.is_right() == !changes_its_mind);
  }
}

TEST_CASE("a set has no element that was removed or never added") {
  CHECK(!DictatedReplicas().update(p0, Set::Add{1}, set_with({1, 2})).is_right());
  CHECK(
      !DictatedReplicas().update(p0, Set::Add{1}, set_with({1})).update(p0, Set::Remove{1}, set_with({1})).is_right());
}

TEST_CASE("a register with several values keeps all concurrent writes") {
  using Values = ConvergentRegister::Values;
  for (const bool keeps_both : {false, true}) {
    DictatedReplicas r;
    r.update(p0, Register::Write{1}, Values{{1}}).update(p1, Register::Write{2}, Values{{2}});
    CHECK(r.merge(p0, p1, keeps_both ? Values{{1, 2}} : Values{{2}}).is_right() == keeps_both);
  }
}

TEST_CASE("a text loses no character, invents none, and keeps their order") {
  for (const std::string text : {"abx", "xab", "ab", "abxx", "abxy", "bax"}) {
    DictatedReplicas r;
    r.update(p0, Document::Insert{0, "ab"}, Document::Value{"ab"});
    r.update(p1, Document::Insert{0, "x"}, Document::Value{"x"});
    INFO(text);
    CHECK(r.merge(p0, p1, Document::Value{text}).is_right() == (text == "abx" || text == "xab"));
  }
}

TEST_CASE("a delete removes the character at its position, at every replica") {
  const auto is_right = [](const char* own, const char* other) {
    DictatedReplicas r;
    r.update(p0, Document::Insert{0, "aba"}, Document::Value{"aba"});
    r.update(p0, Document::Delete{0}, Document::Value{own});
    return r.merge(p1, p0, Document::Value{other}).is_right();
  };
  CHECK(is_right("ba", "ba"));
  CHECK(!is_right("ab", "ab"));
  CHECK(!is_right("ba", "aba"));
}

TEST_CASE("an update is lost if another one gets its number") {
  DictatedReplicas r;
  r.update(p0, Counter::Add{1}, Counter::Value{1}).lose_disk(p0).update(p0, Counter::Add{1}, Counter::Value{1});
  CHECK_THAT(r.finding().text, Catch::StartsWith("process 0 assigned the number 1 to its update at 3ms"));
}

TEST_CASE("a replica may defer an update until it has merged the updates that it lost") {
  using P = ConvergentObject;
  for (const std::uint64_t merged : {1U, 5U}) {  // the second is the value of the deferred update
    DictatedReplicas r;
    r.update(p0, Counter::Add{1}, Counter::Value{1}).update(p0, Counter::Add{2}, Counter::Value{3}).lose_disk(p0);
    r.script.at(10, p0, P::Update{Counter::Add{5}}).at(11, p0, P::Changed{{{p0, 1}}, Counter::Value{merged}});
    CHECK(r.finding().verdict == (merged == 1 ? Verdict::Ok : Verdict::Violated));
  }
}

TEST_CASE("an update that a crash has interrupted counts if it has reached the disk") {
  using P = ConvergentObject;
  for (const bool is_stored : {false, true}) {
    Script<P> h;
    h.at(10, p0, P::Update{Counter::Add{4}}).crash(11, p0).restart(12, p0).at(20, p0, P::Update{Counter::Add{1}});
    h.at(20, p0, is_stored ? P::Changed{{{p0, 2}}, Counter::Value{5}} : P::Changed{{{p0, 1}}, Counter::Value{1}});
    CHECK(h.finding("VALUE").verdict == Verdict::Ok);
  }
}

TEST_CASE("the values of a data type with commands of its own are not judged") {
  CHECK(DictatedReplicas().update(p0, a, b).finding().reason == Reason::NotExercised);
  CHECK(DictatedReplicas().update(p0, a, Counter::Value{7}).finding().reason == Reason::NotExercised);
}

TEST_CASE("a store that acknowledges puts and discards them is never ok") {
  CHECK(DictatedStore().put(10, "a").get(900, {}).finding().verdict == Verdict::Violated);
  CHECK(DictatedStore().put(10, "a").get(12, {}).finding().reason == Reason::NoProgress);
  const auto keeps_first = [](int ms) {
    return DictatedStore().put(10, "a").get(20, {"a"}).put(30, "b").get(ms, {"a"}).finding();
  };
  CHECK(keeps_first(900).verdict == Verdict::Violated);
  CHECK(keeps_first(900).text == R"(process 1 read k at 900ms, and got {"Siblings":{"texts":["a"]}}, )"
                                 "without the value b that process 0 had put there at 31ms");
  CHECK(keeps_first(100).reason == Reason::TooShort);
}

TEST_CASE("a delete removes the texts that its client knew") {
  CHECK(DictatedStore().put(10, "a").remove(20, p0).get(900, {"a"}).finding().text ==
        R"(process 1 read k at 900ms, and got {"Siblings":{"texts":["a"]}}, )"
        "with the value a that process 0 had deleted at 21ms");
  CHECK(DictatedStore().put(10, "a").remove(20, p0).get(30, {"a"}).get(900, {}).finding().verdict == Verdict::Ok);
  CHECK(DictatedStore().put(10, "a").remove(20, p2).get(900, {"a"}).finding().verdict == Verdict::Ok);
  CHECK(DictatedStore().put(10, "a").remove(20, p0).put(30, "a").get(900, {"a"}).finding().verdict == Verdict::Ok);
}

TEST_CASE("a get that is only acknowledged has no answer, nor has a store whose object is called lost") {
  Script<EventuallyConsistentStore> texts;
  texts.at(10, p0, EventuallyConsistentStore::Execute{KeyValue::Get{"k"}});
  CHECK(texts.at(20, p0, EventuallyConsistentStore::Output{Done{}}).finding("RESP").verdict == Verdict::Violated);
  Script<ObjectStore> objects;
  objects.at(10, p0, ObjectStore::Store{a}).at(20, p0, ObjectStore::Lost{});
  CHECK(objects.finding("RESP").verdict == Verdict::Violated);
}

TEST_CASE("a get may miss a put for a while") {
  CHECK(DictatedStore().put(10, "a").get(300, {}).get(900, {"a"}).finding().verdict == Verdict::Ok);
}
