// own_process.hpp: commands in a process of their own, which may have other algorithms or other limits.
#pragma once
#include <fcntl.h>
#include <sys/resource.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <functional>
#include <iostream>

#include "run/console/program.hpp"
#include "tests/cli/command.hpp"

namespace faultline::command {

/// Does the work in a fork, without the handlers that Catch2 has for signals.
inline Ran in_fork(const std::function<int()>& work) {
  const Folder folder;
  std::cout.flush();
  std::fflush(nullptr);
  const pid_t child = fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    for (int signal : {SIGABRT, SIGSEGV, SIGFPE, SIGILL}) std::signal(signal, SIG_DFL);
    dup2(creat((folder / "out").c_str(), 0600), STDOUT_FILENO);
    dup2(creat((folder / "err").c_str(), 0600), STDERR_FILENO);
    const int code = work();
    std::cout.flush();
    _exit(code);
  }
  int status = 0;
  REQUIRE(waitpid(child, &status, 0) == child);
  return {WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status), read(folder / "out"), read(folder / "err")};
}

/// The main function of a user's program.
inline int main_with(const std::string& program, std::vector<std::string> words) {
  words.insert(words.begin(), program);
  std::vector<char*> argv;
  argv.reserve(words.size());
  for (std::string& word : words) argv.push_back(word.data());
  return tools::main(static_cast<int>(argv.size()), argv.data());
}

/// call() under `ulimit -v`, with which no build with sanitizers starts. The command is killed when it has used its CPU
/// time.
inline Ran call_within(std::uint64_t mebibytes, const std::string& arguments, rlim_t cpu_seconds = 20) {
  return in_fork([&] {
    const rlimit memory{mebibytes << 20, mebibytes << 20}, seconds{cpu_seconds, cpu_seconds};
    setrlimit(RLIMIT_AS, &memory);
    setrlimit(RLIMIT_CPU, &seconds);
    const std::string line = "exec " + std::string(faultline_binary) + " " + arguments;
    return execl("/bin/sh", "sh", "-c", line.c_str(), nullptr);
  });
}

}  // namespace faultline::command
