// Tests of stable storage, and of the state of a process after a restart.
#include <catch2/catch.hpp>

#include "tests/process/host.hpp"

namespace faultline::test {

TEST_CASE("Stable fields survive a crash, parameters too, all else starts anew", "[stable]") {
  Host host(Choice{"Keeper", {}, {{"Keeper.greeting", "\"hi\""}}});
  CHECK(host.start() == Lines{"keeper starts"});
  CHECK(host.say("a") == Lines{"stores 3 bytes"});
  CHECK(host.say("lose b").empty());  // nothing stable changed
  CHECK(host.process.json() == R"({"Keeper":{"kept":["a"],"lost":["lose b"],"greeting":"hi"}})");
  host.process.crash();
  CHECK(host.process.json() == R"({"Keeper":{"kept":["a"],"lost":[],"greeting":"hi"}})");
  CHECK(host.recover() == Lines{"keeper recovers 1"});
}

TEST_CASE("Instances with something on the disk come back, the others do not", "[stable]") {
  Host host(Choice{"Many", {{"test::Talk", "Keeper"}}, {}});
  host.say("1 a"), host.say("2 b"), host.say("2 c"), host.say("3 d"), host.say("retire 3");
  const DiskSnapshot disk = host.process.disk_snapshot();
  CHECK(disk.size() == 3);  // the holder, 1 and 2
  Host other(Choice{"Many", {{"test::Talk", "Keeper"}}, {}});
  CHECK(other.process.restart(disk) == std::nullopt);
  CHECK(other.process.disk_snapshot() == disk);
  CHECK(other.recover() == Lines{"keeper recovers 1", "keeper recovers 2"});
  CHECK(other.say("3 x").empty());
}

TEST_CASE("What a disk holds may be anything: it is reported, and never thrown", "[stable]") {
  Host host(Choice{"Many", {{"test::Talk", "Keeper"}}, {}});
  host.say("1 a"), host.say("2 b"), host.say("retire 5");
  const DiskSnapshot good = host.process.disk_snapshot();
  auto restart = [&](const DiskSnapshot& disk) { return host.process.restart(disk).value_or("fine"); };
  for (const auto& [path, bytes] : good)
    for (std::size_t n = 0; n < bytes.size(); ++n) {
      DiskSnapshot torn = good;
      torn[path] = bytes.substr(0, n);
      CHECK_THAT(restart(torn), Catch::StartsWith("what the disk holds for ") && Catch::EndsWith(" is unreadable"));
    }
  DiskSnapshot more = good;
  more["\x05"] = "";  // a part of an address
  CHECK(restart(more) == "the disk names a module that is not there");
  more = good, more[address_of("others")] = "";
  CHECK(restart(more) == "the disk names a module that is not there");
  more = good, more[address_of("parts") + std::string("\x80\x00", 2)] = "";
  CHECK(restart(more) == "the disk names a module that is not there");
  more = good, more["\xff\x01"] = "";
  CHECK(restart(more) == "the disk names a module that is not there");
  CHECK(restart(good) == "fine");
  CHECK(host.process.disk_snapshot() == good);
}

}  // namespace faultline::test
