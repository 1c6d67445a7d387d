// Programs for network_test.cpp. A server listens at port 7000 of 10.0.0.1.
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <resolv.h>

#include <cstdlib>
#include <ctime>

#include "tests/linux/cases/sockets.hpp"

namespace linux_cases::sockets {
namespace {

unsigned char payload[8 << 20];

unsigned char byte_at(long offset) { return offset * 2654435761U >> 13; }

long milliseconds_now() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/// Prints the result and the seconds that it took. Calls take microseconds, so it rounds up from 0.75.
template <class Function> void timed(const char* what, Function function) {
  const long start = milliseconds_now(), result = function();
  const char* const outcome = result < 0 ? strerrorname_np(errno) : "done";
  std::printf("%s: %s after %ld s\n", what, outcome, (milliseconds_now() - start + 250) / 1000);
}

bool has_argument(const char* word) {
  for (char** argument = arguments; *argument; ++argument)
    if (std::strcmp(*argument, word) == 0) return true;
  return false;
}

/// Arguments: the seconds before it reads.
SIMULATED(network_server) {
  const int listener = bound_socket(SOCK_STREAM, name_at("::", 7000));
  listen(listener, 5);
  const int connection = accept(listener, nullptr, nullptr);
  sleep(std::atoi(arguments[0]));
  long total = 0, wrong = 0, got = 0;
  do {
    got = read(connection, payload, sizeof payload);
    for (long i = 0; i < got; ++i) wrong += payload[i] != byte_at(total++);
  } while (got > 0);
  std::printf("%ld bytes, %ld wrong, then %s\n", total, wrong, got == 0 ? "the end" : strerrorname_np(errno));
}

/// Arguments: the bytes that it writes after a second, and options.
SIMULATED(network_client) {
  const int connection = socket(AF_INET, SOCK_STREAM, 0);
  if (has_argument("keepalive")) set_option(connection, SOL_SOCKET, SO_KEEPALIVE, 1);
  if (has_argument("impatient")) set_option(connection, IPPROTO_TCP, TCP_USER_TIMEOUT, 20000);
  if (has_argument("linger")) set_option(connection, SOL_SOCKET, SO_LINGER, linger{1, 30});
  int result = 0;
  timed("connect", [&] { return result = connect_to(connection, name_at("10.0.0.1", 7000)); });
  if (result != 0) return;
  sleep(1);
  const long size = std::atol(arguments[0]);
  for (long i = 0; i < size; ++i) payload[i] = byte_at(i);
  if (size != 0) timed("write", [&] { return write(connection, payload, size); });
  if (has_argument("read")) timed("read", [&] { return read(connection, payload, 1); });
  if (has_argument("linger")) timed("close", [&] { return close(connection); });
}

/// Arguments: the size of each message. It waits for an answer to each.
SIMULATED(network_send_messages) {
  const int connection = socket(AF_INET, SOCK_STREAM, 0);
  connect_to(connection, name_at("10.0.0.1", 7000));
  for (int i = 0; i < 100; ++i)
    if (write(connection, payload, std::atol(arguments[0])) < 0 || read(connection, payload, 1) != 1) return;
}

/// Prints the size of each read that is no whole message.
SIMULATED(network_read_messages) {
  const int listener = bound_socket(SOCK_STREAM, name_at("::", 7000));
  listen(listener, 5);
  const int connection = accept(listener, nullptr, nullptr);
  const long size = std::atol(arguments[0]);
  for (long got = read(connection, payload, size); got > 0; got = read(connection, payload, size)) {
    if (got < size) std::printf("%ld %ld\n", got, recv(connection, payload, size - got, MSG_WAITALL));
    send(connection, "x", 1, 0);
  }
}

SIMULATED(network_defer_accept) {
  const int listener = bound_socket(SOCK_STREAM, name_at("::", 7000));
  set_option(listener, IPPROTO_TCP, TCP_DEFER_ACCEPT, 3);
  listen(listener, 5);
  for (const int size : {1, 0}) {
    const int own = socket(AF_INET, SOCK_STREAM, 0);
    connect_to(own, name_at("127.0.0.1", 7000));
    send(own, "x", size, 0);
    timed("accept", [&] { return accept(listener, nullptr, nullptr); });
  }
}

void show_name(const char* what, const sockaddr* name) {
  char text[INET6_ADDRSTRLEN] = "";
  getnameinfo(name, sizeof(sockaddr_in6), text, sizeof text, nullptr, 0, NI_NUMERICHOST);
  std::printf("%s %s\n", what, text);
}

SIMULATED(network_addresses) {
  const int both = bound_socket(SOCK_STREAM, name_at("::", 80));
  listen(both, 5);
  for (const char* address : {"127.0.0.9", "10.0.0.1", "::1", "::ffff:127.0.0.1", "0.0.0.0", "10.0.0.9", "fd00::9"}) {
    Name name = name_at(address, 80), peer;
    if (connect_to(socket(name.storage.ss_family, SOCK_STREAM, 0), name) != 0) show_result(address, -1);
    else if (accept(both, peer.get(), &peer.size) >= 0) show_name(address, peer.get());
  }
  show_result("beside both", bind_to(socket(AF_INET, SOCK_STREAM, 0), name_at("0.0.0.0", 80)));
  show_result("foreign", bind_to(socket(AF_INET, SOCK_STREAM, 0), name_at("10.0.0.2", 81)));
  const int only = socket(AF_INET6, SOCK_STREAM, 0);
  set_option(only, IPPROTO_IPV6, IPV6_V6ONLY, 1);
  bind_to(only, name_at("::", 81));
  listen(only, 5);
  show_result("to only IPv6", connect_to(socket(AF_INET, SOCK_STREAM, 0), name_at("127.0.0.1", 81)));
  show_result("beside only IPv6", bind_to(socket(AF_INET, SOCK_STREAM, 0), name_at("0.0.0.0", 81)));
}

SIMULATED(network_names) {
  ifaddrs* interfaces = nullptr;
  getifaddrs(&interfaces);
  for (const ifaddrs* at = interfaces; at; at = at->ifa_next)
    if (at->ifa_addr->sa_family != AF_PACKET) show_name(at->ifa_name, at->ifa_addr);
  freeifaddrs(interfaces);
  SHOW(if_nametoindex("eth0"));
  ifconf list{};
  SHOW(ioctl(socket(AF_INET, SOCK_DGRAM, 0), SIOCGIFCONF, &list) + list.ifc_len / sizeof(ifreq));
  for (const char* host : {"m1", "nobody"}) {
    addrinfo* found = nullptr;
    const int result = getaddrinfo(host, nullptr, nullptr, &found);
    if (result == 0) show_name(host, found->ai_addr);
    else std::printf("%s %s\n", host, result == EAI_NONAME ? "is unknown" : gai_strerror(result));
  }
  const int size = res_query("M1", ns_c_in, ns_t_a, payload, 512);
  if (size > 4) std::printf("DNS %d.%d\n", payload[size - 4], payload[size - 1]);
  SHOW(res_query("m1", ns_c_in, ns_t_aaaa, payload, 512) < 0 && h_errno == NO_DATA);
}

SIMULATED(network_echo) {
  const int own = bound_socket(SOCK_DGRAM, name_at("0.0.0.0", 7000));
  Name from;
  const long size = recvfrom(own, payload, 100, 0, from.get(), &from.size);
  sendto(own, payload, size, 0, from.get(), from.size);
}

SIMULATED(network_ask) {
  const int own = socket(AF_INET, SOCK_DGRAM, 0);
  connect_to(own, name_at("10.0.0.1", 7000));
  for (int i = 0; i < 2; ++i) {
    sleep(1);
    send(own, "abc", 3, 0);
    show_result("answer", recv(own, payload, 100, 0));
  }
}

SIMULATED(network_unknown_option) { set_option(socket(AF_INET, SOCK_STREAM, 0), SOL_SOCKET, SO_ATTACH_FILTER, 1); }

}  // namespace
}  // namespace linux_cases::sockets
