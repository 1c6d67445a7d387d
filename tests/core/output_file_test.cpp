#include "sim/core/output_file.hpp"

#include <catch2/catch.hpp>
#include <cstdio>

#include "tests/support/folder.hpp"

namespace faultline {
namespace {

auto entries_in(const testing::Folder& folder) {
  return std::distance(std::filesystem::directory_iterator(folder / ""), std::filesystem::directory_iterator());
}

}  // namespace

TEST_CASE("an output takes the place of the old file only when it is committed") {
  const testing::Folder folder;
  const std::string target = folder.write("a", "old"), large(200'000, 'x');
  OutputFile{target}.write(large);
  CHECK(testing::read(target) == "old");
  CHECK(entries_in(folder) == 1);

  OutputFile file(target);
  file.write(large);
  CHECK(testing::read(target) == "old");
  CHECK_FALSE(file.commit());
  CHECK(testing::read(target) == large);
  CHECK(entries_in(folder) == 1);
}

TEST_CASE("a new output has the mode of any new file, and may have the longest name") {
  const testing::Folder folder;
  const std::string target = folder / std::string(255, 'n');
  CHECK_FALSE(OutputFile(target).commit());
  CHECK(std::filesystem::status(target).permissions() == std::filesystem::status(folder.write("b", "")).permissions());
}

TEST_CASE("an output goes through a link to a file that does not exist yet, but not through a circle of links") {
  const testing::Folder folder;
  std::filesystem::create_symlink("real", folder / "link");
  OutputFile file(folder / "link");
  file.write("new");
  CHECK_FALSE(file.commit());
  CHECK(testing::read(folder / "real") == "new");

  std::filesystem::create_symlink("circle", folder / "circle");
  CHECK(OutputFile(folder / "circle").commit());
  CHECK(std::filesystem::is_symlink(folder / "circle"));
}

TEST_CASE("an output to a descriptor goes on where the descriptor is") {
  const testing::Folder folder;
  std::FILE* const open = std::fopen((folder / "log").c_str(), "w");
  std::fputs("before ", open);
  std::fflush(open);
  OutputFile file("/dev/fd/" + std::to_string(fileno(open)));
  file.write("output");
  CHECK_FALSE(file.commit());
  std::fputs(" after", open);
  std::fclose(open);
  CHECK(testing::read(folder / "log") == "before output after");
}

TEST_CASE("an unfinished output that is kept destroys no file") {
  const testing::Folder folder;
  for (const char* text : {"first", "second", "third"})
    OutputFile(folder / "t", OutputFile::Unfinished::Keep).write(text);
  CHECK(testing::read(folder / "t") == "first");
  CHECK(testing::read(folder / "t.partial") == "second");
  CHECK(testing::read(folder / "t.partial-2") == "third");
}

TEST_CASE("an output that must be new does not take a name that another program took while it was written") {
  const testing::Folder folder;
  OutputFile file(folder / "a");
  file.write("ours");
  folder.write("a", "theirs");
  CHECK_FALSE(file.commit_as_new(folder / "a"));
  CHECK(file.commit_as_new(folder / "b"));
  CHECK(testing::read(folder / "a") == "theirs");
  CHECK(testing::read(folder / "b") == "ours");
  CHECK(entries_in(folder) == 2);
}

TEST_CASE("an output that cannot be written says why") {
  OutputFile full("/dev/full");
  full.write("x");
  CHECK(full.commit() == "/dev/full cannot be written: No space left on device");
  const testing::Folder folder;
  CHECK(OutputFile(folder / "no/a").commit() == folder / "no/a cannot be written: No such file or directory");
}

}  // namespace faultline
