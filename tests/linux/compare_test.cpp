// Each compared case prints the same on the real kernel and in a machine. LINUX_CASE=futex runs those whose names begin
// with "futex".
#include <catch2/catch.hpp>
#include <cstdio>
#include <cstdlib>
#include <set>
#include <sstream>

#include "kernel/calls/call.hpp"
#include "kernel/syscalls.hpp"
#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {
namespace {

std::string output_of(const std::string& command) {
  std::FILE* const pipe = popen(command.c_str(), "r");
  REQUIRE(pipe);
  std::string output;
  for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) output += static_cast<char>(c);
  INFO(command << "\n" << output);
  CHECK(pclose(pipe) == 0);
  return output;
}

/// The case inherits no descriptor of the program that runs the tests.
std::string on_real_kernel(const std::string& name) {
  return output_of("umask 022; d=$(mktemp -d) && cd $d && timeout 20 '" + cases_program() + "' " + name +
                   " </dev/null 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-; s=$?; chmod -R u+rwx $d; rm -r $d; exit $s");
}

/// Returns the digest.
std::uint64_t compare_in_machine(const std::string& name, const std::string& real, std::set<long>& calls) {
  Cluster cluster(1);
  std::vector<kernel::CallRecord> records;
  cluster[0].record_calls(&records);
  cluster.start_case(0, {name});
  cluster.run_for(20s);
  INFO(cluster.errors[0]);
  std::istringstream expected(real), found(cluster.output[0]);
  std::string on_kernel, in_machine;
  while (std::getline(expected, on_kernel) && std::getline(found, in_machine)) CHECK(in_machine == on_kernel);
  CHECK(std::ranges::count(cluster.output[0], '\n') == std::ranges::count(real, '\n'));
  CHECK(cluster.statuses[0] == std::vector{0});
  CHECK(cluster[0].gaps() == std::vector<std::string>{});
  for (const kernel::CallRecord& record : records) calls.insert(record.number);
  return cluster[0].digest();
}

TEST_CASE("each simulated call does what the real kernel does, and the same in a second run") {
  const char* const chosen = std::getenv("LINUX_CASE");
  std::set<long> calls;
  std::istringstream names(output_of("'" + cases_program() + "'"));
  for (std::string name; std::getline(names, name);) {
    if (chosen && !name.starts_with(chosen)) continue;
    INFO("the case " << name);
    const std::string real = on_real_kernel(name);
    CHECK(!real.empty());
    const std::uint64_t digest = compare_in_machine(name, real, calls);
    CHECK(compare_in_machine(name, real, calls) == digest);
  }
  REQUIRE(!calls.empty());
  if (chosen) return;
  std::string untested;
  for (const kernel::Syscall& call : kernel::all_syscalls()) {
    const bool is_simulated =
        call.support != kernel::SyscallSupport::Host && call.support != kernel::SyscallSupport::Unsupported;
    if (is_simulated && !calls.contains(call.number)) untested.append(" ").append(call.name);
  }
  CHECK(untested == "");
}

TEST_CASE("the table of syscalls lists exactly those with handlers as supported") {
  std::set<long> handled;
  for (const auto& [number, handler] : kernel::all_handlers()) handled.insert(number);
  for (const kernel::Syscall& call : kernel::all_syscalls()) {
    INFO(call.name);
    const bool is_partial = call.support == kernel::SyscallSupport::Partial;
    CHECK((handled.erase(call.number) > 0) == (is_partial || call.support == kernel::SyscallSupport::Full));
    if (is_partial) CHECK(!call.caveat.empty());
  }
  CHECK(handled.empty());
}

}  // namespace
}  // namespace faultline::linux_test
