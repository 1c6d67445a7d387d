// What the cases of sockets share.
#pragma once
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <initializer_list>

#include "tests/linux/cases/case.hpp"

namespace linux_cases::sockets {

struct Name {
  sockaddr_storage storage{};
  socklen_t size = sizeof storage;

  sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }
  int port() { return ntohs(reinterpret_cast<sockaddr_in*>(&storage)->sin_port); }
};

inline Name name_at(const char* address, int port = 0) {
  Name name;
  auto* const ip4 = reinterpret_cast<sockaddr_in*>(name.get());
  auto* const ip6 = reinterpret_cast<sockaddr_in6*>(name.get());
  ip4->sin_port = htons(port);
  ip4->sin_family = inet_pton(AF_INET, address, &ip4->sin_addr) == 1 ? AF_INET : AF_INET6;
  if (ip4->sin_family == AF_INET6) inet_pton(AF_INET6, address, &ip6->sin6_addr);
  name.size = ip4->sin_family == AF_INET ? sizeof *ip4 : sizeof *ip6;
  return name;
}

inline Name own_name(int socket) {
  Name name;
  getsockname(socket, name.get(), &name.size);
  return name;
}

inline int bind_to(int socket, Name name) { return bind(socket, name.get(), name.size); }
inline int connect_to(int socket, Name name) { return connect(socket, name.get(), name.size); }
inline long send_to(int socket, const char* text, Name name) {
  return sendto(socket, text, std::strlen(text), 0, name.get(), name.size);
}

inline int bound_socket(int type, Name name = name_at("127.0.0.1")) {
  const int result = socket(name.storage.ss_family, type, 0);
  if (bind_to(result, name) != 0) SHOW(-1);
  return result;
}

struct Connected {
  int listener = bound_socket(SOCK_STREAM), client = socket(AF_INET, SOCK_STREAM, 0), server;
  Connected() {
    listen(listener, 5);
    connect_to(client, own_name(listener));
    server = accept(listener, nullptr, nullptr);
  }
};

template <class T> int set_option(int socket, int level, int option, const T& value) {
  return setsockopt(socket, level, option, &value, sizeof value);
}

inline int get_option(int socket, int level, int option) {
  int value = 0;
  socklen_t size = sizeof value;
  return getsockopt(socket, level, option, &value, &size) == 0 ? value : -1;
}

/// All events of the socket, once it has one of `awaited`.
inline int events_of(int socket, short awaited = 0) {
  pollfd entry{socket, awaited, 0};
  if (awaited != 0) poll(&entry, 1, 5000);
  entry.events = POLLIN | POLLOUT | POLLRDHUP;
  poll(&entry, 1, 0);
  return entry.revents;
}

inline int unread_bytes(int socket) {
  int count = 0;
  return ioctl(socket, FIONREAD, &count) == 0 ? count : -1;
}

}  // namespace linux_cases::sockets
