// Ancillary data. The cases that need IPv6 or a second machine are SIMULATED, for socket_options_test.cpp.
#include <sys/wait.h>

#include <ctime>
#include <string>
#include <vector>

#include "tests/linux/cases/sockets.hpp"

namespace linux_cases::sockets {
namespace {

template <class T> std::string cmsg(int level, int type, const T& value) {
  std::string bytes(CMSG_SPACE(sizeof value), '\0');
  const cmsghdr header{CMSG_LEN(sizeof value), level, type};
  std::memcpy(bytes.data(), &header, sizeof header);
  std::memcpy(bytes.data() + sizeof header, &value, sizeof value);
  return bytes;
}

long send_control(int socket, std::string control) {
  char byte = 'c';
  iovec piece{&byte, 1};
  const msghdr header{nullptr, 0, &piece, 1, control.data(), control.size(), 0};
  return sendmsg(socket, &header, 0);
}

void enable(int socket, int level, std::initializer_list<int> options) {
  for (const int option : options)
    if (set_option(socket, level, option, 1) != 0) SHOW(-1);
}

/// The result of one recvmsg().
struct Received {
  explicit Received(int socket, int flags = 0, std::size_t room = sizeof control) {
    header.msg_controllen = room;
    size = recvmsg(socket, &header, flags);
  }

  template <class T> T first() const {
    T value{};
    std::memcpy(&value, control + sizeof(cmsghdr), sizeof value);
    return value;
  }

  /// Prints each control message as level/type=bytes.
  void print() {
    std::printf("size %ld flags %x used %zu", size, header.msg_flags, header.msg_controllen);
    for (cmsghdr* part = CMSG_FIRSTHDR(&header); part; part = CMSG_NXTHDR(&header, part)) {
      std::printf(" %d/%d=", part->cmsg_level, part->cmsg_type);
      for (std::size_t i = 0; CMSG_LEN(i) < part->cmsg_len; ++i) std::printf("%02x", CMSG_DATA(part)[i]);
    }
    std::puts("");
  }

  alignas(cmsghdr) char control[256]{};
  char data[2000]{};
  Name from;
  iovec piece{data, sizeof data};
  msghdr header{from.get(), from.size, &piece, 1, control, 0, 0};
  long size;
};

struct UdpPair {
  explicit UdpPair(const char* address = "127.0.0.1")
      : sender(bound_socket(SOCK_DGRAM, name_at(address))),
        receiver(bound_socket(SOCK_DGRAM, name_at(address))) {
    connect_to(sender, own_name(receiver));
  }
  int sender, receiver;
};

COMPARED(socket_control_ip) {
  const auto [sender, receiver] = UdpPair();
  enable(receiver, SOL_IP, {IP_RECVTOS, IP_RECVTTL, IP_PKTINFO, IP_RECVOPTS});
  set_option(sender, SOL_IP, IP_TTL, 7);
  set_option(sender, SOL_IP, IP_TOS, 0x12);
  send(sender, "ab", 2, 0);
  for (const int room : {0, 15, 16, 20, 28, 32, 47, 50, 72, 73}) Received(receiver, MSG_PEEK, room).print();
  Received(receiver).print();
  for (const std::string& control :
       {cmsg(SOL_IP, IP_TTL, 255) + cmsg(SOL_IP, IP_TOS, 'a'), cmsg(SOL_IP, IP_TOS, 3), cmsg(SOL_IP, IP_TTL, 0),
        cmsg(SOL_IP, IP_TOS, 256), cmsg(SOL_IP, IP_PKTINFO, 1), cmsg(SOL_IPV6, IPV6_HOPLIMIT, 9),
        cmsg(SOL_IP, IP_PKTINFO, in_pktinfo{1, {inet_addr("127.0.0.9")}, {}})}) {
    if (SHOW(send_control(sender, control)) < 0) continue;
    Received message(receiver);
    message.print();
    std::puts(inet_ntoa(reinterpret_cast<sockaddr_in*>(message.from.get())->sin_addr));
  }
  const UdpPair other;
  enable(other.receiver, SOL_IP, {IP_RECVORIGDSTADDR});
  send(other.sender, "a", 1, 0);
  SHOW(ntohs(Received(other.receiver).first<sockaddr_in>().sin_port) == own_name(other.receiver).port());
}

COMPARED(socket_control_error_queue) {
  const auto [sender, receiver] = UdpPair();
  const int port = own_name(receiver).port();
  connect_to(receiver, own_name(receiver));  // it keeps the port, but rejects the sender
  enable(sender, SOL_IP, {IP_RECVERR});
  SHOW(Received(sender, MSG_ERRQUEUE).size);
  send(sender, std::string(900, 'a').data(), 900, 0);
  SHOW(events_of(sender, POLLERR));
  Received error(sender, MSG_ERRQUEUE);
  error.print();
  SHOW(error.from.port() == port);
  SHOW(events_of(sender));

  send(sender, "a", 1, 0);
  SHOW(Received(sender).size);
  set_option(sender, SOL_SOCKET, SO_RCVTIMEO, timeval{0, 10000});
  SHOW(Received(sender).size);
  SHOW(events_of(sender));
  set_option(sender, SOL_IP, IP_RECVERR, 0);
  SHOW(events_of(sender));
}

COMPARED(socket_control_credentials) {
  for (const int type : {SOCK_STREAM, SOCK_DGRAM, SOCK_SEQPACKET}) {
    int pair[2];
    socketpair(AF_UNIX, type, 0, pair);
    SHOW(send_control(pair[0], cmsg(SOL_SOCKET, SCM_CREDENTIALS, 1)));
    SHOW(send_control(pair[0], cmsg(SOL_SOCKET, SCM_CREDENTIALS, ucred{getpid(), getuid(), getgid()})));
    Received(pair[1], MSG_PEEK).print();
    enable(pair[1], SOL_SOCKET, {SO_PASSCRED});
    const pid_t child = fork();
    if (child == 0) _exit(write(pair[0], "ab", 2) == 2 ? 0 : 1);
    waitpid(child, nullptr, 0);
    send_control(pair[0], cmsg(SOL_SOCKET, SCM_RIGHTS, 1));
    for (const pid_t sender : {getpid(), child, getpid()}) {
      const Received message(pair[1]);
      SHOW(message.size);
      SHOW(message.header.msg_controllen);
      SHOW(message.first<ucred>().pid == sender && message.first<ucred>().uid == getuid());
    }
    send(pair[1], "a", 1, 0);
    SHOW(own_name(pair[1]).size);
  }
}

/// Prints the age of each message in tenths of a second. Linux enables timestamps asynchronously, hence the first
/// pause.
SIMULATED(socket_control_timestamps) {
  const UdpPair udp;
  const Connected tcp;
  int local[2];
  socketpair(AF_UNIX, SOCK_DGRAM, 0, local);
  for (const auto& [sender, receiver] :
       {std::pair{udp.sender, udp.receiver}, {tcp.client, tcp.server}, {local[0], local[1]}})
    for (const int option : {SO_TIMESTAMP, SO_TIMESTAMPNS}) {
      enable(receiver, SOL_SOCKET, {option});
      usleep(100'000);
      send(sender, "a", 1, 0);
      usleep(300'000);
      const auto stamp = Received(receiver).first<timespec>();
      timespec now{};
      clock_gettime(CLOCK_REALTIME, &now);
      const long nanoseconds = now.tv_nsec - stamp.tv_nsec * (option == SO_TIMESTAMP ? 1000 : 1);
      std::printf("%ld\n", ((now.tv_sec - stamp.tv_sec) * 1'000'000'000 + nanoseconds) / 100'000'000);
    }
}

/// Prints the number of received datagrams plus the number of reported drops.
SIMULATED(socket_control_drops) {
  const auto [sender, receiver] = UdpPair();
  enable(receiver, SOL_SOCKET, {SO_RXQ_OVFL, SO_RCVBUF});
  for (int i = 0; i < 50; ++i) send(sender, "a", 1, 0);
  int received = 0;
  while (Received(receiver, MSG_DONTWAIT).size > 0) ++received;
  send(sender, "a", 1, 0);
  std::printf("%d\n", received < 50 ? received + Received(receiver).first<int>() : -1);
}

SIMULATED(socket_control_ip6) {
  for (const char* address : {"::1", "::ffff:127.0.0.1"}) {
    const auto [sender, receiver] = UdpPair(address);
    enable(receiver, SOL_IPV6, {IPV6_RECVTCLASS, IPV6_RECVHOPLIMIT, IPV6_RECVPKTINFO});
    enable(receiver, SOL_IP, {IP_RECVTTL});
    set_option(sender, SOL_IPV6, IPV6_UNICAST_HOPS, 5);
    send_control(sender, cmsg(SOL_IPV6, IPV6_TCLASS, 0x21));
    Received query(receiver);
    query.print();
    connect_to(receiver, own_name(receiver));
    enable(sender, SOL_IPV6, {IPV6_RECVERR});
    enable(sender, SOL_IP, {IP_RECVERR});
    send_control(sender, cmsg(SOL_IPV6, IPV6_PKTINFO, query.first<in6_pktinfo>()));
    Received(sender, MSG_ERRQUEUE).print();
  }
}

SIMULATED(socket_control_server) {
  const int on_loopback = socket(AF_INET, SOCK_DGRAM, 0), server = socket(AF_INET, SOCK_DGRAM, 0);
  set_option(server, SOL_SOCKET, SO_BINDTODEVICE, "eth0");
  set_option(on_loopback, SOL_SOCKET, SO_BINDTODEVICE, "lo");
  for (const int each : {server, on_loopback})
    if (bind_to(each, name_at("0.0.0.0", 7000)) != 0) SHOW(-1);
  enable(server, SOL_IP, {IP_PKTINFO, IP_RECVTTL, IP_RECVTOS});
  Received(server).print();
}

SIMULATED(socket_control_client) {
  const int client = socket(AF_INET, SOCK_DGRAM, 0);
  connect_to(client, name_at("10.0.0.1", 7000));
  set_option(client, SOL_IP, IP_MTU_DISCOVER, IP_PMTUDISC_DO);
  enable(client, SOL_IP, {IP_TTL, IP_TOS, IP_RECVERR});
  const std::vector<char> bytes(show_result("mtu", get_option(client, SOL_IP, IP_MTU)));
  for (const int size : {1473, 1472}) show_result("send", send(client, bytes.data(), size, 0));
  Received(client, MSG_ERRQUEUE).print();
}

}  // namespace
}  // namespace linux_cases::sockets
