#include "run/trace/stored_notes.hpp"

#include <catch2/catch.hpp>

#include "run/trace/machine_words.hpp"

namespace faultline {

TEST_CASE("the note of a stall yields its thread, exact length and place", "[stored_notes]") {
  const auto stall =
      std::get<StallNote>(read_stored_note("[a thread of db stalls for 41873204ns before fsync]").value());
  CHECK(stall.thread == "a thread of db");
  CHECK(stall.lasts == Duration(41873204));
  CHECK(stall.place == "before fsync");
  CHECK_FALSE(stall.is_preemption);
  CHECK(remark_for_story("[a thread of db (tid 7) stalls for 2ms in put (db.c:3)]").value().is_preemption);
}

TEST_CASE("the note of a power loss yields each loss, and a report names the largest first", "[stored_notes]") {
  const std::string small = "1 change of /a, b (1 byte from offset 0 on)";
  const std::string large = "2 of 3 changes of /c (4096 bytes from offset 8 on)";
  const std::string note = "[the disk lost " + small + ", " + large + ", the new name /d, and 2 more]";
  const auto losses = std::get<DiskLossNote>(read_stored_note(note).value()).losses;
  REQUIRE(losses.size() == 4);
  CHECK(losses[0].bytes == 1);
  CHECK(losses[1].bytes == 4096);
  CHECK(losses[2].kind == DiskLossNote::Loss::Kind::DirectoryEntry);
  CHECK(remark_for_story(note).value().text ==
        "the disk lost " + large + ", " + small + ", the new name /d, and 2 more");
  CHECK(remark_for_story("[the disk lost the data of a failed sync of /e, " + large + "]").value().text ==
        "the disk lost the data of a failed sync of /e, " + large);
  CHECK(remark_for_story("[the disk lost the rename to /d]").value().text ==
        "the disk lost only directory changes: the rename to /d");
}

TEST_CASE("a line of a program that resembles a note yields no values", "[stored_notes]") {
  CHECK(std::get<UpgradeNote>(read_stored_note("[the commands of upgrade 12 start]").value()).number == 12);
  CHECK(std::holds_alternative<MalformedNote>(read_stored_note("[the commands of upgrade x start]").value()));
  CHECK(std::holds_alternative<MalformedNote>(read_stored_note("[a thread of db stalls for ever]").value()));
  for (const char* line : {"", "[", "[]", "the disk lost all", "[the disk lost all", "[info]"})
    CHECK_FALSE(read_stored_note(line).has_value());
}

}  // namespace faultline
