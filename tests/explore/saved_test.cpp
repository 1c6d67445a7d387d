// A saved search goes on unless it is wrong. The release a9898f9 has written the files of the folder `saved`.
#include <unistd.h>

#include <filesystem>

#include "tests/explore/fragile.hpp"

namespace faultline {
namespace {

std::string own_search_file() {
  return (std::filesystem::temp_directory_path() / ("faultline-saved-" + std::to_string(getpid()))).string();
}

/// Goes on from a copy of the file, and checks that the search ends like one that was never interrupted. Returns why it
/// has begun anew. The search has one crash, or else a limit of timers.
std::string go_on_from(const std::string& name, const std::string& keys, std::optional<std::uint32_t> timers = {}) {
  const Scenario s = WithFragileAlgorithms::read(keys);
  ExploreOptions options;
  options.faults.crashes = timers ? 0 : 1;
  options.most_timers = timers;
  const Exploration whole = explore(s, options);
  options.file = own_search_file();
  std::filesystem::copy_file("tests/explore/saved/" + name + ".search", options.file,
                             std::filesystem::copy_options::overwrite_existing);
  options.identity = saved_identity(options.file).value();
  const Exploration e = explore(s, options);
  testing::check_sound(e);
  CHECK(e.states == whole.states);
  CHECK_FALSE(std::filesystem::remove(options.file));
  return e.why_anew;
}

}  // namespace

TEST_CASE_METHOD(WithFragileAlgorithms, "a search of version 2 begins anew only if it has left out states") {
  using Catch::Contains;
  const std::string coin = "'processes': 2, 'protocol': 'IdealCoin', 'workload': ";
  CHECK(go_on_from("ideal-coin", coin + "[{'at': 0, 'fields': {'domain': 2}}]").empty());
  CHECK_THAT(
      go_on_from("uneven-coin",
                 coin + "[{'by': 0, 'at': 0, 'fields': {'domain': 2}}, {'by': 1, 'at': 0, 'fields': {'domain': 3}}]"),
      Contains("several domains"));
  const std::string fifo = "'processes': 2, 'protocol': 'DirectLink', 'network': {'fifo': true}, ";
  CHECK(go_on_from("fifo", fifo + sends).empty());
  CHECK_THAT(go_on_from("own-messages", fifo + "'workload': [{'by': 0, 'to': 0, 'every': '1ms', 'count': 2}]"),
             Contains("sends to itself"));
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a saved search begins anew if its algorithm has other states or properties") {
  const std::string store =
      "'processes': 2, 'protocol': 'QuorumStore', 'workload': [{'by': 0, 'at': 0, 'commands': {'Put': 1}}]";
  CHECK_FALSE(go_on_from("quorum-store", store, 0).empty());
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a search that is interrupted while it tries more values goes on with them") {
  const Scenario s = read(unlucky_link(20, 0, 0));
  ExploreOptions options;
  const Exploration whole = explore(s, options);
  options.file = own_search_file();
  options.tries_more = true;
  options.most_depth = 4;
  REQUIRE(explore(s, options).end == SearchEnd::Depth);
  options.tries_more = false;
  options.most_depth = ExploreOptions{}.most_depth;
  const Exploration e = explore(s, options);
  CHECK(e.why_anew.empty());
  CHECK(e.is_ok());
  CHECK(e.transitions == whole.transitions);
}

}  // namespace faultline
