// Sockets of the family AF_UNIX.
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>

#include "tests/linux/cases/sockets.hpp"

namespace linux_cases::sockets {
namespace {

char local_buffer[1 << 20];

Name local_name(const char* path) {
  Name name{{}, static_cast<socklen_t>(sizeof(sa_family_t) + std::strlen(path))};
  name.storage.ss_family = AF_UNIX;
  std::memcpy(reinterpret_cast<sockaddr_un*>(name.get())->sun_path, path, std::strlen(path) + 1);
  return name;
}

COMPARED(socket_local_pairs) {
  for (const int type : {SOCK_STREAM, SOCK_DGRAM, SOCK_SEQPACKET}) {
    int pair[2];
    SHOW(socketpair(AF_UNIX, type | SOCK_NONBLOCK, 0, pair));
    SHOW(own_name(pair[0]).size);
    SHOW(get_option(pair[0], SOL_SOCKET, SO_PEERCRED) == getpid());
    SHOW(write(pair[0], "abc", 3));
    SHOW(write(pair[0], "de", 2));
    SHOW(unread_bytes(pair[1]));
    SHOW(recv(pair[1], local_buffer, 10, MSG_PEEK));
    SHOW(recv(pair[1], local_buffer, 2, MSG_TRUNC));
    SHOW(read(pair[1], local_buffer, 10));
    SHOW(read(pair[1], local_buffer, 10));
    while (write(pair[0], local_buffer, 10000) > 0) continue;
    SHOW(errno);
    SHOW(events_of(pair[0]));
    SHOW(shutdown(pair[1], SHUT_WR));
    SHOW(events_of(pair[0]));
    SHOW(send(pair[1], "a", 1, MSG_NOSIGNAL));
    close(pair[1]);
    SHOW(events_of(pair[0]));
    SHOW(read(pair[0], local_buffer, 1));
    SHOW(read(pair[0], local_buffer, 1));
    SHOW(send(pair[0], "a", 1, MSG_NOSIGNAL));
    SHOW(send(pair[0], "a", 1, MSG_NOSIGNAL));
  }
}

COMPARED(socket_local_names) {
  const Name name = local_name("door");
  const int client = socket(AF_UNIX, SOCK_STREAM, 0);
  SHOW(events_of(client));
  SHOW(read(client, local_buffer, 1));
  SHOW(write(client, "a", 1));
  SHOW(listen(client, 1));
  SHOW(connect_to(client, name));
  const int listener = bound_socket(SOCK_STREAM, name);
  struct stat status{};
  SHOW(stat("door", &status) == 0 && S_ISSOCK(status.st_mode));
  SHOW(fstat(listener, &status) == 0 && S_ISSOCK(status.st_mode));
  SHOW(own_name(listener).size);
  SHOW(bind_to(client, name));
  SHOW(connect_to(client, name));
  SHOW(listen(listener, 0));
  SHOW(connect_to(socket(AF_UNIX, SOCK_DGRAM, 0), name));
  SHOW(connect_to(client, name));
  SHOW(connect_to(socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0), name));
  SHOW(events_of(listener));
  if (fork() == 0) {
    const int waiting = socket(AF_UNIX, SOCK_STREAM, 0);
    _exit(connect_to(waiting, name) == 0 && write(waiting, local_buffer, sizeof local_buffer) > 0 ? 0 : 1);
  }
  Name peer;
  SHOW(own_name(accept(listener, peer.get(), &peer.size)).size);
  SHOW(peer.size);
  const int server = accept(listener, nullptr, nullptr);
  SHOW(recv(server, local_buffer, sizeof local_buffer, MSG_WAITALL));
  SHOW(get_option(server, SOL_SOCKET, SO_PEERCRED) == wait(nullptr));
  close(listener);
  SHOW(connect_to(socket(AF_UNIX, SOCK_STREAM, 0), name));

  const int one = bound_socket(SOCK_DGRAM, local_name("")), other = bound_socket(SOCK_DGRAM, local_name(""));
  SHOW(own_name(one).size);
  SHOW(bind_to(socket(AF_UNIX, SOCK_DGRAM, 0), own_name(one)));
  SHOW(send_to(one, "abc", own_name(other)));
  Name from;
  SHOW(recvfrom(other, local_buffer, 10, 0, from.get(), &from.size));
  SHOW(send_to(other, "de", from));
  SHOW(read(one, local_buffer, 10));
}

COMPARED(socket_local_rights) {
  int pair[2], ends[2];
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  SHOW(pipe(ends));
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))] = {};
  iovec piece{local_buffer, 2};
  msghdr header{nullptr, 0, &piece, 1, control, sizeof control, 0};
  const cmsghdr part{CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS};
  std::memcpy(control, &part, sizeof part);
  std::memcpy(control + sizeof part, &ends[1], sizeof(int));
  SHOW(write(pair[0], "a", 1));
  SHOW(sendmsg(pair[0], &header, 0));
  SHOW(sendmsg(pair[0], &header, 0));
  close(ends[1]);
  SHOW(sendmsg(pair[0], &header, 0));

  piece.iov_len = 100;
  SHOW(recvmsg(pair[1], &header, MSG_CMSG_CLOEXEC));
  SHOW(header.msg_controllen);
  int received = -1;
  std::memcpy(&received, control + sizeof part, sizeof received);
  SHOW(fcntl(received, F_GETFD));
  SHOW(write(received, "xyz", 3));
  close(received);
  SHOW(events_of(ends[0]));
  header.msg_controllen = 0;
  SHOW(recvmsg(pair[1], &header, 0));
  SHOW(header.msg_flags);
  SHOW(events_of(ends[0]));
}

}  // namespace
}  // namespace linux_cases::sockets
