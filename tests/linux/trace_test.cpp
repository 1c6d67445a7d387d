// The tracer hides the host: loops without calls, random instructions, and several supervisors.
#include <cpuid.h>
#include <elf.h>
#include <sched.h>
#include <sys/procfs.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <latch>
#include <sstream>
#include <thread>

#include "kernel/ptrace/cpu_profile.hpp"
#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {
namespace {

struct TracedRun {
  std::string output;
  std::uint64_t digest = 0;
  std::vector<std::string> gaps;
  bool operator==(const TracedRun&) const = default;
};

TracedRun run_traced_case(const std::string& name, std::uint64_t seed = 1) {
  Cluster cluster(1, seed);
  cluster.start_case(0, {name});
  cluster.run_for(1s);
  return {cluster.output[0], cluster[0].digest(), cluster[0].gaps()};
}

cpu_set_t cpus_of_this_thread() {
  cpu_set_t cpus;
  sched_getaffinity(0, sizeof cpus, &cpus);
  return cpus;
}

TEST_CASE("a thread that spins gives way, at the same point in each run") {
  const TracedRun first = run_traced_case("trace_spins");
  CHECK(first.output == "released\n");
  CHECK(first.gaps.empty());
  CHECK(run_traced_case("trace_spins") == first);
}

TEST_CASE("a loop without a cycle is ended, and that is a gap") {
  Cluster cluster(1, 1, [](MachineSetup& setup) { setup.longest_computation = 1ms; });
  cluster.start_case(0, {"trace_counts_for_ever"});
  cluster.run_for(1s);
  CHECK(cluster.statuses[0] == std::vector{SIGKILL});
  REQUIRE(cluster[0].gaps().size() == 1);
  CHECK_THAT(cluster[0].gaps()[0], Catch::Contains("without a system call"));
}

TEST_CASE("a loop with a few calls is ended too, because the simulated time nearly stands still") {
  Cluster cluster(1, 1, [](MachineSetup& setup) { setup.longest_computation = 50ms; });
  cluster.start_case(0, {"trace_counts_between_calls"});
  cluster.run_for(1s);
  CHECK(cluster.statuses[0] == std::vector{SIGKILL});
  CHECK(cluster[0].gaps().size() == 1);
}

TEST_CASE("std::random_device and AT_RANDOM follow the seed") {
  const TracedRun first = run_traced_case("trace_random"), other = run_traced_case("trace_random", 2);
  REQUIRE(std::ranges::count(first.output, '\n') == 2);
  CHECK(run_traced_case("trace_random") == first);
  const auto line = [](const TracedRun& run, bool is_second) {
    const std::size_t end = run.output.find('\n');
    return is_second ? run.output.substr(end) : run.output.substr(0, end);
  };
  CHECK(line(other, false) != line(first, false));
  CHECK(line(other, true) != line(first, true));
}

TEST_CASE("programs see the CPU profile exactly if the machine says so") {
  const std::string seen = run_traced_case("trace_cpu_brand").output;
  REQUIRE(!seen.empty());
  CHECK((seen == kernel::cpu_model_name() + " 2\n") == Machine::has_fixed_cpu());
}

TEST_CASE("the CPU profile is encoded as cpuid specifies, and omits hardware randomness") {
  using kernel::cpuid_of_profile;
  const auto vendor = cpuid_of_profile(0, 0), cache = cpuid_of_profile(4, 3);
  CHECK(std::array{vendor.ebx, vendor.edx, vendor.ecx} ==
        std::array<std::uint32_t, 3>{signature_INTEL_ebx, signature_INTEL_edx, signature_INTEL_ecx});
  CHECK(((cache.ebx >> 22) + 1) * ((cache.ebx & 0xfff) + 1) * (cache.ecx + 1) == 8 << 20);
  CHECK(cpuid_of_profile(4, 4).eax == 0);
  CHECK((cpuid_of_profile(1, 0).edx & bit_SSE2) != 0);
  CHECK((cpuid_of_profile(1, 0).ecx & bit_RDRND) == 0);
  CHECK((cpuid_of_profile(7, 0).ebx & ~std::uint32_t{bit_BMI | bit_AVX2 | bit_BMI2}) == 0);
}

TEST_CASE("two threads each run machines, on one CPU each, and get all CPUs back") {
  const cpu_set_t allowed = cpus_of_this_thread();
  std::array<TracedRun, 2> runs;
  std::array<cpu_set_t, 2> during{}, after{};
  std::latch both(2);
  const auto work = [&](std::size_t i) {
    {
      const Cluster idle(1);
      during[i] = cpus_of_this_thread();
      both.arrive_and_wait();
      runs[i] = run_traced_case("trace_spins");
    }
    after[i] = cpus_of_this_thread();
  };
  std::thread first(work, 0), second(work, 1);
  first.join();
  second.join();
  CHECK(runs[0].output == "released\n");
  CHECK(runs[0] == runs[1]);
  for (std::size_t i = 0; i < 2; ++i) {
    CHECK(CPU_COUNT(&during[i]) == 1);
    CHECK(CPU_EQUAL(&after[i], &allowed));
  }
}

TEST_CASE("a segment of System V outlives its process, but not a loss of power") {
  Cluster cluster(1);
  const auto first_line = [&] {
    cluster.output[0].clear();
    cluster.start_case(0, {"memory_segment_with_key"});
    cluster.run_for(1s);
    CHECK_THAT(cluster.output[0], Catch::EndsWith("shmget(5, 11, 0) fails with EINVAL\n"));
    return cluster.output[0].substr(0, cluster.output[0].find('\n'));
  };
  CHECK(first_line() == "shmget(5, 10, 0) fails with ENOENT");
  CHECK(first_line() == "shmget(5, 10, 0) = 1");
  cluster[0].lose_power();
  CHECK(first_line() == "shmget(5, 10, 0) fails with ENOENT");
}

TEST_CASE("a core file has each thread with its stack, and writing it changes nothing") {
  const auto folder = std::filesystem::temp_directory_path() / ("faultline-cores-" + std::to_string(getpid()));
  Cluster cluster(1);
  cluster.start_case(0, {"trace_family"});
  cluster.run_for(1s);
  const std::uint64_t digest = cluster[0].digest();
  const auto stopped = cluster[0].write_cores(folder);
  REQUIRE(stopped.size() == 3);
  const std::string core = (std::ostringstream() << std::ifstream(stopped[2].core).rdbuf()).str();
  std::filesystem::remove_all(folder);
  CHECK(stopped[2].program == cases_program());
  CHECK(cluster[0].digest() == digest);

  const auto at = [&]<class T>(std::size_t offset, T value) {
    REQUIRE(core.copy(reinterpret_cast<char*>(&value), sizeof value, offset) == sizeof value);
    return value;
  };
  const Elf64_Ehdr header = at(0, Elf64_Ehdr{});
  CHECK(header.e_type == ET_CORE);
  const auto has_address = [&](std::uint64_t address) {
    for (std::size_t i = 1; i < header.e_phnum; ++i)
      if (const auto part = at(header.e_phoff + i * sizeof(Elf64_Phdr), Elf64_Phdr{});
          address - part.p_vaddr < part.p_filesz)
        return core.substr(part.p_offset + (address - part.p_vaddr), 64) != std::string(64, 0);
    return false;
  };
  const Elf64_Phdr notes = at(header.e_phoff, Elf64_Phdr{});
  std::map<std::uint32_t, int> counts;
  for (std::size_t offset = notes.p_offset; offset < notes.p_offset + notes.p_filesz;) {
    const Elf64_Nhdr note = at(offset, Elf64_Nhdr{});
    offset += sizeof note + 8;
    ++counts[note.n_type];
    if (note.n_type == NT_PRSTATUS)
      CHECK(has_address(at(offset + offsetof(elf_prstatus, pr_reg), user_regs_struct{}).rsp));
    offset += (note.n_descsz + 3) / 4 * 4;
  }
  CHECK(counts ==
        std::map<std::uint32_t, int>{{NT_PRSTATUS, 2}, {NT_FPREGSET, 2}, {NT_PRPSINFO, 1}, {NT_AUXV, 1}, {NT_FILE, 1}});
}

}  // namespace
}  // namespace faultline::linux_test
