// A search is not ok if the random numbers and the times that it has left out may matter.
#include "tests/explore/fragile.hpp"

namespace faultline {

/// Wrong: it shows its value before anybody has released it.
struct TossesAtStart {
  using Port = CommonCoin;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "N"};
  void on(Context& coin, const Start&) { coin.trigger(Port::Output{coin.random(std::uint64_t{1} << 32)}); }
  void on(Context&, const Port::Release&) {}
};

TEST_CASE_METHOD(WithFragileAlgorithms, "a start that draws a number and violates a property needs no schedule") {
  know<TossesAtStart>();
  const Exploration e = search_of(read(two_of("TossesAtStart", "", "'workload': [{'at': '1ms'}]")));
  CHECK(e.violation.value().check == "COIN-HIDE");
  CHECK(e.is_confirmed);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "all values of a random number with up to a thousand are tried") {
  const Exploration unlucky = search_of(read(unlucky_link(1'000, 737)));
  CHECK(unlucky.violation.value().check == "NODUP");
  CHECK(unlucky.is_confirmed);
  const Exploration right = search_of(read(unlucky_link(1'000, 737, 0)));
  CHECK(right.is_ok());
  CHECK_FALSE(right.has_skipped_numbers);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a larger random number is a gap, and runs may find its violation") {
  const int values = GENERATE(1'001, 1 << 30);
  const Exploration rare = search_of(read(unlucky_link(values, 737)));
  CHECK_FALSE(rare.violation);
  CHECK_FALSE(rare.is_ok());
  CHECK_THAT(rare.gaps.at(0).text, Catch::Contains(std::to_string(values) + " values"));

  ExploreOptions options;
  options.runs = runs_after_search;
  const Exploration often = explore(read(unlucky_link(values, 1, values / 2)), options);
  CHECK(often.is_found_by_run);
  CHECK(often.violation.value().check == "NODUP");
  CHECK(find_failing_run(often.scenario.value(), 1).value().is_violation());
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a sampled time-out is a gap if two timers lie between its values") {
  const auto with_door = [](const std::string& moves) {
    return sampling_search_of(read(two_of("DoorLink", "'DoorLink.moves': " + moves, one_send)));
  };
  CHECK(with_door("[]").is_ok());
  CHECK(with_door("[2, 5, 40]").is_ok());
  CHECK(with_door("[20, 40]").violation.value().check == "NODUP");
  const Exploration between = with_door("[15, 25]");
  CHECK_FALSE(between.violation);
  CHECK_THAT(between.gaps.at(0).text, Catch::Contains("between two other timers"));
}

TEST_CASE_METHOD(WithFragileAlgorithms, "the secret of a coin is covered if the coin has shown its whole domain") {
  const auto with_domain = [](const std::string& domain) {
    return search_of(
        read(two_of("ThresholdCoin", "", "'workload': [{'at': 0, 'fields': {'domain': " + domain + "}}]")));
  };
  CHECK(with_domain("2").is_ok());
  CHECK(with_domain("3").gaps.size() == 1);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a violation that needs time between two events is a gap") {
  const Exploration late = sampling_search_of(read(late_link("1s")));
  CHECK_FALSE(late.is_ok());
  CHECK_THAT(late.gaps.at(0).text, Catch::Contains("NODUP can be violated"));
  const Exploration never_late = sampling_search_of(read(late_link("1000s")));
  CHECK(never_late.is_ok());
  CHECK(never_late.has_read_clock);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "two equal huge numbers are not blamed, and only ids are covered") {
  const Exploration numbers = search_of(read(two_of("NonceLink", "", sends)));
  CHECK_FALSE(numbers.violation);
  CHECK(numbers.has_new_numbers);
  CHECK_THAT(numbers.gaps.at(0).text, Catch::Contains("random_id"));
  CHECK(search_of(read(two_of("NonceLink", "'NonceLink.has_ids': true", sends))).is_ok());
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a restarted transport is not blamed for drawing its old connection number") {
  const std::string transport = GENERATE("Tcp", "Quic");
  ExploreOptions options;
  options.faults = {.crashes = 1, .restarts = 1, .duplicates = 1};
  options.most_timers = 1;
  options.samples_times = true;
  const Exploration e = explore(read(two_of(transport, "", one_send)), options);
  testing::check_sound(e);
  CHECK(e.verdict_on("NODUP") == "ok");
}

}  // namespace faultline
