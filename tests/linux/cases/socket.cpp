// TCP and UDP on the loopback interface.
#include <sys/epoll.h>
#include <sys/wait.h>

#include <csignal>

#include "tests/linux/cases/sockets.hpp"

namespace linux_cases::sockets {
namespace {

char buffer[1 << 20];

COMPARED(socket_without_connection) {
  SHOW(socket(AF_INET, SOCK_STREAM, IPPROTO_UDP));
  SHOW(socket(AF_INET, 99, 0));
  SHOW(socket(1000, SOCK_STREAM, 0));
  const int fresh = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  SHOW(fcntl(fresh, F_GETFL));
  SHOW(fcntl(fresh, F_GETFD));
  SHOW(events_of(fresh));
  SHOW(recv(fresh, buffer, 1, 0));
  SHOW(send(fresh, "a", 1, MSG_NOSIGNAL));
  SHOW(shutdown(fresh, 7));
  SHOW(accept(fresh, nullptr, nullptr));
  Name name = name_at("127.0.0.1");
  SHOW(getpeername(fresh, name.get(), &name.size));
  SHOW(own_name(fresh).port());
  SHOW(bind(fresh, name.get(), 3));
  SHOW(bind(fresh, name.get(), 1000));
  SHOW(bind(fresh, reinterpret_cast<sockaddr*>(8), name.size));
  SHOW(bind_to(fresh, name));
  SHOW(bind_to(fresh, name));
  SHOW(listen(fresh, 1));
  SHOW(events_of(fresh));
  SHOW(accept4(fresh, nullptr, nullptr, 0));
  SHOW(accept4(fresh, nullptr, nullptr, 1));
  SHOW(connect_to(fresh, own_name(fresh)));
  SHOW(shutdown(fresh, SHUT_RD));
  SHOW(accept(fresh, nullptr, nullptr));
  SHOW(listen(open(".", O_RDONLY), 1));
  SHOW(listen(999, 1));
}

COMPARED(socket_connect) {
  const int listener = bound_socket(SOCK_STREAM);
  const Name name = own_name(listener);
  const int client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  SHOW(connect_to(socket(AF_INET, SOCK_STREAM, 0), name));
  SHOW(connect_to(client, name));
  SHOW(events_of(client, POLLOUT));
  SHOW(get_option(client, SOL_SOCKET, SO_ERROR));
  SHOW(get_option(client, SOL_SOCKET, SO_ERROR));
  SHOW(connect_to(client, name));
  listen(listener, 0);
  SHOW(connect_to(client, name));
  SHOW(events_of(client, POLLOUT));
  SHOW(connect_to(client, name));
  SHOW(connect_to(client, name));
  SHOW(events_of(listener, POLLIN));

  const int too_many = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  SHOW(connect_to(too_many, name));
  SHOW(connect_to(too_many, name));
  SHOW(events_of(too_many));
  SHOW(send(too_many, "a", 1, 0));
  close(too_many);

  Name peer;
  const int server = accept4(listener, peer.get(), &peer.size, SOCK_NONBLOCK);
  SHOW(peer.size);
  SHOW(peer.port() == own_name(client).port());
  SHOW(getpeername(client, peer.get(), &peer.size));
  SHOW(peer.port() == own_name(server).port());
  SHOW(read(server, buffer, 1));

  const int forgotten = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(connect_to(forgotten, name));
  events_of(listener, POLLIN);
  close(listener);
  SHOW(read(forgotten, buffer, 1));
}

COMPARED(socket_stream) {
  const Connected both;
  SHOW(send(both.client, "abcdef", 6, 0));
  SHOW(events_of(both.server, POLLIN));
  SHOW(unread_bytes(both.server));
  SHOW(recv(both.server, buffer, 4, MSG_PEEK));
  SHOW(recv(both.server, buffer + 4, 2, MSG_TRUNC));
  Name from;
  SHOW(recvfrom(both.server, buffer + 5, 1, 0, from.get(), &from.size));
  SHOW(from.size);
  std::printf("%s %s\n", buffer, buffer + 5);
  SHOW(recv(both.server, buffer, 10, MSG_WAITALL | MSG_DONTWAIT));
  SHOW(recv(both.server, buffer, 10, MSG_DONTWAIT));
  set_option(both.server, SOL_SOCKET, SO_RCVTIMEO, timeval{0, 4000});
  SHOW(recv(both.server, buffer, 10, 0));
  SHOW(shutdown(both.client, SHUT_WR));
  SHOW(events_of(both.server, POLLRDHUP));
  SHOW(events_of(both.client));
  SHOW(read(both.server, buffer, 1));
  SHOW(send(both.client, "a", 1, MSG_NOSIGNAL));
  SHOW(write(both.server, "xy", 2));
  close(both.server);
  SHOW(events_of(both.client, POLLRDHUP));
  SHOW(recv(both.client, buffer, 10, MSG_WAITALL));
  SHOW(shutdown(both.client, SHUT_RDWR));
}

COMPARED(socket_reset) {
  const Connected closed, unread, lingering;
  close(closed.server);
  SHOW(events_of(closed.client, POLLRDHUP));
  SHOW(write(closed.client, "a", 1));
  SHOW(events_of(closed.client, POLLERR));
  SHOW(read(closed.client, buffer, 1));
  std::signal(SIGPIPE, [](int) { SHOW(SIGPIPE); });
  SHOW(send(closed.client, "a", 1, 0));

  SHOW(write(unread.client, "a", 1));
  SHOW(write(unread.server, "bc", 2));
  events_of(unread.server, POLLIN);
  close(unread.server);
  SHOW(events_of(unread.client, POLLERR));
  SHOW(read(unread.client, buffer, 10));
  SHOW(read(unread.client, buffer, 10));
  SHOW(read(unread.client, buffer, 10));

  set_option(lingering.server, SOL_SOCKET, SO_LINGER, linger{1, 0});
  close(lingering.server);
  events_of(lingering.client, POLLERR);
  SHOW(send(lingering.client, "a", 1, 0));
  SHOW(send(lingering.client, "a", 1, MSG_NOSIGNAL));
}

COMPARED(socket_full_buffers) {
  const Connected both;
  const int poller = epoll_create1(0);
  epoll_event event{EPOLLOUT | EPOLLET, {}};
  set_option(both.client, SOL_SOCKET, SO_SNDBUF, 65536);
  epoll_ctl(poller, EPOLL_CTL_ADD, both.client, &event);
  SHOW(epoll_wait(poller, &event, 1, 0));
  SHOW(epoll_wait(poller, &event, 1, 0));
  long sent = 0;
  for (long some = 0; some >= 0; some = send(both.client, buffer, 50000, MSG_DONTWAIT)) sent += some;
  SHOW(errno == EAGAIN && sent > 65536 && sent < 1 << 20);
  SHOW(recv(both.server, buffer, sent, MSG_WAITALL) == sent);
  SHOW(epoll_wait(poller, &event, 1, 5000));
  if (fork() == 0) _exit(send(both.client, buffer, sizeof buffer, 0) == sizeof buffer ? 0 : 1);
  SHOW(recv(both.server, buffer, 1000, MSG_WAITALL | MSG_PEEK));
  SHOW(recv(both.server, buffer, sizeof buffer, MSG_WAITALL));
  int status = -1;
  wait(&status);
  SHOW(status);
}

COMPARED(socket_reuse) {
  for (const int option : {SO_KEEPALIVE, SO_REUSEADDR, SO_REUSEPORT}) {
    const auto with_option = [option] {
      const int result = socket(AF_INET, SOCK_STREAM, 0);
      set_option(result, SOL_SOCKET, option, 1);
      return result;
    };
    const int listener = with_option(), second = with_option(), client = with_option();
    bind_to(listener, name_at("127.0.0.1"));
    listen(listener, 1);
    const Name name = own_name(listener);
    SHOW(bind_to(second, name));
    close(second);
    connect_to(client, name);
    close(accept(listener, nullptr, nullptr));
    SHOW(read(client, buffer, 1));
    close(client);
    close(listener);
    SHOW(bind_to(with_option(), name));
  }
}

COMPARED(socket_options) {
  const int tcp = socket(AF_INET, SOCK_STREAM, 0), udp = socket(AF_INET, SOCK_DGRAM, 0);
  for (const int option : {SO_TYPE, SO_DOMAIN, SO_PROTOCOL, SO_ACCEPTCONN, SO_KEEPALIVE, SO_ERROR, SO_RCVLOWAT})
    SHOW(get_option(tcp, SOL_SOCKET, option));
  for (const int value : {0, 5, 10000}) {
    for (const int option : {SO_SNDBUF, SO_RCVBUF, SO_KEEPALIVE, SO_TYPE}) {
      SHOW(set_option(tcp, SOL_SOCKET, option, value));
      SHOW(get_option(tcp, SOL_SOCKET, option));
    }
    for (const int option : {TCP_NODELAY, TCP_KEEPIDLE, TCP_KEEPCNT, TCP_USER_TIMEOUT})
      if (SHOW(set_option(tcp, IPPROTO_TCP, option, value)) == 0) SHOW(get_option(tcp, IPPROTO_TCP, option));
  }
  SHOW(get_option(tcp, IPPROTO_TCP, TCP_INFO));
  SHOW(set_option(tcp, SOL_SOCKET, SO_KEEPALIVE, 'a'));
  SHOW(set_option(tcp, SOL_SOCKET, SO_SNDTIMEO, timeval{0, 1000000}));
  SHOW(set_option(tcp, SOL_SOCKET, SO_SNDTIMEO, timeval{3, 0}));
  SHOW(get_option(tcp, SOL_SOCKET, SO_SNDTIMEO));
  SHOW(set_option(tcp, IPPROTO_IPV6, IPV6_V6ONLY, 1));
  SHOW(get_option(tcp, IPPROTO_IPV6, IPV6_V6ONLY));
  SHOW(set_option(udp, IPPROTO_TCP, TCP_NODELAY, 1));
  SHOW(set_option(socket(AF_UNIX, SOCK_STREAM, 0), IPPROTO_TCP, TCP_NODELAY, 1));
}

COMPARED(socket_datagrams) {
  const int one = bound_socket(SOCK_DGRAM), other = bound_socket(SOCK_DGRAM);
  Name name = own_name(other), from;
  SHOW(send(one, "a", 1, 0));
  SHOW(listen(one, 1));
  SHOW(sendto(one, buffer, 65508, 0, name.get(), name.size));
  for (const char* text : {"abcdef", "", "gh"}) SHOW(send_to(one, text, name));
  SHOW(events_of(other, POLLIN));
  SHOW(unread_bytes(other));
  SHOW(recvfrom(other, buffer, 2, MSG_PEEK | MSG_TRUNC, from.get(), &from.size));
  SHOW(from.port() == own_name(one).port());
  iovec pieces[] = {{buffer, 1}, {buffer + 1, 2}};
  msghdr header{nullptr, 0, pieces, 2, nullptr, 0, 0};
  SHOW(recvmsg(other, &header, 0));
  SHOW(header.msg_flags);
  std::puts(buffer);
  SHOW(read(other, buffer, 10));
  SHOW(read(other, buffer, 10));

  SHOW(connect_to(one, name));
  mmsghdr headers[3] = {{header, 0}, {header, 0}, {header, 0}};
  headers[1].msg_hdr.msg_iovlen = 1;
  SHOW(sendmmsg(one, headers, 2, 0));
  SHOW(recvmmsg(other, headers, 2, 0, nullptr));
  SHOW(headers[0].msg_len * 10 + headers[1].msg_len);
  SHOW(sendmsg(one, &header, 0));
  SHOW(recvmmsg(other, headers, 3, MSG_WAITFORONE, nullptr));

  set_option(other, SOL_SOCKET, SO_RCVBUF, 4096);
  int arrived = 0;
  for (int i = 0; i < 50; ++i) send(one, buffer, 1000, 0);
  events_of(other, POLLIN);
  while (recv(other, buffer, 1000, MSG_DONTWAIT) > 0) ++arrived;
  SHOW(arrived > 1 && arrived < 20);

  close(other);
  SHOW(send(one, "a", 1, 0));
  SHOW(events_of(one, POLLERR));
  SHOW(recv(one, buffer, 1, 0));
  SHOW(recv(one, buffer, 1, MSG_DONTWAIT));
}

}  // namespace
}  // namespace linux_cases::sockets
