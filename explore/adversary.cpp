#include "explore/adversary.hpp"

#include <algorithm>
#include <unordered_set>

#include "sim/core/hash.hpp"

namespace faultline {
namespace {

// ---- situations that come again -----------------------------------------------------------------

/// Compares two texts in which some numbers of the second one are larger by the same amount. Returns this amount, or 0
/// if the texts are equal. Returns nothing if they differ in another way.
std::optional<std::uint64_t> growth_between(std::string_view a, std::string_view b) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const auto take_number = [&](std::string_view& text) {
    std::uint64_t n = 0;
    for (; !text.empty() && is_digit(text.front()); text.remove_prefix(1))
      n = 10 * n + static_cast<std::uint64_t>(text.front() - '0');
    return n;
  };
  std::uint64_t growth = 0;
  while (!a.empty() && !b.empty()) {
    if (!is_digit(a.front()) || !is_digit(b.front())) {
      if (a.front() != b.front()) return {};
      a.remove_prefix(1);
      b.remove_prefix(1);
      continue;
    }
    const std::uint64_t before = take_number(a), after = take_number(b);
    if (before == after) continue;
    if (after < before || (growth > 0 && after - before != growth)) return {};
    growth = after - before;
  }
  return a.empty() && b.empty() ? std::optional(growth) : std::nullopt;
}

/// Compares two lists of texts. Each text of the first one needs another partner in the second one.
std::optional<std::uint64_t> growth_between(const std::vector<std::string>& a, std::vector<std::string> b) {
  if (a.size() != b.size()) return {};
  std::uint64_t growth = 0;
  for (const std::string& text : a) {
    const auto partner = std::ranges::find_if(b, [&](const std::string& other) {
      const auto own = growth_between(text, other);
      return own && (*own == 0 || growth == 0 || *own == growth);
    });
    if (partner == b.end()) return {};
    growth = std::max(growth, *growth_between(text, *partner));
    b.erase(partner);
  }
  return growth;
}

// ---- one stage ----------------------------------------------------------------------------------

/// How many things the property demands that have not happened, if nothing more happens.
std::uint64_t count_missing(SystemStates& states, std::string_view state, const std::string& property) {
  const Finding* missing = states.broken_for_ever(state);
  return missing && missing->check == property ? missing->missing : 0;
}

/// What is left to do in a stage: one bit for each duty that it had when it began.
using Duties = std::uint64_t;

struct Place {
  std::string state;
  Duties left = 0;
  std::uint32_t parent = 0;
};

/// Visits the states of one stage. Only its duties happen, each once, in any order.
class Stage final : public StateVisitor {
 public:
  Stage(SystemStates& states, const AdversaryOptions& options, const std::string& begin)
      : states_(states),
        options_(options),
        missing_(count_missing(states, begin, options.property)),
        places_{{begin, 0, 0}} {
    EachState collector([&](std::string_view) {
      const auto duty = states.duty_of_last_event();
      if (duty != SystemStates::no_duty && !std::ranges::count(duties_, duty)) duties_.push_back(duty);
    });
    states.next(begin, collector);
    if (duties_.size() > 64) duties_.resize(64);
    places_.front().left = duties_.size() == 64 ? ~Duties{0} : (Duties{1} << duties_.size()) - 1;
    seen_.insert(key_of(begin, places_.front().left));
  }

  /// The states of the next way through the stage, without the first one. Empty if there is no other way.
  std::vector<std::string> next_way() {
    while (next_ < places_.size() && places_.size() < options_.most_states) {
      now_ = next_++;
      const Place place = places_[now_];
      if (place.left != 0) {
        states_.next(place.state, *this);
      } else if (now_ != 0 && ended_.insert(place.state).second) {
        std::vector<std::string> way;
        for (std::uint32_t at = now_; at != 0; at = places_[at].parent) way.push_back(places_[at].state);
        std::ranges::reverse(way);
        return way;
      }
    }
    return {};
  }

  void visit(std::string_view state) override {
    const auto duty =
        static_cast<std::size_t>(std::ranges::find(duties_, states_.duty_of_last_event()) - duties_.begin());
    const Duties before = places_[now_].left;
    if (duty == duties_.size() || (before >> duty & 1) == 0) return;
    const Duties left = before & ~(Duties{1} << duty);
    if (!seen_.insert(key_of(state, left)).second || !is_open(state)) return;
    places_.push_back({std::string(state), left, now_});
  }
  void wrong() override {}

 private:
  static std::uint64_t key_of(std::string_view state, Duties left) { return hash_of(state) ^ mix(left + 1); }
  bool is_open(std::string_view state) { return count_missing(states_, state, options_.property) == missing_; }

  SystemStates& states_;
  const AdversaryOptions& options_;
  const std::uint64_t missing_;             // so many things must stay missing
  std::vector<SystemStates::Duty> duties_;  // that the stage has
  std::vector<Place> places_;
  std::unordered_set<std::uint64_t> seen_;
  std::unordered_set<std::string> ended_;
  std::uint32_t next_ = 0, now_ = 0;  // the next place, and the one whose next states are visited
};

/// Looks for an earlier stage that ended in the same situation as the last one.
std::optional<AdversaryRun::Return> find_return(const std::vector<std::vector<std::string>>& ends) {
  for (std::size_t earlier = 1; earlier + 1 < ends.size(); ++earlier)
    if (const auto growth = growth_between(ends[earlier], ends.back()))
      return AdversaryRun::Return{ends.size() - 1, earlier, *growth};
  return {};
}

}  // namespace

std::optional<AdversaryRun> prevent(SystemStates& states, const AdversaryOptions& options) {
  struct Part {
    std::vector<std::string> way;  // from the end of the part before
    std::unique_ptr<Stage> next;   // the stage that begins at its end
  };
  std::vector<Part> parts;
  std::vector<std::vector<std::string>> ends;  // the situation at the end of each part
  std::optional<AdversaryRun::Return> returned;
  const auto add = [&](std::vector<std::string> way) {
    auto stage = std::make_unique<Stage>(states, options, way.back());
    ends.push_back(states.texts(way.back()));
    parts.push_back({std::move(way), std::move(stage)});
  };
  add(states.all_requests());
  if (count_missing(states, parts.front().way.back(), options.property) == 0) return {};
  while (parts.size() <= options.stages) {
    if (parts.empty()) return {};
    if (options.go_on && !options.go_on(parts.size())) break;
    std::vector<std::string> way = parts.back().next->next_way();
    if (!way.empty()) {
      add(std::move(way));
      if (!returned) returned = find_return(ends);
      continue;
    }
    parts.pop_back();
    ends.pop_back();
    if (returned && returned->stage >= parts.size()) returned.reset();
  }
  AdversaryRun run{.states = {}, .stages = {}, .returned = returned};
  for (const Part& part : parts) {
    run.states.insert(run.states.end(), part.way.begin(), part.way.end());
    run.stages.push_back(run.states.size() - 1);
  }
  return run;
}

}  // namespace faultline
