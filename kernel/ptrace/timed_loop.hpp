// timed_loop.hpp: lets time pass in a long loop that a thread times with its clock.
//
// Computation takes no time, so code that raises a count until its loop takes a microsecond, as .NET does twice while
// it starts, would raise it to billions. Counting all instructions is too slow, and a higher price for clock reads
// would change the run of every program. So the tracer looks at a few places: when a thread reads the clock repeatedly
// in one turn, the vDSO makes extra stops. If single steps then show a long loop of `pause`, or a variable grows
// geometrically between reads, the thread is treated like any other that spins. Otherwise the search leaves no trace.
#pragma once
#include "kernel/ptrace/probe.hpp"

namespace faultline::kernel {

struct SharedLayout;  // vdso/layout.hpp

/// Runs a turn that begins without a signal. `run` lets the thread run to its next stop.
Spin run_with_loop_searches(Thread&, SharedLayout&, const std::function<Spin()>& run);

}  // namespace faultline::kernel
