// mailbox.hpp: passes one message at a time between a process and its forks, at any depth.
//
// Only the process that received the last message may send the next one. The message is stored in a shared file, and
// SIGCHLD wakes its receiver: a waiting snapshot must wake on that signal anyway, to reap the programs of its branches.
#pragma once
#include <atomic>
#include <chrono>
#include <optional>
#include <string>

#include "faults/process/process_end.hpp"

namespace faultline::snapshots {

/// All functions throw std::system_error if the host refuses a resource.
class Mailbox {
 public:
  Mailbox();
  ~Mailbox();
  Mailbox(const Mailbox&) = delete;

  void send(pid_t receiver, std::string_view message) const;
  /// Waits for a message to this process, and reaps all children that exit. Returns nothing after the timeout, and
  /// possibly earlier.
  std::optional<std::string> poll(std::chrono::milliseconds timeout) const;
  std::string receive() const;

 private:
  struct Envelope {
    std::atomic<pid_t> receiver = 0;
    std::size_t size = 0;
  };
  SharedWithForks<Envelope> envelope_;
  int file_;
};

void reap_children();

}  // namespace faultline::snapshots
