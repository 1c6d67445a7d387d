// sigio.hpp: signal-driven I/O, which is O_ASYNC and F_NOTIFY with the owner and signal that fcntl(2) sets for them.
#pragma once
#include "kernel/calls/call.hpp"

namespace faultline::kernel {

// The first argument of the call is a descriptor of the description.
/// Sets or clears O_ASYNC.
void set_async(Call&, Description&, bool is_async);
/// Handles F_GETOWN, F_SETOWN, F_GETOWN_EX, F_SETOWN_EX, F_GETSIG, F_SETSIG and F_NOTIFY.
long control_sigio(Call&, Description&);

}  // namespace faultline::kernel
