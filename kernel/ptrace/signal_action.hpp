// signal_action.hpp: sets of signals and their actions, in the form that the real kernel uses.
#pragma once
#include "kernel/basics.hpp"

namespace faultline::kernel {

using SignalSet = std::uint64_t;
constexpr SignalSet set_of(int signal) { return SignalSet{1} << (signal - 1); }

/// It has the layout that rt_sigaction uses.
struct SignalAction {
  static constexpr Address by_default = 0, ignore = 1;
  Address handler = by_default;
  std::uint64_t flags = 0;
  Address restorer = 0;
  SignalSet mask = 0;

  bool has_handler() const { return handler > ignore; }
};

}  // namespace faultline::kernel
