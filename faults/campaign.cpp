#include "faults/campaign.hpp"

#include <algorithm>
#include <stdexcept>

#include "check/program_lacks_memory.hpp"
#include "faults/aim_search.hpp"
#include "faults/aimer.hpp"
#include "faults/coverage.hpp"
#include "faults/process_end.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/scenario/deploy.hpp"

namespace faultline {
namespace {
using RealClock = std::chrono::steady_clock;

/// The task of a worker: one run.
struct RunTask {
  Recipe recipe;
  bool with_coverage;
};
/// The answer of a worker.
struct RunOutcome {
  std::vector<Failure> failures;  ///< at most the first one
  std::uint64_t judged = 0, digest = 0, events = 0, messages = 0;
  std::vector<std::uint32_t> features;  ///< of the coverage
  TriedByRun tried{};
  RunSurvey survey{};
};

std::uint64_t last_seed_of(const Recipe& recipe) {
  return recipe.aimed->aims.empty() ? recipe.seed : recipe.aimed->aims.back().seed;
}

/// Is it more than a random scenario of the generator?
bool is_changed(const Recipe& recipe) { return recipe.aimed && (recipe.aimed->is_calm || !recipe.aimed->aims.empty()); }

std::string work(const FuzzTarget& target, const std::vector<std::string>& properties, std::string_view bytes) {
  const auto task = codec::decode<RunTask>(bytes);
  if (!task) throw std::logic_error("a worker received bytes that are no task");
  Coverage coverage;
  TrialOptions options;
  options.properties = properties;
  options.tried = true;
  if (target.scenario) options.own_plan = target.scenario->faults;
  if (task->with_coverage) {
    options.sink = &coverage;
    options.after_event = [&](const Simulator& run) { coverage.see_state(run); };
  }
  const Scenario scenario = target.make(task->recipe);
  options.liveness = target.scenario || !is_brief(scenario);
  std::optional<Surveyor> surveyor;
  if (task->recipe.aimed) {
    const auto stack = deploy(scenario).main();
    if (is_changed(task->recipe) && !target.scenario && !target.outside && never_settles(scenario, stack->root()))
      options.liveness = false;
    options.sink = &surveyor.emplace(*stack, scenario.processes.count, last_seed_of(task->recipe));
    options.after_event = [&](const Simulator& run) { surveyor->see_state(run); };
  }
  if (target.scenario && scenario.until > target.scenario->until)  // a longer run may have more events
    options.most_events *= static_cast<std::uint64_t>(
        1 + scenario.until.time_since_epoch() / std::max(target.scenario->until.time_since_epoch(), Duration(1000)));
  Trial trial = try_scenario(scenario, options);
  if (target.outside)  // a broken assumption may break the services below, which is no failure
    std::erase_if(trial.failures, [](const Failure& f) { return !f.module.empty(); });
  // The judge takes a service for dead if a client gives up a request long after the last fault. But a random client
  // may be too impatient for its random network. The generator draws no such request, and an aim cannot foresee one.
  if (is_changed(task->recipe) && !target.scenario)
    std::erase_if(trial.failures, [&](const Failure& f) {
      return f.liveness && surveyor->is_late_and_over(f.record, scenario.until.time_since_epoch() / 5);
    });
  RunOutcome outcome{trial.failures, trial.judged, trial.digest, trial.counts.events, trial.counts.sent, {}};
  outcome.tried = std::move(trial.tried);
  if (outcome.failures.size() > 1) outcome.failures.resize(1);
  outcome.features.assign(coverage.features().begin(), coverage.features().end());
  if (surveyor) outcome.survey = surveyor->take();
  if (!outcome.failures.empty()) outcome.survey.sightings.clear();  // its children would mostly fail in the same way
  return codec::encode(outcome);
}

std::string check_for(Answer::How how) {
  switch (how) {
    case Answer::How::Hung:
      return "HANG";
    case Answer::How::OutOfMemory:
      return "MEMORY";
    case Answer::How::Died:
      return "CRASH";
    case Answer::How::Done:
      break;
  }
  throw std::logic_error("an answer that was given is no failure");
}

bool is_refused_by_system(const Answer& answer) {
  return answer.how == Answer::How::OutOfMemory && !answer.has_passed_limit;
}

/// The failure of a run that has ended its worker.
Failure failure_of(const Answer& answer) {
  return {.module = {}, .check = check_for(answer.how), .code = answer.code, .text = answer.text};
}

/// Chooses the recipe of each run. Batch n uses the coverage of batches 0 to n-2, so workers never wait for batch n-1.
class Planner {
 public:
  explicit Planner(const FuzzOptions& options) : options_(options) {
    if (options.strategy == Strategy::Aimed) aimed_.emplace(options);
  }

  bool needs_coverage(std::uint64_t run) const { return strategy_of(run) == Strategy::Guided; }
  Recipe recipe(std::uint64_t run) const {
    if (aimed_) return aimed_->recipe(run);
    const std::uint64_t seed = seed_of_run(options_, run);
    Recipe fresh{seed, strategy_of(run) == Strategy::Priorities, {}};
    if (strategy_of(run) != Strategy::Guided) return fresh;
    const auto known = known_to(run);
    Draws draws(Key(seed, stream("guided")));
    if (known == 0 || draws.below(4) == 0) return fresh;
    Recipe parent = corpus_[std::max(draws.below(known), draws.below(known))];  // newer ones are more likely
    for (auto n = 1 + draws.below(3); n > 0; --n) parent.changes.push_back(draws.next());
    return parent;
  }
  /// Has the coverage that this run uses been collected?
  bool may_plan(std::uint64_t run) const {
    if (aimed_) return aimed_->has_chosen(run);
    const bool learns = options_.strategy == Strategy::Guided || options_.strategy == Strategy::Mixed;
    return learns ? run / batch < 2 + seen_ / batch : run < seen_ + most_waiting;
  }

  /// Adds the features of a run. Must be called in the order of runs.
  void add_coverage(std::uint64_t run, const RunOutcome& outcome) {
    if (aimed_) return aimed_->learn(outcome.survey);
    bool is_new = false;
    for (auto f : outcome.features) is_new = features_.insert(f).second || is_new;
    const Recipe made = is_new ? recipe(run) : Recipe{};
    if (is_new && made.changes.size() < longest_lineage) corpus_.push_back(made);
    if (++seen_ % batch == 0) sizes_.push_back(corpus_.size());
  }
  std::uint64_t features() const { return aimed_ ? aimed_->count_features() : features_.size(); }

 private:
  static constexpr std::uint64_t batch = 64, longest_lineage = 64;
  static constexpr std::uint64_t most_waiting = 1 << 16;  // answers that wait for an earlier run

  Strategy strategy_of(std::uint64_t run) const {
    return options_.strategy != Strategy::Mixed ? options_.strategy : all_strategies[run % 3];
  }
  std::uint64_t known_to(std::uint64_t run) const { return run < 2 * batch ? 0 : sizes_[run / batch - 2]; }

  const FuzzOptions& options_;
  std::optional<AimedSearch> aimed_;  // with it, the other members are not used
  std::vector<Recipe> corpus_;        // recipes with new features, in the order of runs
  std::vector<std::uint64_t> sizes_;  // of the corpus, after each batch
  std::set<std::uint32_t> features_;
  std::uint64_t seen_ = 0;
};

class Campaign {
 public:
  Campaign(const FuzzOptions& options, WorkerPool& workers) : options_(options), planner_(options), workers_(workers) {}

  FuzzReport run() {
    while (!is_over()) {
      if (is_late() && !last_run_) last_run_ = std::min(given_, report_.runs + 1);
      while (may_give()) {
        const RunTask task{planner_.recipe(given_), planner_.needs_coverage(given_)};
        workers_.give(given_++, codec::encode(task));
      }
      for (Answer& answer : workers_.wait(std::chrono::milliseconds(100))) answers_.emplace(answer.id, answer);
      for (auto next = answers_.find(report_.runs); next != answers_.end() && !found_enough();
           next = answers_.find(report_.runs)) {
        count(next->second);
        answers_.erase(next);
      }
      report_progress();
    }
    report_.seconds = elapsed();
    report_.interrupted = is_stopped();
    return report_;
  }

 private:
  /// When the time is over, the campaign waits only for the oldest run, because that one may hang.
  std::optional<std::uint64_t> last_run_;
  double elapsed() const { return std::chrono::duration<double>(RealClock::now() - began_).count(); }
  bool is_stopped() const { return options_.stop && *options_.stop; }
  bool is_late() const { return options_.time && RealClock::now() - began_ >= *options_.time; }
  bool found_enough() const { return !options_.keep_going && (!report_.bugs.empty() || report_.without_memory > 0); }
  bool is_over() const {
    return found_enough() || is_stopped() || (last_run_ && report_.runs >= *last_run_) || report_.runs == options_.runs;
  }
  bool may_give() const {
    return given_ < options_.runs && !is_late() && planner_.may_plan(given_) && workers_.wants_more();
  }

  /// Adds the outcome of the next run to the report.
  void count(const Answer& answer) {
    const auto run = report_.runs++;
    RunOutcome outcome;
    if (answer.how == Answer::How::Done) {
      outcome = codec::decode<RunOutcome>(answer.text).value();
      report_.tried.add(outcome.tried);
    } else if (is_refused_by_system(answer) || (answer.has_passed_limit && !options_.judges_memory)) {
      if (report_.without_memory++ == 0)
        report_.lack_of_memory = "in run " + std::to_string(run + 1) + ", " + answer.text +
                                 (answer.has_passed_limit ? how_to_judge_memory : "");
    } else {
      outcome.failures = {failure_of(answer)};
      outcome.judged = 1;
    }
    report_.events += outcome.events;
    report_.messages += outcome.messages;
    report_.judged += outcome.judged;
    report_.idle += outcome.judged == 0 && answer.how == Answer::How::Done;
    report_.digest = mix(report_.digest + draw_step) ^ outcome.digest;
    if (!outcome.failures.empty()) add(outcome.failures.front(), run);
    planner_.add_coverage(run, outcome);
    report_.features = planner_.features();
  }
  void add(const Failure& failure, std::uint64_t run) {
    auto& bugs = report_.bugs;
    auto same = std::ranges::find_if(bugs, [&](const Bug& bug) { return bug.failure.is_like(failure); });
    if (same != bugs.end()) return void(++same->times);
    bugs.push_back({failure, planner_.recipe(run), run + 1, 1, elapsed()});
  }
  void report_progress() {
    if (!options_.progress || RealClock::now() - last_progress_ < std::chrono::milliseconds(200)) return;
    last_progress_ = RealClock::now();
    report_.seconds = elapsed();
    options_.progress(report_);
  }

  const FuzzOptions& options_;
  const RealClock::time_point began_ = RealClock::now();
  RealClock::time_point last_progress_ = began_;
  Planner planner_;
  WorkerPool& workers_;
  std::uint64_t given_ = 0;                  // the number of runs that were given to workers
  std::map<std::uint64_t, Answer> answers_;  // by run; they wait for the answer of an earlier run
  FuzzReport report_;
};

}  // namespace

std::string_view name_of(Strategy strategy) {
  switch (strategy) {
    case Strategy::Swarm:
      return "swarm";
    case Strategy::Guided:
      return "guided";
    case Strategy::Priorities:
      return "pct";
    case Strategy::Mixed:
      return "mixed";
    case Strategy::Aimed:
      return "aimed";
  }
  throw std::logic_error("no such strategy");
}

std::uint64_t seed_of_run(const FuzzOptions& options, std::uint64_t run) {
  return run > 0 && options.second_seed ? *options.second_seed + (run - 1) : options.seed + run;
}

std::uint64_t independent_second_seed(std::uint64_t seed) {
  return seed == 1 ? 2 : Key(seed, stream("campaign")).value >> 12;  // small enough for each reader of JSON
}

Scenario FuzzTarget::make(const Recipe& recipe) const {
  GenerateOptions options;
  options.swarm = !recipe.priorities;
  options.priorities = recipe.priorities;
  options.custom = custom;
  if (outside) {
    const auto stack = Stack::make({scenario ? scenario->protocol.algorithm : std::string(algorithm->name),
                                    scenario ? scenario->protocol.uses : std::map<std::string, std::string>{},
                                    {}});
    const auto breakable = assumptions_of(stack->root());
    if (!breakable.empty()) options.without = breakable[recipe.seed % breakable.size()];
  }
  if (recipe.aimed) return aimed_scenario(*this, recipe, options);
  Scenario s = scenario ? with_random_faults(*scenario, recipe.seed, options)
                        : random_scenario(*algorithm, recipe.seed, options);
  for (auto change : recipe.changes) s = changed_a_little(s, change, options);
  return s;
}

Workers::Work work_of(const FuzzTarget& target, std::vector<std::string> properties) {
  return
      [&target, properties = std::move(properties)](std::string_view task) { return work(target, properties, task); };
}

FuzzReport fuzz(const FuzzTarget& target, const FuzzOptions& options) {
  Workers own(options.jobs, work_of(target, options.properties), options.limits);
  return fuzz(options, own);
}
FuzzReport fuzz(const FuzzOptions& options, WorkerPool& workers) { return Campaign(options, workers).run(); }

Trial try_in_worker(const Scenario& scenario, const TrialOptions& options, const WorkLimits& limits) {
  const SharedWithForks<std::uint64_t> events;
  TrialOptions counting = options;
  counting.after_event = [&](const Simulator& run) {
    *events = run.counts().events;
    if (options.after_event) options.after_event(run);
  };
  Workers one(1, [&](std::string_view) { return codec::encode(try_scenario(scenario, counting).failures); }, limits);
  one.give(0, {});
  std::vector<Answer> answers;
  while (answers.empty()) answers = one.wait(std::chrono::milliseconds(100));
  if (is_refused_by_system(answers.front())) throw LackOfMemory(answers.front().text);
  Trial trial;
  trial.counts.events = *events;
  if (answers.front().how != Answer::How::Done) trial.failures = {failure_of(answers.front())};
  else trial.failures = codec::decode<std::vector<Failure>>(answers.front().text).value();
  return trial;
}

}  // namespace faultline
