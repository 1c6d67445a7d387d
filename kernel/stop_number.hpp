// stop_number.hpp: the values of CallRecord::number for the stops of a thread that are no syscalls.
#pragma once

namespace faultline::kernel {

enum StopNumber : long { SignalStop = -1, InstructionStop = -2, SpinStop = -3, LastStop = -4, ProbeStop = -5 };

}  // namespace faultline::kernel
