// Programs written against a9898f9 and 60d002a3 know these fault types, in this order.
#include <catch2/catch.hpp>

#include "sim/fault/fault.hpp"

using namespace faultline;

namespace {

template <class F> struct OverloadForFault {
  std::string_view operator()(const F&) const { return F::about.name; }
};

template <class... F> struct ExhaustiveFaultVisitor : OverloadForFault<F>... {
  using OverloadForFault<F>::operator()...;
  static std::vector<AnyFault> one_of_each() { return {F{}...}; }
};

using ReleasedFaultVisitor =
    ExhaustiveFaultVisitor<AwayFault, BridgeFault, ClockFault, CrashFault, CutFault, DiskFault, DropFault, HealFault,
                           HoldFault, LieFault, LinkFault, MajorityRingFault, PartitionFault, PauseFault, ReplayFault,
                           RestartFault, ResumeFault, SlowFault, StarFault>;

}  // namespace

TEST_CASE("Released fault types keep their index in the variant") {
  std::size_t expected = 0;
  for (const AnyFault& fault : ReleasedFaultVisitor::one_of_each()) CHECK(fault.index() == expected++);
}

TEST_CASE("The fault types that 957f9f2f added keep their index too") {
  using AddedFaults = ExhaustiveFaultVisitor<CallFault, DnsFault, ResetFault, StateCorruptionFault, TerminateFault>;
  std::size_t expected = ReleasedFaultVisitor::one_of_each().size();
  for (const AnyFault& fault : AddedFaults::one_of_each()) CHECK(fault.index() == expected++);
}

TEST_CASE("A visitor of the released fault types compiles, and rejects a newer type") {
  const std::size_t released = ReleasedFaultVisitor::one_of_each().size();
  for_each_fault_kind([&]<class F>() {
    const Fault fault{{}, {}, F{}};
    if (fault.what.index() < released) CHECK(std::visit(ReleasedFaultVisitor{}, fault.what) == F::about.name);
    else CHECK_THROWS_AS(std::visit(ReleasedFaultVisitor{}, fault.what), std::logic_error);
  });
}
