// spin_lock.cpp: a plain model of three threads and a spin lock. docs/guide/models.md explains it.
#include <algorithm>
#include <cstdio>
#include <faultline/model.hpp>

struct SpinLock {
  enum class Place : std::uint8_t { Idle, Waits, Inside };
  struct State {
    std::array<Place, 3> threads{};
    bool is_locked = false;
  };
  using Property = faultline::ModelProperty<State>;

  void begin(const faultline::Found<State>& found) const { found({}); }

  void next(const State& s, const faultline::FoundBy<State>& found) const {
    for (std::size_t t = 0; t < s.threads.size(); ++t) {
      const auto go = [&](Place to, bool is_locked) {
        State after{s.threads, is_locked};
        after.threads[t] = to;
        return after;
      };
      if (s.threads[t] == Place::Idle)
        found({.name = "asks", .actor = t, .is_fair = false}, go(Place::Waits, s.is_locked));
      if (s.threads[t] == Place::Waits && !s.is_locked) found({"enters", t}, go(Place::Inside, true));
      if (s.threads[t] == Place::Inside) found({"leaves", t}, go(Place::Idle, false));
    }
  }

  std::vector<Property> properties() const {
    const auto inside = [](const State& s) { return std::ranges::count(s.threads, Place::Inside); };
    const auto waits = [](const State& s) { return s.threads[0] == Place::Waits; };
    return {
        Property::always("at most one is inside", [=](const State& s) { return inside(s) <= 1; }),
        Property::leads_to("somebody gets in", waits, [=](const State& s) { return inside(s) == 1; }),
        Property::leads_to("thread 0 gets in", waits, [](const State& s) { return s.threads[0] == Place::Inside; })};
  }

  State representative(State s) const {
    std::ranges::sort(s.threads);
    return s;
  }
};

int main() {
  const auto result = faultline::check_model(SpinLock{});
  std::fputs(result.text().c_str(), stdout);
  return result.exit_code();
}
