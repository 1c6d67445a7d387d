// The judges of workloads against their definitions, which take quadratic time.
#include "check/history/workloads/workloads.hpp"

#include <catch2/catch.hpp>

#include "sim/core/random.hpp"

namespace faultline::history::testing {
namespace workloads_test {

/// Three clients add and read. A tenth of the operations fails, and a tenth has no answer.
History drawn(std::uint64_t seed, const auto& argument, const auto& answer) {
  Draws draws(Key(seed, stream("workload")));
  History h;
  std::optional<std::size_t> open[3];
  for (int event = 0; event < 24; ++event) {
    const auto client = draws.below(3);
    const auto operation = std::exchange(open[client], std::nullopt);
    if (!operation) {
      open[client] = draws.below(2) == 0 ? h.invoke(client, "add", argument(h, draws)) : h.invoke(client, "read");
      h.operations.back().is_final = h.operations.back().function == "read" && draws.below(8) == 0;
      continue;
    }
    const auto fate = draws.below(10);
    if (fate == 0) h.fails(*operation);
    if (fate > 1) h.returns(*operation, h.operations[*operation].function == "read" ? answer(h, draws) : Value());
  }
  return h;
}

bool is_read(const Operation& o) { return o.function == "read" && o.outcome == Outcome::Returned; }
bool is_add(const Operation& o) { return o.function == "add" && o.outcome != Outcome::Failed; }
bool has(const Operation& read, const Value& element) {
  return std::ranges::count(*read.result.as<Value::List>(), element) > 0;
}

Verdict set_by_definition(const History& h) {
  const auto any = [&](const auto& test) { return std::ranges::any_of(h.operations, test); };
  Verdict verdict = Verdict::Inconclusive;
  for (const Operation& read : h.operations) {
    if (!is_read(read)) continue;
    const bool is_last = !any([&](auto& o) { return is_read(o) && o.invoked.order > read.invoked.order; });
    for (std::size_t number = 0; number < h.operations.size(); ++number) {
      const Value element(number);
      const auto adds = [&](auto& o) { return is_add(o) && o.argument == element; };
      const bool is_sent = any([&](auto& o) { return adds(o) && !read.precedes(o); });
      const bool is_known =
          any([&](auto& o) { return o.precedes(read) && (adds(o) || (is_read(o) && has(o, element))); });
      if (has(read, element) ? !is_sent : is_known && (is_last || read.is_final)) return Verdict::Violated;
      if (is_known) verdict = Verdict::Ok;
    }
  }
  const bool lacks_finals =
      any([](auto& o) { return o.is_final; }) && !any([](auto& o) { return o.is_final && is_read(o); });
  return lacks_finals ? Verdict::Inconclusive : verdict;
}

bool has_counted(const History& h) {
  return std::ranges::any_of(h.operations,
                             [](auto& o) { return o.outcome == Outcome::Returned && o.result != Value(0); });
}

Verdict finals_by_definition(const History& h) {
  const auto is_final = [](const Operation& o) { return is_read(o) && o.is_final; };
  const auto first = std::ranges::find_if(h.operations, is_final);
  if (first == h.operations.end()) return Verdict::Inconclusive;
  std::set<Value> sums{Value(0)};
  for (const Operation& add : h.operations) {
    if (!is_add(add)) continue;
    std::set<Value> next = add.precedes(*first) ? std::set<Value>() : sums;
    for (const Value& sum : sums) next.insert(*sum.as<std::int64_t>() + *add.argument.as<std::int64_t>());
    sums = std::move(next);
  }
  for (const Operation& read : h.operations)
    if (is_final(read) && !sums.contains(read.result)) return Verdict::Violated;
  return has_counted(h) ? Verdict::Ok : Verdict::Inconclusive;
}

Verdict counter_by_definition(const History& h) {
  Verdict verdict = Verdict::Inconclusive;
  for (const Operation& read : h.operations) {
    if (!is_read(read)) continue;
    std::int64_t least = 0, most = 0;
    for (const Operation& add : h.operations) {
      if (!is_add(add) || read.precedes(add)) continue;
      const std::int64_t amount = *add.argument.as<std::int64_t>();
      if (add.precedes(read) || amount < 0) least += amount;
      if (add.precedes(read) || amount > 0) most += amount;
    }
    if (read.result < Value(least) || read.result > Value(most)) return Verdict::Violated;
    if (has_counted(h)) verdict = Verdict::Ok;
  }
  return verdict;
}

void compare(const char* name, Verdict (*definition)(const History&), const auto& argument, const auto& answer) {
  const history::Model model = *file_model(name);
  std::map<Verdict, int> seen;
  for (std::uint64_t seed = 0; seed < 6000; ++seed) {
    INFO(seed);
    const History h = drawn(seed, argument, answer);
    const Verdict verdict = judge_workload(h, model)->verdict;
    REQUIRE(verdict == definition(h));
    ++seen[verdict];
  }
  CHECK(seen[Verdict::Ok] > 300);
  CHECK(seen[Verdict::Violated] > 300);
  CHECK(seen[Verdict::Inconclusive] > 3);
}

}  // namespace workloads_test

TEST_CASE("a set that converges is judged as its definition says", "[slow]") {
  const auto element = [](const History& h, Draws&) { return Value(h.operations.size()); };
  const auto answer = [](const History& h, Draws& draws) {
    Value::List elements;
    for (const Operation& o : h.operations)
      if (o.function == "add" && (o.outcome == Outcome::Failed) == (draws.below(8) == 0))
        elements.push_back(o.argument);
    return Value(std::move(elements));
  };
  workloads_test::compare("set-full", workloads_test::set_by_definition, element, answer);
}

TEST_CASE("the bounds and the final reads of a counter are judged as their definitions say") {
  const auto amount = [](const History&, Draws& draws) { return Value(static_cast<std::int64_t>(draws.below(7)) - 2); };
  const auto answer = [](const History& h, Draws& draws) {
    std::int64_t sum = 0;
    for (const Operation& o : h.operations)
      if (workloads_test::is_add(o) && draws.below(6) > 0) sum += *o.argument.as<std::int64_t>();
    return Value(sum);
  };
  workloads_test::compare("counter-bounds", workloads_test::counter_by_definition, amount, answer);
  workloads_test::compare("pn-counter", workloads_test::finals_by_definition, amount, answer);
}

TEST_CASE("a set with many elements and many short reads takes no step for each pair of them") {
  constexpr int many = 100'000;  // the test would not end with their square
  History h;
  for (int i = 0; i < many; ++i) h.returns(h.invoke(0, "add", i));
  for (int i = 0; i < many; ++i) {
    h.returns(h.invoke(1, "read"), Value::List{Value(i)});
    h.operations.back().is_final = true;
  }
  const auto verdict = judge_workload(h, *file_model("set-full"));
  REQUIRE(verdict->breaches.size() == 2);
  CHECK(verdict->breaches[0].kind == "diverged");
  CHECK(verdict->breaches[1].kind == "lost");
  CHECK(verdict->breaches[1].count == many - 1);
}

}  // namespace faultline::history::testing
