#include "tools/report/machine_story.hpp"

#include <algorithm>
#include <deque>

#include "faults/real_trial.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/safe_text.hpp"
#include "tools/report/story.hpp"
#include "tools/trace/machine_words.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

class MachineStoryteller final : public Sink {
 public:
  MachineStoryteller(const Scenario& scenario, const Failure& failure)
      : scenario_(scenario),
        names_(scenario),
        last_record_(failure.record > 0 ? failure.record : ~std::uint64_t{0}),
        logs_(names_.all().size()) {
    plan_ = try_scenario(scenario, {.plan = true, .liveness = false, .sink = this, .has_real_programs = true}).plan;
  }

  void add(const Record& r) override {
    constexpr std::size_t lines_of_log = 5, longest_line = 160;
    // The failure may have the record of the input of its step, and the last words of a program come after that.
    const std::uint64_t position = records_++;
    if (position <= last_record_) end_ = r.at;
    else if (r.at > end_ || r.kind != Kind::Note) return;
    Told told{position, r, {}};
    told.record.body = told.record.path = {};
    if (r.kind == Kind::Fault || r.kind == Kind::Heal || r.kind == Kind::Restart) events_.push_back(told);
    if (r.kind != Kind::Note || r.body.empty() || index(r.process) >= logs_.size()) return;
    told.text = std::string(cut_at_character(r.body, longest_line)) + (r.body.size() > longest_line ? "..." : "");
    std::deque<Told>& log = logs_[index(r.process)];
    log.push_back(std::move(told));
    if (log.size() > lines_of_log) log.pop_front();
  }

  /// Of many lines only the last ones stay, but a log never pushes out a fault.
  std::vector<std::string> lines() const {
    constexpr std::ptrdiff_t most_of_each_kind = 20;
    std::vector<Told> all;
    for (const auto& log : logs_) all.insert(all.end(), log.begin(), log.end());
    std::ranges::sort(all, {}, &Told::position);
    all.erase(all.begin(), all.end() - std::min(most_of_each_kind, std::ssize(all)));
    all.insert(all.end(), events_.end() - std::min(most_of_each_kind, std::ssize(events_)), events_.end());
    std::ranges::sort(all, {}, &Told::position);
    std::vector<std::string> lines;
    for (const Told& told : all)
      if (const std::string what = sentence_of(told); !what.empty())
        lines.push_back(time_text(told.record.at) + ": " + what);
    return lines;
  }

 private:
  struct Told {
    std::uint64_t position;
    Record record;
    std::string text;
  };

  std::string sentence_of(const Told& told) const {
    const Record& r = told.record;
    if (r.kind == Kind::Note) return names_.of(r.process) + ": " + printable(told.text);
    if (r.kind == Kind::Restart) return names_.of(r.process) + " is up again";
    const Fault& fault = plan_.at(r.number);
    if (r.kind == Kind::Heal)
      return std::holds_alternative<CrashFault>(fault.what) ? "" : "this ends: " + names_.put_into(sentence(fault));
    const auto& when = scenario_.faults[r.number].when;
    if (!when) return names_.put_into(sentence(fault));
    FaultTrigger event{.event = when->event, .what = when->what, .process = event_target(EventRole::Process)};
    event.peer = when->peer;
    event.delay = when->delay;
    event.text = when->text;
    const Target written = first_target_of(scenario_.faults[r.number]);
    if (event_role_of(written) != EventRole::Process) event.process = when->process;
    return names_.put_into(sentence(fault) + " " + in_words(event));
  }
  static Target first_target_of(const Fault& fault) {
    std::vector<Target> all;
    for_each_target(fault, [&](const Target& target, std::string_view) { all.push_back(target); });
    return all.empty() ? Target{} : all.front();
  }

  const Scenario& scenario_;
  const MachineNames names_;
  const std::uint64_t last_record_;
  std::uint64_t records_ = 0;
  Time end_{};
  std::vector<Told> events_;
  std::vector<std::deque<Told>> logs_;  // by process
  std::vector<Fault> plan_;             // as resolved
};

std::vector<std::string> with_violation(std::vector<std::string> lines, const Failure& failure) {
  lines.push_back("so " + name_of(failure) + " is violated: " + readable(failure.text));
  for (std::size_t i = 0; i < lines.size(); ++i) lines[i] = std::to_string(i + 1) + ". " + lines[i];
  return lines;
}

}  // namespace

std::vector<std::string> story_of_real_programs(const Scenario& scenario, const Failure& failure,
                                                const std::function<bool()>& goes_on) {
  const auto tell = [&] {
    if (scenario.machines.empty()) return codec::encode(story(scenario, failure));
    return codec::encode(with_violation(MachineStoryteller(scenario, failure).lines(), failure));
  };
  const auto answer = answer_of_worker(tell, goes_on);
  if (!answer || answer->how != Answer::How::Done) return with_violation({}, failure);
  return codec::decode<std::vector<std::string>>(answer->text).value();
}

}  // namespace faultline::tools
