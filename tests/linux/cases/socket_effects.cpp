// Socket options that change what other calls do.
#include <linux/ethtool.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <sys/epoll.h>

#include <chrono>
#include <thread>
#include <vector>

#include "tests/linux/cases/sockets.hpp"

namespace linux_cases::sockets {
namespace {

COMPARED(socket_effects_ranges) {
  for (const int type : {SOCK_STREAM, SOCK_DGRAM}) {
    const int fresh = socket(AF_INET, type, 0);
    for (const int value : {1, 0, 19, 256, 5000})
      for (const auto& [level, option] : std::initializer_list<std::pair<int, int>>{{SOL_IP, IP_TOS},
                                                                                    {SOL_IP, IP_TTL},
                                                                                    {SOL_IP, IP_PKTINFO},
                                                                                    {SOL_IP, IP_FREEBIND},
                                                                                    {SOL_IP, IP_MTU},
                                                                                    {SOL_SOCKET, SO_RCVLOWAT},
                                                                                    {SOL_SOCKET, SO_TIMESTAMP},
                                                                                    {SOL_TCP, TCP_WINDOW_CLAMP},
                                                                                    {SOL_TCP, TCP_CORK}})
        if (SHOW(set_option(fresh, level, option, value)) == 0) SHOW(get_option(fresh, level, option));
    SHOW(set_option(fresh, SOL_TCP, TCP_MAXSEG, 5));
    SHOW(set_option(fresh, SOL_TCP, TCP_CONGESTION, "reno"));
    SHOW(set_option(fresh, SOL_SOCKET, SO_BINDTODEVICE, "no/such"));
    SHOW(set_option(fresh, SOL_IP, IP_TRANSPARENT, 0));
    SHOW(setsockopt(fresh, SOL_IP, IP_OPTIONS, nullptr, 0));
    SHOW(get_option(fresh, SOL_IP, IP_MTU));
    SHOW(get_option(fresh, SOL_SOCKET, SO_DEBUG));
  }
}

COMPARED(socket_effects_late_port) {
  const Connected tcp;
  const int client = socket(AF_INET, SOCK_STREAM, 0);
  set_option(client, SOL_IP, IP_BIND_ADDRESS_NO_PORT, 1);
  SHOW(bind_to(client, name_at("127.0.0.7")));
  SHOW(own_name(client).port());
  SHOW(connect_to(client, own_name(tcp.listener)));
  Name name = own_name(client);
  SHOW(name.port() != 0);
  std::puts(inet_ntoa(reinterpret_cast<sockaddr_in*>(name.get())->sin_addr));
}

COMPARED(socket_effects_receive_lowat) {
  const Connected tcp;
  char bytes[20];
  send(tcp.client, "abc", 3, 0);
  SHOW(events_of(tcp.server, POLLIN));
  set_option(tcp.server, SOL_SOCKET, SO_RCVLOWAT, 5);
  SHOW(events_of(tcp.server));
  SHOW(read(tcp.server, bytes, 1));
  SHOW(recv(tcp.server, bytes, sizeof bytes, MSG_DONTWAIT | MSG_PEEK));
  std::thread writer([&] {
    usleep(10'000);
    send(tcp.client, "defgh", 5, 0);
  });
  SHOW(read(tcp.server, bytes, sizeof bytes));
  writer.join();
  send(tcp.client, "i", 1, 0);
  close(tcp.client);
  SHOW(events_of(tcp.server, POLLIN));
  SHOW(read(tcp.server, bytes, sizeof bytes));
}

COMPARED(socket_effects_ethtool) {
  ethtool_cmd request{};
  ifreq interface{};
  std::strcpy(interface.ifr_name, "lo");
  interface.ifr_data = reinterpret_cast<char*>(&request);
  for (const int command : {ETHTOOL_GSET, ETHTOOL_GLINK}) {
    request.cmd = command;
    SHOW(ioctl(socket(AF_INET, SOCK_DGRAM, 0), SIOCETHTOOL, &interface));
    SHOW(request.supported);
  }
}

/// Prints the tenths of a second until a corked byte arrives.
SIMULATED(socket_effects_cork) {
  for (const auto& [option, value] : {std::pair{TCP_CORK, 1}, {TCP_CORK, 0}, {TCP_NODELAY, 1}}) {
    const Connected tcp;
    const auto start = std::chrono::steady_clock::now();
    set_option(tcp.client, SOL_TCP, TCP_CORK, 1);
    send(tcp.client, "a", 1, 0);
    set_option(tcp.client, SOL_TCP, option, value);
    events_of(tcp.server, POLLIN);
    std::printf("%ld\n", (std::chrono::steady_clock::now() - start) / std::chrono::milliseconds(100));
  }
}

SIMULATED(socket_effects_notsent_lowat) {
  const Connected tcp;
  std::vector<char> bytes(1000);
  set_option(tcp.client, SOL_TCP, TCP_NOTSENT_LOWAT, 4000);
  epoll_event event{EPOLLOUT | EPOLLET, {}};
  const int epoll = epoll_create1(0);
  epoll_ctl(epoll, EPOLL_CTL_ADD, tcp.client, &event);
  long sent = 0;
  for (long size = 0; size >= 0; size = send(tcp.client, bytes.data(), bytes.size(), MSG_DONTWAIT)) sent += size;
  show_result("little is unsent", sent - unread_bytes(tcp.server) < 70'000);
  show_result("events", epoll_wait(epoll, &event, 1, 0));
  while (sent > 0) sent -= read(tcp.server, bytes.data(), bytes.size());
  show_result("events", epoll_wait(epoll, &event, 1, 1000));
}

SIMULATED(socket_effects_fin_timeout) {
  for (const int seconds : {30, -1}) {
    const Connected tcp;
    set_option(tcp.client, SOL_TCP, TCP_LINGER2, seconds);
    close(tcp.client);
    usleep(100'000);
    show_result("reset", (events_of(tcp.server) & POLLHUP) != 0);
  }
}

SIMULATED(socket_effects_free_bind) {
  const int udp = socket(AF_INET, SOCK_DGRAM, 0);
  for (const int is_free : {0, 1}) {
    set_option(udp, SOL_IP, IP_FREEBIND, is_free);
    show_result("bind", bind_to(udp, name_at("10.0.9.9")));
  }
  show_result("send", send_to(udp, "a", name_at("127.0.0.1", 7000)));
}

SIMULATED(socket_effects_unsupported) {
  const int tcp = socket(AF_INET, SOCK_STREAM, 0);
  show_result("default", set_option(tcp, SOL_IP, IP_MINTTL, 0));
  show_result("other", set_option(tcp, SOL_IP, IP_MINTTL, 255));
  show_result("bbr", set_option(tcp, SOL_TCP, TCP_CONGESTION, "bbr"));
}

}  // namespace
}  // namespace linux_cases::sockets
