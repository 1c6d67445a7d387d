// The outcomes of a power loss that each disk model allows.
#include <catch2/catch.hpp>
#include <set>

#include "kernel/files/parts.hpp"

namespace faultline::linux_test::disk_models {
namespace {

using namespace std::chrono_literals;
using kernel::InodePtr;
using States = std::set<std::string>;

/// A disk without programs. Each letter of a file's content stands for half a block.
struct ModelDisk {
  static constexpr std::size_t letter_size = 2048;
  explicit ModelDisk(DiskModel model) : kernel(kernel::MachineSetup{.disk_model = model}) {}

  kernel::Kernel kernel;
  kernel::FileSystem::Parts& files = kernel.files->parts();
  kernel::SimulatedDisk& disk = files.disk;
  InodePtr top{};

  kernel::PathEnd at(const std::string& path) { return files.tree.search(top, path, {}, nullptr); }
  void mkdir(const std::string& path) { files.create(files.kernel.init, at(path), S_IFDIR | 0700); }
  void append(const std::string& path, const std::string& letters) {
    const InodePtr file = at(path).inode ? at(path).inode : files.create(files.kernel.init, at(path), S_IFREG | 0600);
    std::string bytes;
    for (const char letter : letters) bytes.append(letter_size, letter);
    if (!bytes.empty()) disk.write(file, file->bytes->size(), bytes);
  }
  void rename(const std::string& old_path, const std::string& path) {
    const auto from = at(old_path), to = at(path);
    disk.change_names({{from.folder, from.name, from.inode, nullptr}, {to.folder, to.name, to.inode, from.inode}});
  }
  void fsync(const std::string& path) { disk.sync_at_once({.inode = at(path).inode}); }
  void fill_first_block() {
    append("a", "o");
    fsync("a");
  }

  /// Such as "a=xy d=(b=?)", where "?" is a file with zeros or with a partial letter.
  static std::string show(const InodePtr& directory) {
    std::string text;
    for (const auto& [name, inode] : directory->entries) {
      text += (text.empty() ? "" : " ") + name + "=";
      const std::string bytes = inode->bytes ? inode->bytes->read(0, SIZE_MAX) : "";
      if (inode->is_folder()) text += "(" + show(inode) + ")";
      else if (bytes.size() % letter_size != 0 || bytes.find('\0') != bytes.npos) text += '?';
      else
        for (std::size_t i = 0; i < bytes.size(); i += letter_size) text += bytes[i];
    }
    return text;
  }

  /// Runs the script in a new directory with the synced file "a=o", and cuts the power.
  std::string crash_after(const std::function<void(ModelDisk&)>& script) {
    top = files.tree.make(S_IFDIR | 0700, kernel::Volume::Disk);
    top->links = 1;
    append("a", "o");
    disk.sync_at_once();
    script(*this);
    disk.lose_power();
    return show(top);
  }
};

/// Also checks that the other models object to exactly those of their outcomes that ext4 does not have.
void check_states(const std::function<void(ModelDisk&)>& script, const States& ext4, const States& also_journal,
                  const States& also_posix) {
  States beyond_ext4;
  for (const auto& [model, added] :
       {std::pair{DiskModel::Ext4, States{}}, {DiskModel::Journal, also_journal}, {DiskModel::Posix, also_posix}}) {
    CAPTURE(model);
    beyond_ext4.insert(added.begin(), added.end());
    ModelDisk d(model);
    States allowed, objected;
    for (int round = 0; round < 600; ++round) {
      const std::string state = d.crash_after(script);
      (d.disk.ext4_objection.empty() ? allowed : objected).insert(state);
    }
    CHECK(allowed == ext4);
    CHECK(objected == beyond_ext4);
  }
}

TEST_CASE("ext4 keeps a prefix of appends, which ends with a write or a block", "[disk models]") {
  const auto script = [](ModelDisk& d) {
    d.fill_first_block();
    d.append("a", "xyz");
  };
  check_states(script, {"a=oo", "a=ooxy", "a=ooxyz"}, {"a=?", "a=oox"}, {});
}

TEST_CASE("ext4 can leave zeros where an append needed no new block", "[disk models]") {
  // The other models can also end the file inside the write, which ext4 objects to.
  check_states([](ModelDisk& d) { d.append("a", "x"); }, {"a=o", "a=ox", "a=?"}, {"a=?"}, {});
}

TEST_CASE("ext4 writes a file before a rename only if that replaces another file", "[disk models]") {
  const auto rename_to = [](const char* target) {
    return [target](ModelDisk& d) {
      d.append("new", "x");
      d.rename("new", target);
      d.fsync(".");
    };
  };
  check_states(rename_to("a"), {"a=x"}, {"a=", "a=?"}, {});
  check_states(rename_to("b"), {"a=o b=x", "a=o b="}, {"a=o b=?"}, {});
}

TEST_CASE("ext4 commits a truncation after 5 s, and the new data too if the file was closed", "[disk models]") {
  const auto rewrite = [](bool closes, Duration wait) {
    return [=](ModelDisk& d) {
      d.disk.resize(d.at("a").inode, 0);
      d.append("a", "x");
      if (closes) d.disk.note_close(*d.at("a").inode);
      d.kernel.clocks.now += wait;
    };
  };
  check_states(rewrite(true, 4s), {"a=o", "a=", "a=x"}, {"a=?"}, {});
  check_states(rewrite(true, 5s), {"a=x"}, {"a=o", "a=", "a=?"}, {});
  check_states(rewrite(false, 5s), {"a=", "a=x"}, {"a=o", "a=?"}, {});
}

TEST_CASE("ext4 orders a directory change before a later append to any file", "[disk models]") {
  const auto script = [](bool syncs) {
    return [=](ModelDisk& d) {
      d.fill_first_block();
      d.append("b", "");
      d.append("a", "x");
      if (syncs) d.fsync("a");
    };
  };
  check_states(script(false), {"a=oo", "a=oo b=", "a=oox b="}, {"a=oox", "a=?", "a=? b="}, {});
  check_states(script(true), {"a=oox b="}, {"a=oox"}, {});
}

TEST_CASE("POSIX needs a sync of every directory on the path of a new file", "[disk models]") {
  const auto syncing = [](const std::vector<std::string>& paths) {
    return [paths](ModelDisk& d) {
      d.mkdir("d");
      d.append("d/b", "x");
      for (const std::string& path : paths) d.fsync(path);
    };
  };
  check_states(syncing({"d/b"}), {"a=o d=(b=x)"}, {}, {"a=o", "a=o d=()"});
  check_states(syncing({"d/b", "d"}), {"a=o d=(b=x)"}, {}, {"a=o"});
  check_states(syncing({"d/b", "."}), {"a=o d=(b=x)"}, {}, {"a=o d=()"});
  check_states(syncing({"d/b", "d", "."}), {"a=o d=(b=x)"}, {}, {});
}

TEST_CASE("POSIX reorders independent directory changes, but keeps renames atomic", "[disk models]") {
  const auto script = [](ModelDisk& d) {
    d.rename("a", "b");
    d.rename("b", "c");
    d.append("e", "");
  };
  check_states(script, {"a=o", "b=o", "c=o", "c=o e="}, {}, {"a=o e=", "b=o e="});
}

TEST_CASE("a power loss without an objection has the same outcome on ext4", "[disk models]") {
  const bool has_whole_blocks = GENERATE(false, true);
  int compared = 0;
  ModelDisk journal(DiskModel::Journal), ext4(DiskModel::Ext4);
  for (std::uint64_t seed = 0; seed < 1000; ++seed) {
    const auto script = [=](ModelDisk& d) {
      if (has_whole_blocks) d.fill_first_block();
      Draws draws(Key(seed, stream("script")));
      d.kernel.draws(stream("disk of a machine")) = Draws(Key(seed, stream("loss")));
      for (int step = 0; step < 6; ++step) {
        const std::string name(1, "abc"[draws.below(3)]);
        d.append(name, std::string(draws.below(4) * (has_whole_blocks ? 2 : 1), static_cast<char>('p' + step)));
        const std::uint64_t action = draws.below(8);
        if (action == 0) d.fsync(name);
        if (action == 1) d.disk.resize(d.at(name).inode, 0);
        if (action == 2) d.disk.note_close(*d.at(name).inode);
        if (action == 3 && name != "a") d.rename(name, "a");
      }
    };
    const std::string drawn = journal.crash_after(script), on_ext4 = ext4.crash_after(script);
    CAPTURE(seed, drawn, on_ext4);
    if (has_whole_blocks) REQUIRE(!on_ext4.contains('?'));
    if (!journal.disk.ext4_objection.empty()) continue;
    REQUIRE(drawn == on_ext4);
    ++compared;
  }
  CHECK(compared > 100);
}

}  // namespace
}  // namespace faultline::linux_test::disk_models
