// option_table.hpp: the socket options whose value is an int.
#pragma once
#include "kernel/net/socket.hpp"

namespace faultline::kernel {

struct NumberOption {
  int level, number;
  int SocketOptions::* field = nullptr;  ///< null if the value is in SocketOptions::others
  int least = 0, most = 0;               ///< both 0 for a boolean; if `least` is -1, that value selects the default
  int usual = 0;                         ///< the default, if there is no field
};

/// An option that always has its default value.
struct FixedOption {
  int level, number;
  int value = 0;
  int error = 0;  ///< what Linux returns to an unprivileged user who changes it; 0 if the change is unsupported
};

/// These return null for other options.
const NumberOption* find_number_option(int level, int number);
const FixedOption* find_fixed_option(int level, int number);
/// Whether ENOPROTOOPT is also a normal result on Linux, so that programs probe the option and continue without it.
bool is_probed_option(int level, int number);

}  // namespace faultline::kernel
