// constant_names.hpp: the names of constants of Linux, for gaps. An unknown constant appears as its number.
#pragma once
#include <optional>
#include <string>

namespace faultline::kernel {

/// Such as "TCP_REPAIR of level SOL_TCP", or "99 of level SOL_TCP".
std::string name_of_socket_option(int level, int option);
std::string name_of_control_message(int level, int type);   ///< in the same form
std::string name_of_socket_request(unsigned long request);  ///< of ioctl
std::string name_of_netlink_request(int type);
std::string name_of_fcntl_command(int command);

// These name a value that Linux 6.1 grants an ordinary user and a machine does not, and return nothing for any other.
std::optional<std::string> unsupported_tty_request(unsigned long request);
std::optional<std::string> unsupported_file_request(unsigned long request);
std::optional<std::string> unsupported_prctl_option(int option);

}  // namespace faultline::kernel
