// /proc and /sys, and the kernel features that not every host offers for comparison.
#include "kernel/pseudofs/pseudofs.hpp"

#include <catch2/catch.hpp>

#include "kernel/files/parts.hpp"
#include "tests/linux/file_script.hpp"

namespace faultline::linux_test {
namespace {

std::string output_without_gaps(const std::string& name) {
  Cluster cluster(1);
  cluster.start_case(0, {name});
  cluster.run_for(1s);
  CHECK(cluster[0].gaps().empty());
  return cluster.output[0];
}

TEST_CASE("the CPU topology follows the machine's CPU count") {
  Cluster cluster(1, 1, [](MachineSetup& setup) { setup.cpus = 40; });
  CHECK(run_steps(cluster, {"enter /sys/devices/system/cpu/cpu39/topology", "print core_cpus",
                            "print package_cpus_list"}) == "core_cpus=80,00000000\n\npackage_cpus_list=0-39\n\n");
  CHECK(kernel::cpu_list_text(0b100111) == "0-2,5");
  CHECK(kernel::cpu_list_text(~0UL) == "0-63");
}

TEST_CASE("every file of /proc and /sys is readable, and has the same content in a second run") {
  const auto read_everything = [] {
    Cluster cluster(1);
    cluster.start(0, {"find", "/proc", "/sys", "-name", "fdinfo", "-prune", "-o", "-name", "fd", "-prune", "-o",
                      "-type", "f", "-exec", "/bin/cat", "{}", "+"});
    cluster.run_for(5s);
    CHECK(cluster.errors[0] == "");
    CHECK(cluster.statuses[0] == std::vector{0});
    CHECK_THAT(cluster.output[0], Catch::Contains("/dev/vda / ext4 "));
    return cluster.output[0];
  };
  const std::string first = read_everything();
  CHECK(read_everything() == first);
}

TEST_CASE("the boot ID survives a kill but not power loss") {
  Cluster cluster(1);
  const auto boot_id = [&] { return run_steps(cluster, {"print /proc/sys/kernel/random/boot_id"}); };
  const std::string first = boot_id();
  cluster[0].kill_programs();
  CHECK(boot_id() == first);
  cluster[0].lose_power();
  CHECK(boot_id() != first);
}

TEST_CASE("a missing system path is recorded, unless Linux would lack it too") {
  kernel::Kernel kernel{MachineSetup{}};
  for (const char* const path : {"/proc/self/pagemap", "/sys/firmware/efi", "/dev/kvm", "/proc/77/stat", "/dev/fd/9",
                                 "/dev/pts/3", "/dev/shm/a", "/data/a"})
    CHECK_THROWS_AS(kernel.files->open(kernel.init, path, O_RDONLY), kernel::Errno);
  CHECK(kernel.missing_features == std::set<std::string>{"/dev/kvm", "/proc/self/pagemap", "/sys/firmware/efi"});
}

TEST_CASE("extended attributes behave as on ext4") {
  CHECK(output_without_gaps("xattr_values") ==
        "ENODATA 0 EEXIST 0 0 ENOSPC EOPNOTSUPP 5 ERANGE 18 ERANGE 0 ENODATA 5 three\n");
}

TEST_CASE("F_NOTIFY signals the requested events, once or repeatedly") {
  CHECK(output_without_gaps("sigio_dnotify") == "0100101\n");
}

TEST_CASE("pidfd_getfd duplicates a descriptor of another process") {
  CHECK(output_without_gaps("pidfd_getfd") == "1 1\n");
}

TEST_CASE("an option that Linux supports and a machine does not is reported") {
  Cluster cluster(1);
  cluster.start_case(0, {"unsupported_options"});
  cluster.run_for(1s);
  CHECK(cluster[0].gaps().size() == 6);
}

}  // namespace
}  // namespace faultline::linux_test
