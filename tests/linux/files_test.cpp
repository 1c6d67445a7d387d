// The files of a machine, and those of the host.
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>

#include "kernel/files/janitor.hpp"
#include "kernel/files/store.hpp"
#include "tests/linux/file_script.hpp"

namespace faultline::linux_test {
namespace {

namespace fs = std::filesystem;

struct HostFolder {
  std::string path = fs::temp_directory_path() / "faultline-test-XXXXXX";
  HostFolder() { REQUIRE(mkdtemp(path.data())); }
  ~HostFolder() { fs::remove_all(path); }
  void write(const std::string& name, const std::string& text) const { std::ofstream(path + "/" + name) << text; }

  /// The names, rights and texts of all that it has.
  std::map<std::string, std::string> state() const {
    std::map<std::string, std::string> files;
    for (const auto& entry : fs::recursive_directory_iterator(path)) {
      std::string text;
      if (entry.is_regular_file()) std::getline(std::ifstream(entry.path()), text);
      const bool runs = (entry.symlink_status().permissions() & fs::perms::owner_exec) != fs::perms::none;
      files[entry.path().lexically_relative(path)] = text + (runs ? "*" : "");
    }
    return files;
  }
};

TEST_CASE("a program changes no file of the host, however it reaches the file") {
  const HostFolder host;
  for (const char* name : {"a", "b", "c", "d", "e", "f", "g"}) host.write(name, "old");
  fs::create_symlink(host.path + "/b", host.path + "/to_b");
  REQUIRE(mkfifo((host.path + "/fifo").c_str(), 0600) == 0);
  const auto before = host.state();
  Cluster cluster(1, 1, [&](MachineSetup& setup) {
    setup.visible.push_back(host.path);
    setup.files = {{"/data/copy", host.path}};
  });
  CHECK(
      run_steps(cluster, {"symlink " + host.path + " h",
                          "write h/a A",
                          "replace h/to_b B",
                          "link h/c c",
                          "append c C",
                          "fchmod h/d",
                          "msync h/e E",
                          "rename h/f h/moved",
                          "remove h/g",
                          "mkdir h/new",
                          "write h/new/../x X",
                          "write copy/d D",
                          "print h/a",
                          "print h/b",
                          "print h/c",
                          "print h/d",
                          "print h/e",
                          "print h/moved",
                          "print h/g",
                          "print copy/d",
                          "print h/fifo"}) ==
      "h/a=Ald\nh/b=B\nh/c=oldC\nh/d=old\nh/e=Eld\nh/moved=old\nprint h/g: ENOENT\ncopy/d=Dld\nprint h/fifo: ENOENT\n");
  cluster[0].lose_power();
  CHECK(host.state() == before);
  CHECK(std::ranges::count(cluster[0].host_files(), host.path + "/d") == 1);
  CHECK(std::ranges::count(cluster[0].host_files(), fs::canonical("/lib64/ld-linux-x86-64.so.2").string()) == 1);
}

TEST_CASE("a machine has files of its own in place of those that tell about the host") {
  const HostFolder empty;
  Cluster cluster(2);
  CHECK(run_steps(cluster, {"print /etc/hosts", "print /sys/devices/system/cpu/online", "print /proc/self/comm",
                            "print /etc/localtime", "print /proc/modules", "write /dev/new x"}) ==
        "/etc/hosts=127.0.0.1 localhost\n10.0.0.1 m0\n10.0.0.2 m1\n\n/sys/devices/system/cpu/online=0-1\n\n"
        "/proc/self/comm=linux_cases\n\nprint /etc/localtime: ENOENT\nprint /proc/modules: ENOENT\n"
        "write /dev/new: EACCES\n");
  CHECK_THROWS_WITH(Cluster(1, 1, [&](MachineSetup& setup) { setup.files = {{"/data/a", empty.path + "/b"}}; }),
                    Catch::Contains("there is no file or directory " + empty.path + "/b"));
}

TEST_CASE("a folder that a program lists is an input of the run, and its other files change no number of an inode") {
  const HostFolder host;
  host.write("b", "");
  const auto print_inodes = [&] {
    Cluster cluster(1, 1, [&](MachineSetup& setup) { setup.visible.push_back(host.path); });
    cluster.start(0, {"sh", "-c", ": $0/*; : > new; stat -c %i new $0/b", host.path});
    cluster.run_for(1s);
    CHECK(cluster.statuses[0] == std::vector{0});
    CHECK(std::ranges::count(cluster[0].host_files(), host.path) == 1);
    return cluster.output[0];
  };
  const std::string before = print_inodes();
  host.write("a", "");
  CHECK(print_inodes() == before);
}

TEST_CASE("O_DIRECT needs whole sectors") {
  Cluster cluster(1);
  cluster.start_case(0, {"files_direct"});
  cluster.run_for(1s);
  CHECK(cluster.output[0] ==
        "write(file, bytes, 7) fails with EINVAL\npwrite(file, bytes, 512, 7) fails with EINVAL\nwrite(file, bytes, "
        "512) = 512\n"
        "pread(file, bytes, 7, 0) fails with EINVAL\nftruncate(file, 7) + pread(file, bytes, 512, 0) = 7\n"
        "pread(file, bytes, 512, 7) = 0\n");
}

TEST_CASE("it is a gap if a program opens a pipe again to change O_NONBLOCK") {
  Cluster cluster(2);
  cluster.start_case(0, {"files_pipe_again"});
  cluster.start_case(1, {"files_pipe_again", "nonblocking"});
  cluster.run_for(1s);
  CHECK(cluster[0].gaps().empty());
  CHECK(cluster[1].gaps().size() == 1);
}

TEST_CASE("a program that a machine has written can run") {
  Cluster cluster(1);
  cluster.start(0, {"sh", "-c", "cat /bin/echo > e; chmod +x e; ./e one; cat /bin/true > e; ./e two"});
  cluster.run_for(1s);
  CHECK(cluster.output[0] + cluster.errors[0] == "one\n");
  CHECK(cluster.statuses[0] == std::vector{0});
}

TEST_CASE("a wiped disk has the prepared files again, and the saved files are those of the machine") {
  Cluster cluster(1, 1, [](MachineSetup& setup) { setup.files = {{.path = "/data/given", .text = "first"}}; });
  CHECK(!cluster[0].wipe_disk());
  CHECK(run_steps(cluster, {"replace given second", "mkdir d", "write d/a A", "write /dev/shm/m M", "sleep 200",
                            "print given", "print d/a", "print /dev/shm/m"}) == "");
  const HostFolder saved;
  cluster[0].save_files(saved.path);
  auto files = saved.state();
  CHECK(files["data/given"] == "second");
  CHECK(files["data/d/a"] == "A*");
  CHECK(!files.contains("usr"));
  CHECK(cluster[0].wipe_disk());
  cluster.run_for(1s);
  CHECK(cluster.output[0] == "given=first\nprint d/a: ENOENT\n/dev/shm/m=M\n");
}

/// A new folder that is TMPDIR as long as it exists.
struct FolderOfStores : HostFolder {
  std::string before = fs::temp_directory_path();
  FolderOfStores() { setenv("TMPDIR", path.c_str(), 1); }
  ~FolderOfStores() { setenv("TMPDIR", before.c_str(), 1); }

  std::string leave(const std::string& suffix, const std::vector<std::string>& files) const {
    const fs::path folder = path + "/" + std::string(kernel::Store::prefix) + suffix;
    fs::create_directory(folder);
    for (const std::string& file : files) std::ofstream(folder / file) << "x";
    return folder;
  }
};

TEST_CASE("the janitor of a new store does not keep its owner's locks held") {
  const FolderOfStores stores;
  for (int round = 0; round < 20; ++round) {
    const int lock = open(stores.path.c_str(), O_RDONLY | O_CLOEXEC);
    REQUIRE(flock(lock, LOCK_EX | LOCK_NB) == 0);
    const kernel::Janitor janitor([](const std::vector<std::string>&) {});
    close(lock);
    const int again = open(stores.path.c_str(), O_RDONLY | O_CLOEXEC);
    CHECK(flock(again, LOCK_EX | LOCK_NB) == 0);
    close(again);
  }
}

TEST_CASE("a store is removed at its end, and an abandoned one by the next store") {
  const FolderOfStores stores;
  const std::string abandoned = stores.leave("a", {"1", "store", "shared-memory", "segment-1"});
  const std::string unfinished = stores.leave("b", {}), foreign = stores.leave("c", {"1"});
  const std::string dying = stores.leave("d", {"store"});
  const int lock = open(dying.c_str(), O_RDONLY | O_CLOEXEC);
  REQUIRE(flock(lock, LOCK_EX) == 0);
  {
    kernel::Store used;
    CHECK(!fs::exists(abandoned));
    CHECK(!fs::exists(unfinished));
    const std::string file = used.path() + "/" + used.create();
    const kernel::Store next;
    CHECK(fs::exists(file));
    CHECK(fs::exists(dying));
    close(lock);
  }
  CHECK(fs::remove_all(foreign) == 2);
  CHECK(fs::is_empty(stores.path));
}

TEST_CASE("machines that end leave no store") {
  const FolderOfStores stores;
  {
    Cluster cluster(2);
    CHECK(run_steps(cluster, {"write a 1", "map a 2", "write /dev/shm/a 1"}) == "");
    CHECK(std::distance(fs::directory_iterator(stores.path), {}) == 2);
  }
  CHECK(fs::is_empty(stores.path));
}

}  // namespace
}  // namespace faultline::linux_test
