#include "kernel/net/socket.hpp"

#include <linux/sockios.h>
#include <sys/ioctl.h>

#include "kernel/calls/call.hpp"
#include "kernel/net/parts.hpp"

namespace faultline::kernel {

Socket::Socket(Network::Parts& network, int family, int type, int protocol)
    : family(family),
      type(type),
      protocol(protocol),
      network(network),
      inode(network.add_socket()) {}

long Socket::read(std::string& out, std::size_t most) {
  SocketMessage message;
  const long result = most == 0 ? 0 : receive(message, most, false);
  out = std::move(message.bytes);
  return result < 0 ? result : static_cast<long>(out.size());
}

ControlMessages Socket::timestamp(Duration arrival) const {
  if (options->timestamp_type == 0) return {};
  if (options->timestamp_type == SO_TIMESTAMPNS)
    return {control_message(SOL_SOCKET, SCM_TIMESTAMPNS, to_timespec(arrival))};
  return {control_message(SOL_SOCKET, SCM_TIMESTAMP, timeval{arrival / 1s, arrival % 1s / 1us})};
}

long Socket::control(Call& call, unsigned long request, Address argument) {
  if (request == SIOCOUTQ || request == SIOCATMARK) {
    call.tracee.put(argument, request == SIOCOUTQ ? static_cast<int>(unsent()) : 0);
    return 0;
  }
  return _IOC_TYPE(request) == SOCK_IOC_TYPE ? control_interfaces(call, request, argument) : -ENOTTY;
}

void Socket::describe(struct stat& status) const {
  status.st_mode = S_IFSOCK | 0777;
  status.st_nlink = 1;
  status.st_dev = 8;
  status.st_ino = inode;
}

}  // namespace faultline::kernel
