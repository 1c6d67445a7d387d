// What a disk keeps at a loss of power, and its faults.
#include <bit>
#include <catch2/catch.hpp>
#include <map>
#include <set>
#include <sstream>

#include "kernel/files/parts.hpp"
#include "tests/linux/file_script.hpp"

namespace faultline::linux_test {
namespace {

using kernel::InodePtr;
using Outcomes = std::set<std::string>;

/// A disk without programs, with one file.
struct BareDisk {
  kernel::Kernel kernel{MachineSetup{}};
  kernel::FileSystem::Parts& files = kernel.files->parts();
  kernel::SimulatedDisk& disk = files.disk;
  InodePtr file = files.create(kernel.init, files.tree.search(files.tree.root, "/data/a", {}, nullptr), S_IFREG | 0600);

  std::string bytes() const { return file->bytes->read(0, SIZE_MAX); }
  /// Each letter stands for a sector.
  void write(std::uint64_t sector, const std::string& letters) {
    std::string whole;
    for (const char letter : letters) whole.append(512, letter);
    disk.write(file, sector * 512, whole);
  }
  Outcomes outcomes(const std::string& synced, const std::function<void()>& change, int rounds = 250) {
    Outcomes found;
    for (int round = 0; round < rounds; ++round) {
      disk.resize(file, 0);
      write(0, synced);
      disk.sync_at_once();
      change();
      disk.lose_power();
      const std::string left = bytes();
      std::string letters;
      for (std::size_t at = 0; at < left.size(); at += 512) letters += left[at] == 0 ? '.' : left[at];
      found.insert(letters);
    }
    return found;
  }
};

TEST_CASE("extended attributes survive power loss after fsync, but not after fdatasync") {
  BareDisk bare;
  const auto survivors = [&](bool is_for_data) {
    Outcomes found;
    for (int round = 0; round < 200; ++round) {
      bare.disk.change_xattrs(bare.file, {{"user.x", "old"}});
      bare.disk.sync_at_once();
      bare.disk.change_xattrs(bare.file, {{"user.x", "synced"}});
      bare.disk.sync_at_once({.inode = bare.file, .is_for_data = is_for_data});
      bare.disk.change_xattrs(bare.file, {{"user.x", "new"}});
      bare.disk.lose_power();
      found.insert(bare.file->xattrs.at("user.x"));
    }
    return found;
  };
  CHECK(survivors(false) == Outcomes{"synced", "new"});
  CHECK(survivors(true) == Outcomes{"old", "synced", "new"});
}

TEST_CASE("writes that are not synced are lost, kept, torn or reordered") {
  BareDisk bare;
  CHECK(bare.outcomes("aaa", [&] { bare.write(0, "bb"); }) == Outcomes{"aaa", "baa", "aba", "bba"});
  CHECK(bare.outcomes("a", [&] {
    bare.write(1, "b");
    bare.write(2, "c");
  }) == Outcomes{"a", "ab", "a.", "abc", "ab.", "a.c", "a.."});
  CHECK(bare.outcomes("aa", [&] {
    bare.disk.resize(bare.file, 0);
    bare.write(0, "b");
  }) == Outcomes{"aa", "", ".", "b"});
  CHECK(bare.outcomes("a", [&] {
    bare.write(0, "b");
    bare.kernel.clocks.now += 29s;
    bare.write(0, "c");
    bare.kernel.clocks.now += 1s;
  }) == Outcomes{"b", "c"});
}

TEST_CASE("the sentence about a loss of power says what the file has in place of the lost bytes") {
  BareDisk bare;
  std::map<std::string, Outcomes> said;  // by what is left
  for (int round = 0; round < 300; ++round) {
    bare.disk.resize(bare.file, 0);
    bare.write(0, "a");
    bare.disk.sync_at_once();
    bare.write(0, "bb");
    const std::string sentence = bare.disk.lose_power();
    std::string left = bare.bytes().substr(0, 1);
    if (bare.bytes().size() > 512) left += bare.bytes().back() == 0 ? '.' : bare.bytes().back();
    said[left].insert(sentence.substr(std::min(sentence.find('('), sentence.size())));
  }
  CHECK(said["bb"] == Outcomes{""});
  CHECK(said["a"] ==
        Outcomes{"(1024 bytes from offset 0 on; the file now has 512 old bytes there and ends at offset 512)"});
  CHECK(said["a."] ==
        Outcomes{"(1024 bytes from offset 0 on; the file now has 512 zero bytes and 512 old bytes there)"});
  CHECK(said["b"] == Outcomes{"(512 bytes from offset 512 on; a write is torn, and the file now ends at offset 512)"});
  CHECK(said["b."] ==
        Outcomes{"(512 bytes from offset 512 on; a write is torn, and the file now has 512 zero bytes there)"});
  CHECK(said["ab"] ==
        Outcomes{"(512 bytes from offset 0 on; a write is torn, and the file now has 512 old bytes there)"});
}

TEST_CASE("the sentence about a loss of power counts the losses that it does not name") {
  BareDisk bare;
  std::vector<InodePtr> files;
  for (const std::string name : {"b", "c", "d", "e", "f", "g", "h"})
    files.push_back(bare.files.create(
        bare.kernel.init, bare.files.tree.search(bare.files.tree.root, "/data/" + name, {}, nullptr), S_IFREG));
  for (int round = 0; round < 20; ++round) {
    bare.disk.sync_at_once();
    for (const InodePtr& file : files) bare.disk.write(file, 0, std::string(1, static_cast<char>('a' + round)));
    const std::string sentence = bare.disk.lose_power();
    const auto lost = std::ranges::count_if(files, [&](const InodePtr& file) {
      return file->bytes->read(0, 1) != std::string(1, static_cast<char>('a' + round));
    });
    if (lost == 7) {
      CHECK(sentence.ends_with(", and 2 more"));
      return;
    }
  }
  FAIL("no loss of power has hit all files");
}

TEST_CASE("after a loss of power each sector is as it was at some time since the last sync") {
  BareDisk bare;
  Draws draws(Key(1, stream("test")));
  for (int round = 0; round < 500; ++round) {
    std::vector<std::string> versions{bare.bytes()};
    for (int step = 0; step < 6; ++step) {
      const std::uint64_t kind = draws.below(8), at = draws.below(3000), size = 1 + draws.below(1200);
      if (kind == 0) bare.disk.resize(bare.file, at);
      else if (kind == 1) bare.disk.sync_at_once();
      else bare.disk.write(bare.file, at, kernel::random_bytes(draws, size));
      if (kind == 1) versions.clear();
      versions.push_back(bare.bytes());
    }
    const bool has_lost = !bare.disk.lose_power().empty();
    const std::string left = bare.bytes();
    REQUIRE((has_lost || left == versions.back()));
    const std::size_t shortest = std::ranges::min(versions, {}, &std::string::size).size();
    REQUIRE(left.size() >= shortest);
    // A truncation cuts each earlier version too.
    for (std::size_t earlier = 0, count = versions.size(); earlier < count; ++earlier) {
      for (std::size_t later = earlier + 1; later < count; ++later)
        versions.push_back(versions[earlier].substr(0, versions[later].size()));
    }
    for (std::string& version : versions) version.resize(left.size());
    for (std::size_t at = 0; at < left.size(); at += 512)
      REQUIRE(std::ranges::any_of(versions, [&](const auto& old) { return old.compare(at, 512, left, at, 512) == 0; }));
  }
}

TEST_CASE("the pages of a failed sync reach the disk only with a later change of them") {
  BareDisk bare;
  const auto after_failure = [&](const std::function<void()>& before, const std::function<void()>& after) {
    const auto change = [&] {
      before();
      const std::string cached = bare.bytes();
      bare.disk.fail_sync(bare.file);
      CHECK(bare.bytes() == cached);
      after();
      bare.disk.sync_at_once();
    };
    return bare.outcomes("aaaaaaaaaa", change, 3);  // a page has 8 sectors
  };
  const auto write_two_pages = [&] { bare.write(7, "bbbb"); };
  const auto cut_and_write = [&] {
    bare.write(0, "bbb");
    bare.disk.resize(bare.file, 1024);
    bare.write(3, "c");
  };
  const auto cut_and_grow = [&] {
    bare.disk.resize(bare.file, 0);
    bare.disk.resize(bare.file, 1024);
  };
  CHECK(after_failure(write_two_pages, [] {}) == Outcomes{"aaaaaaaaaa."});
  CHECK(after_failure(write_two_pages, [&] { bare.write(0, "c"); }) == Outcomes{"caaaaaabaa."});
  CHECK(after_failure(write_two_pages, [&] { bare.write(11, "c"); }) == Outcomes{"aaaaaaaabbbc"});
  CHECK(after_failure(write_two_pages, cut_and_grow) == Outcomes{".."});
  CHECK(after_failure(cut_and_write, [] {}) == Outcomes{"aa.."});
  CHECK(after_failure(write_two_pages, [&] {
          bare.write(0, "c");
          bare.disk.fail_sync(bare.file);
        }) == Outcomes{"aaaaaaaaaa."});
}

TEST_CASE("after a failed fsync the next one succeeds, and a loss of power still loses the data") {
  Cluster cluster(1);
  CHECK(run_steps(cluster, {"write a old", "fsync a", "write a new"}) == "");
  cluster[0].set_disk({.errors = Draws::always});
  CHECK(run_steps(cluster, {"fsync a"}) == "fsync a: EIO\n");
  cluster[0].set_disk({});
  CHECK(run_steps(cluster, {"fsync a", "sync", "print a"}, 60s) == "a=new\n");
  CHECK(cluster[0].lose_power() == "the disk lost the data of a failed sync of /data/a");
  CHECK(run_steps(cluster, {"print a"}) == "a=old\n");
}

TEST_CASE("the disk writes back early when undoing would take much memory") {
  BareDisk bare;
  const InodePtr other = bare.files.create(
      bare.kernel.init, bare.files.tree.search(bare.files.tree.root, "/data/b", {}, nullptr), S_IFREG);
  bare.disk.write(other, 0, "x");
  for (char letter = 'a'; letter <= 'l'; ++letter) bare.disk.write(bare.file, 0, std::string(4 << 20, letter));
  CHECK(bare.file->unsynced->size() <= 9);
  CHECK(bare.file->unsynced->size() >= 6);
  CHECK(other->unsynced);
}

TEST_CASE("a sync of a range saves its pages and the size that they need, and nothing else") {
  BareDisk bare;
  const auto sync_second_page = [&] { bare.disk.sync_at_once({bare.file, {4096, 4097}}); };
  CHECK(bare.outcomes("aaaaaaaa",
                      [&] {
                        bare.write(7, "bbbbbbbbbb");
                        sync_second_page();
                      }) == Outcomes{"aaaaaaaabbbbbbbb", "aaaaaaabbbbbbbbb", "aaaaaaaabbbbbbbb.", "aaaaaaabbbbbbbbb.",
                                     "aaaaaaaabbbbbbbbb", "aaaaaaabbbbbbbbbb"});
  CHECK(bare.outcomes("aaaaaaaaaa", [&] {
    bare.disk.resize(bare.file, 0);
    bare.write(0, "b");
    bare.write(8, "c");
    sync_second_page();
  }) == Outcomes{"........c", "b.......c"});
}

TEST_CASE("a full disk takes the part of a write that needs no new block") {
  BareDisk bare;
  bare.write(0, "a");
  bare.disk.condition.is_full = true;
  CHECK(bare.disk.write(bare.file, 100, std::string(8000, 'b')) == 3996);
  CHECK(bare.disk.failures == std::set<std::string>{"full"});
  CHECK_THROWS_AS(bare.disk.write(bare.file, 4096, "b"), kernel::Errno);
}

TEST_CASE("on a full disk, zeros need space before they replace data, and a mapping that needs space is a gap") {
  Cluster cluster(1);
  CHECK(run_steps(cluster, {"write a 1", "write sparse", "truncate sparse 4096"}) == "");
  cluster[0].set_disk({.is_full = true});
  CHECK(run_steps(cluster, {"zero a 8192", "print a", "zero a 4096", "print a", "msync a 2"}) ==
        "zero a: ENOSPC\na=1\na=\n");
  CHECK(cluster[0].gaps().empty());
  CHECK(run_steps(cluster, {"msync sparse 2"}) == "");
  CHECK(cluster[0].gaps().size() == 1);
}

TEST_CASE("a synchronous write and msync save only their range") {
  const std::string how = GENERATE("O_DSYNC", "RWF_DSYNC", "RWF_SYNC", "msync");
  Cluster cluster(1);
  Outcomes found;
  for (int round = 0; round < 8; ++round) {
    CHECK(run_steps(cluster, {"replace a 1", "truncate a 8192", "sync", "sync_page a " + how}) == "");
    cluster[0].lose_power();
    found.insert(run_steps(cluster, {"print_pages a"}));
  }
  CHECK(found == Outcomes{"12\n", "22\n"});
}

TEST_CASE("bits rot only in bytes that were written") {
  BareDisk bare;
  CHECK(bare.kernel.files->flip_disk_bits(5, Draws(Key(1, stream("test")))) == 0);
  bare.disk.write(bare.file, 9000, std::string(2, '\0'));
  bare.disk.resize(bare.file, 20000);
  CHECK(bare.kernel.files->flip_disk_bits(5, Draws(Key(1, stream("test")))) == 5);
  const std::string bytes = bare.bytes();
  CHECK(std::popcount<unsigned char>(bytes[9000]) + std::popcount<unsigned char>(bytes[9001]) == 5);
  CHECK(std::ranges::count(bytes, 0) >= 19998);
}

/// An unsynced change survives about one power loss in four. The schedule differs between hosts, so the number of
/// rounds must show every outcome for any seed: 80 rounds miss one with a probability of about 1e-10.
constexpr int rounds = 80;

/// The lines that printing these files gives in the folders /data/0, /data/1 and so on.
Outcomes printed_in_rounds(Cluster& cluster, const std::vector<std::string>& files) {
  std::vector<std::string> steps;
  for (int round = 0; round < rounds; ++round) {
    steps.push_back("enter /data/" + std::to_string(round));
    for (const std::string& file : files) steps.push_back("print " + file);
  }
  Outcomes found;
  std::istringstream lines(run_steps(cluster, steps));
  for (std::string line; std::getline(lines, line);) found.insert(line);
  return found;
}

TEST_CASE("names and mapped bytes need the right sync") {
  Cluster cluster(1);
  for (int round = 0; round < rounds; ++round) {
    const std::string folder = std::to_string(round);
    CHECK(
        run_steps(cluster, {"mkdir " + folder, "enter " + folder, "mkdir r", "mkdir s", "mkdir n", "write r/a 1",
                            "write s/a 1", "write gone 1", "write m 1", "write ms 1", "write o 1", "write w 1", "sync",
                            // These are durable.
                            "write s/t 2", "fsync s/t", "rename s/t s/a", "fsync s", "mkdir n/d", "mkdir n/d/e",
                            "write n/d/e/a 2", "fsync n/d/e/a", "msync ms 2", "write_sync o 2",
                            // These are not.
                            "write r/t 2", "fsync r/t", "rename r/t r/a", "remove gone", "map m 2", "write w 2",
                            "write_out w", "write /dev/shm/a 2", "write /run/a 2"}) == "");
    cluster[0].lose_power();
  }
  CHECK(printed_in_rounds(cluster, {"s/a", "n/d/e/a", "ms", "o", "r/a", "gone", "m", "w", "/dev/shm/a", "/run/a"}) ==
        Outcomes{"s/a=2", "n/d/e/a=2", "ms=2", "o=2", "r/a=1", "r/a=2", "gone=1", "print gone: ENOENT", "m=1", "m=2",
                 "w=1", "w=2", "print /dev/shm/a: ENOENT", "print /run/a: ENOENT"});
}

TEST_CASE("fsync of a file saves its rename, and fdatasync does so only with a new size") {
  Cluster cluster(1);
  for (int round = 0; round < rounds; ++round) {
    const std::string folder = std::to_string(round);
    CHECK(run_steps(cluster, {"mkdir " + folder, "enter " + folder, "write t 1", "write u 1", "write v 1", "sync",
                              "rename t a", "fsync a"}) == "");
    cluster[0].lose_power();
    CHECK(run_steps(cluster, {"enter " + folder, "append u 2", "rename u b", "fdatasync b", "write v 2", "rename v c",
                              "fdatasync c"}) == "");
    cluster[0].lose_power();
  }
  CHECK(printed_in_rounds(cluster, {"a", "b", "c"}) == Outcomes{"a=1", "b=12", "c=2", "print c: ENOENT"});
}

TEST_CASE("a loss of power can undo MADV_REMOVE, and can leave what stood in a mapping for a second") {
  Cluster cluster(1);
  for (int round = 0; round < rounds; ++round) {
    const std::string folder = std::to_string(round);
    run_steps(cluster,
              {"mkdir " + folder, "enter " + folder, "write hole 1", "write flag 1", "sync", "remove_page hole",
               "map flag 2", "sleep 1000", "map flag 3"},
              2s);
    cluster[0].lose_power();
  }
  const Outcomes found = printed_in_rounds(cluster, {"hole", "flag"});
  CHECK(found.contains("hole=1"));
  CHECK(found.contains("flag=2"));
}

TEST_CASE("a sync of a name takes all earlier changes of names along, and no later one") {
  const std::string synced = GENERATE("d/new", "d");
  Cluster cluster(1);
  for (int round = 0; round < rounds; ++round) {
    const std::string folder = std::to_string(round);
    CHECK(run_steps(cluster,
                    {"mkdir " + folder, "enter " + folder, "mkdir d", "write wal 1", "write gone 1", "write late 1",
                     "sync", "rename wal old", "remove gone", "write d/new", "remove late", "fsync " + synced}) == "");
    cluster[0].lose_power();
  }
  CHECK(printed_in_rounds(cluster, {"wal", "old", "gone", "d/new", "late"}) ==
        Outcomes{"print wal: ENOENT", "old=1", "print gone: ENOENT", "d/new=", "late=1", "print late: ENOENT"});
}

TEST_CASE("a sync keeps only what was written before it began, and a disk that forgets keeps that later") {
  Cluster cluster(1, 1, [](MachineSetup& setup) { setup.sync = 50ms; });
  for (int round = 0; round < rounds; ++round) {
    const std::string folder = std::to_string(round);
    // The sync of `a` lasts from 50 ms to 100 ms.
    run_steps(
        cluster,
        {"mkdir " + folder, "enter " + folder, "write a 1", "write early 1", "write late 1", "sync", "write a 2",
         "fsync a", "sleep 100", "write early 2", "fsync early", "sleep 900", "write late 2", "fsync late", "say done"},
        70ms);
    run_steps(cluster, {"write " + folder + "/a 3"}, 80ms);
    cluster[0].set_disk({.forgets = 1s});
    cluster.run_for(1500ms);
    CHECK(cluster.output[0] == "done\n");
    cluster.output[0].clear();
    cluster[0].set_disk({});
    cluster[0].lose_power();
  }
  CHECK(printed_in_rounds(cluster, {"a", "early", "late"}) == Outcomes{"a=2", "a=3", "early=2", "late=1", "late=2"});
}

TEST_CASE("a disk can be full, failing or slow") {
  Cluster cluster(1);
  CHECK(run_steps(cluster, {"allocate log", "write empty"}) == "");
  CHECK(cluster[0].take_disk_effects() == 0);
  cluster[0].set_disk({.is_full = true});
  CHECK(run_steps(cluster, {"write log x", "write empty x", "mkdir d", "write /dev/shm/a x", "remove empty"}) ==
        "write empty: ENOSPC\nmkdir d: ENOSPC\n");
  CHECK(cluster[0].take_disk_effects() == 2);
  cluster[0].set_disk({.errors = Draws::always});
  CHECK(run_steps(cluster, {"write log x", "fsync log"}) == "write log: EIO\nfsync log: EIO\n");
  CHECK(cluster[0].take_disk_effects() == 2);
  cluster[0].set_disk({.slow = 100});
  CHECK(run_steps(cluster, {"fsync log", "say one", "write_sync log x", "say two"}, 195ms) == "one\n");
  cluster.run_for(10ms);
  CHECK(cluster.output[0] == "two\n");
  CHECK(cluster[0].take_disk_effects() == 2);
}

}  // namespace
}  // namespace faultline::linux_test
