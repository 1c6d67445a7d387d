// Programs of a machine cannot reach the network of the host, and do not outlive Faultline.
#include <asm/prctl.h>
#include <dlfcn.h>
#include <netinet/in.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "kernel/ptrace/random_device.hpp"
#include "kernel/ptrace/spawn.hpp"
#include "tests/linux/cluster.hpp"
#include "tests/support/forbid_call.hpp"

namespace faultline::linux_test {
namespace {
using testing::forbid_call;

std::string text_in_proc(int id, const std::string& name) {
  return (std::ostringstream() << std::ifstream("/proc/" + std::to_string(id) + "/" + name).rdbuf()).str();
}

bool is_alive_on_host(int id) {
  const std::string status = text_in_proc(id, "status");
  return !status.empty() && !status.contains("State:\tZ") && !status.contains("State:\tX");
}

/// Runs `work` in a forked process, until it tells a text or throws. Then the process gets SIGKILL.
std::string text_from_fork(const std::function<void(const std::function<void(const std::string&)>&)>& work) {
  std::array<int, 2> ends{};
  REQUIRE(pipe(ends.data()) == 0);
  const pid_t child = fork();
  if (child == 0) {
    const auto tell = [&](const std::string& text) {
      if (write(ends[1], text.data(), text.size()) >= 0) close(ends[1]);
      for (;;) pause();
    };
    try {
      work(tell);
    } catch (const std::exception& error) {
      tell(error.what());
    }
    _exit(1);
  }
  close(ends[1]);
  std::string text(4096, 0);
  text.resize(std::max<ssize_t>(read(ends[0], text.data(), text.size()), 0));
  close(ends[0]);
  kill(child, SIGKILL);
  waitpid(child, nullptr, 0);
  return text;
}

TEST_CASE("no socket call reaches the kernel, also not with the numbers of x32 or i386") {
  const int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof address;
  REQUIRE(bind(listener, reinterpret_cast<sockaddr*>(&address), size) == 0);
  REQUIRE(listen(listener, 8) == 0);
  REQUIRE(getsockname(listener, reinterpret_cast<sockaddr*>(&address), &size) == 0);
  Cluster cluster(1);
  cluster.start_case(0, {"trace_connects", std::to_string(ntohs(address.sin_port))});
  cluster.run_for(1s);
  // A kernel without calls of i386 ends the program with SIGSEGV.
  if (cluster.statuses[0] != std::vector{SIGSEGV})
    CHECK(cluster.output[0] == "ECONNREFUSED ENOSYS ENOSYS ENOSYS ENOSYS \n");
  CHECK(cluster[0].gaps() == std::vector<std::string>{"linux_cases made a call of i386 or x32, which Faultline lacks"});
  CHECK(accept(listener, nullptr, nullptr) == -1);
  close(listener);
}

TEST_CASE("a real process has no descriptors, and an empty network namespace where the kernel allows one") {
  const bool is_allowed =
      text_from_fork([](const auto& tell) {
        tell(unshare(CLONE_NEWNET) == 0 || unshare(CLONE_NEWUSER | CLONE_NEWNET) == 0 ? "yes" : "no");
      }) == "yes";
  Cluster cluster(1);
  cluster.start_case(0, {"trace_family"});
  cluster.run_for(1s);
  const auto stopped = cluster[0].detach();
  REQUIRE(stopped.size() == 3);
  for (const auto& process : stopped) {
    const std::filesystem::path folder = "/proc/" + std::to_string(process.real_id);
    CHECK(std::filesystem::is_empty(folder / "fd"));
    CHECK((read_symlink(folder / "ns/net") != std::filesystem::read_symlink("/proc/self/ns/net")) == is_allowed);
    if (is_allowed) CHECK(text_in_proc(process.real_id, "net/fib_trie").find("127.0.0.1") == std::string::npos);
    for (const auto& thread : std::filesystem::directory_iterator(folder / "task")) {
      const std::string status = text_in_proc(process.real_id, "task/" + thread.path().filename().string() + "/status");
      CHECK_THAT(status, Catch::Contains("State:\tT") && Catch::Contains("TracerPid:\t0\n"));
    }
  }
}

TEST_CASE("no process or store outlives a supervisor that gets SIGKILL") {
  const bool is_detached = GENERATE(false, true);
  const auto folder = std::filesystem::temp_directory_path() / ("faultline-killed-" + std::to_string(getpid()));
  std::filesystem::create_directories(folder / "cores");
  std::istringstream ids(text_from_fork([&](const auto& tell) {
    setenv("TMPDIR", folder.c_str(), 1);
    Cluster cluster(1);
    cluster.start_case(0, {"trace_family"});
    cluster.run_for(1s);
    std::string text;
    for (const auto& process : is_detached ? cluster[0].detach() : cluster[0].write_cores(folder / "cores"))
      if (is_alive_on_host(process.real_id)) text += std::to_string(process.real_id) + " ";
    tell(text);
  }));
  std::filesystem::remove_all(folder / "cores");
  for (int tries = 0; tries < 5000 && !std::filesystem::is_empty(folder); ++tries) usleep(1000);
  CHECK(std::filesystem::remove_all(folder) == 1);
  INFO(ids.str());
  int count = 0;
  for (int id = 0; ids >> id; ++count) {
    for (int tries = 0; tries < 5000 && is_alive_on_host(id); ++tries) usleep(1000);
    CHECK(!is_alive_on_host(id));
  }
  CHECK(count == 3);
}

TEST_CASE("one sentence names what the host forbids") {
  const auto [number, name] = GENERATE(std::pair<int, std::string>{SYS_ptrace, "ptrace"},
                                       std::pair<int, std::string>{SYS_personality, "personality"},
                                       std::pair<int, std::string>{SYS_seccomp, "seccomp"});
  const std::string sentence = text_from_fork([number = number](const auto&) {
    forbid_call(number);
    kernel::spawn_isolated(nullptr, nullptr);
  });
  CHECK_THAT(sentence, Catch::StartsWith("machines cannot run: this system forbids " + name));
}

TEST_CASE("std::random_device follows the seed also on a host that cannot trap cpuid") {
  const auto run = [](std::uint64_t seed) {
    return text_from_fork([seed](const auto& tell) {
      forbid_call(SYS_arch_prctl, ARCH_SET_CPUID);
      std::string text;
      {
        Cluster cluster(1, seed);
        cluster.start_case(0, {"trace_random"});
        cluster.run_for(1s);
        text = cluster.output[0].substr(0, cluster.output[0].find('\n'));
        for (const std::string& gap : cluster[0].gaps()) text += gap;
      }
      tell(text);
    });
  };
  const std::string first = run(1);
  CHECK_THAT(first, Catch::Matches("[0-9]+ [0-9]+"));
  CHECK(run(1) == first);
  CHECK(run(2) != first);
}

TEST_CASE("a std::random_device without a symbol is detected") {
  Dl_info library{};
  REQUIRE(dladdr(dlsym(RTLD_DEFAULT, "_ZNSt13random_device9_M_getvalEv"), &library) != 0);
  CHECK(kernel::find_random_device(library.dli_fname).offset);
  std::string bytes = (std::ostringstream() << std::ifstream(library.dli_fname).rdbuf()).str();
  for (std::size_t at = bytes.find("_M_getval"); at != std::string::npos; at = bytes.find("_M_getval")) bytes[at] = 'x';
  const auto path = std::filesystem::temp_directory_path() / ("faultline-library-" + std::to_string(getpid()));
  std::ofstream(path) << bytes;
  const auto found = kernel::find_random_device(path);
  std::filesystem::remove(path);
  CHECK(!found.offset);
  CHECK(found.is_without_symbol);
  CHECK(!kernel::find_random_device("/bin/sh").is_without_symbol);
}

TEST_CASE("a forked worker has a watchdog of its own") {
  const Cluster of_parent(1);
  CHECK(text_from_fork([](const auto& tell) {
          std::string output;
          {
            Cluster cluster(1);
            cluster.start_case(0, {"trace_spins"});
            cluster.run_for(1s);
            output = cluster.output[0];
          }
          tell(output);
        }) == "released\n");
}

}  // namespace
}  // namespace faultline::linux_test
