// FRESH and SPREAD, the properties of QuorumStore, on events written by hand.
#include <catch2/catch.hpp>

#include "protocols/storage/ports.hpp"
#include "protocols/storage/quorum_store.hpp"
#include "tests/check/script.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

/// What the processes of a QuorumStore do and report.
class StoreEvents {
 public:
  StoreEvents() {
    know_checkers();
    checker_ = make_checker("QuorumStore", 3);
    run.processes = 3;
    run.correct.assign(3, true);
    run.crashed.assign(3, false);
    run.end = Time(std::chrono::seconds(10));
  }
  template <class E> StoreEvents& at(int ms, ProcessId p, const E& event) {
    checker_->see({.at = Time(std::chrono::milliseconds(ms)),
                   .record = records_++,
                   .process = p,
                   .type = &type_of<E>,
                   .value = &event});
    return *this;
  }
  /// Must be called once.
  Finding finding(std::string_view check) {
    const Property both[] = {{"", "FRESH", PropertyKind::Safety, ""}, {"", "SPREAD", PropertyKind::Liveness, ""}};
    for (const Finding& f : checker_->finish(run).findings("QuorumStore", both, Needs::None, run))
      if (f.check == check) return f;
    throw std::logic_error("no finding");
  }
  RunFacts run;

 private:
  std::unique_ptr<Checker> checker_;
  std::uint64_t records_ = 0;
};

const std::vector<ProcessId> everywhere{p0, p1, p2};
using StoreExecute = EventuallyConsistentStore::Execute;

}  // namespace

TEST_CASE("a get must include the puts that ended before it began, and no later ones") {
  const StoreReport::Put put{"k", {{p0, 1}}, 2, everywhere};
  StoreEvents early;
  early.at(10, p1, StoreExecute{KeyValue::Get{"k"}}).at(20, p0, put).at(30, p1, StoreReport::Got{"k", {}, true});
  CHECK(early.finding("FRESH").judged == 0);
  StoreEvents right;
  right.at(20, p0, put).at(30, p1, StoreExecute{KeyValue::Get{"k"}}).at(40, p1, StoreReport::Got{"k", {{p0, 2}}, true});
  CHECK(right.finding("FRESH").verdict == Verdict::Ok);
  StoreEvents one_behind;
  one_behind.at(20, p0, put).at(30, p1, StoreExecute{KeyValue::Get{"k"}});
  CHECK(one_behind.at(40, p1, StoreReport::Got{"k", {{p1, 1}}, true}).finding("FRESH").verdict == Verdict::Violated);
  StoreEvents wrong;
  wrong.at(20, p0, StoreReport::Put{"k", {{p0, std::uint64_t{1} << 32 | 9}}, 2, everywhere});
  wrong.at(30, p1, StoreExecute{KeyValue::Get{"k"}}).at(40, p1, StoreReport::Got{"k", {{p1, 1}}, true});
  const Finding f = wrong.finding("FRESH");
  CHECK(f.verdict == Verdict::Violated);
  CHECK(f.text ==
        "process 1 read k at 40ms, and got no write from process 0, "
        "expected the write of request 9 in session 1 or a later one");
}

TEST_CASE("a get that lacks the newest put is reported with the values that it returned") {
  StoreEvents h;
  h.at(10, p0, StoreExecute{KeyValue::Put{"k", "new"}}).at(20, p0, StoreReport::Put{"k", {{p0, 1}}, 2, everywhere});
  h.at(30, p1, StoreExecute{KeyValue::Get{"k"}}).at(40, p1, StoreReport::Got{"k", {{p0, 1}}, true});
  CHECK(h.at(40, p1, EventuallyConsistentStore::Output{Siblings{{"old"}}}).finding("FRESH").text ==
        R"(process 1 read k at 40ms, and got {"Siblings":{"texts":["old"]}}, )"
        "without the value new that process 0 had put there at 10ms");
}

TEST_CASE("a get may return old texts if quorums do not overlap") {
  StoreEvents h;
  h.at(20, p0, StoreReport::Put{"k", {{p0, 1}}, 2, everywhere}).at(30, p1, StoreExecute{KeyValue::Get{"k"}});
  CHECK(h.at(40, p1, StoreReport::Got{"k", {}, false}).finding("FRESH").judged == 0);
}

TEST_CASE("a put must reach every correct replica, unless all processes that had it have failed") {
  for (const std::uint64_t copies : {1u, 2u}) {
    StoreEvents h;
    h.run.correct[0] = false;
    h.run.crashed[0] = true;
    h.run.quiescent = true;
    h.at(20, p0, StoreReport::Put{"k", {{p0, 1}}, copies, everywhere});
    const Finding f = h.finding("SPREAD");
    CHECK(f.verdict == (copies == 1 ? Verdict::Inconclusive : Verdict::Violated));
  }
}
