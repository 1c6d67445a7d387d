#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>

#include "run/load/load.hpp"
#include "tests/support/folder.hpp"

namespace faultline {

TEST_CASE("a file that may be written but not replaced gets the output") {
  constexpr uid_t nobody_user = 65534;
  // Only its owner may replace a file in a sticky folder, and only root can make a file that the child does not own.
  const mode_t mode_of_folder = GENERATE(take(geteuid() == 0 ? 2 : 1, values({0555U, 01777U})));
  const testing::Folder folder;
  const std::string file = folder.write("report", "an earlier and longer report");
  chmod(file.c_str(), 0666);
  chmod((folder / "").c_str(), mode_of_folder);
  const pid_t child = fork();
  if (child == 0) {
    const bool is_no_root = geteuid() != 0 || setuid(nobody_user) == 0;
    _exit(is_no_root && !why_not_writable(file) && !write_file(file, "new") ? 0 : 1);
  }
  int status = -1;
  waitpid(child, &status, 0);
  chmod((folder / "").c_str(), 0755);
  CHECK(status == 0);
  CHECK(testing::read(file) == "new");
  CHECK(std::distance(std::filesystem::directory_iterator(folder / ""), {}) == 1);
}

}  // namespace faultline
