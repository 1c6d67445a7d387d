#include "run/sweep/ranks.hpp"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <set>
#include <stdexcept>
#include <thread>

#include "run/console/interrupt.hpp"
#include "run/nodes/programs.hpp"
#include "run/sweep/seeds_on_ranks.hpp"
#include "run/sweep/sweep_columns.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/words.hpp"

namespace faultline {
namespace {

/// A Combination, with the text in place of the scenario.
struct OrderedScenario {
  std::string file, text;
  std::optional<Duration> downtime_above;  ///< make_sweep() sets it, so the text may lack it
  std::uint64_t programs = 0;
  std::vector<std::string> values{};
  std::string id{}, program{};
};

struct WorkOrder {
  bool is_sweep = false;
  std::vector<OrderedScenario> scenarios{};
  std::vector<Variation> variations{};
  std::uint64_t first_seed = 1, last_seed = 1;
  std::vector<std::string> messages{};
};

OrderedScenario to_ordered(const Loaded& loaded, std::uint64_t programs) {
  return {loaded.file, loaded.text, loaded.scenario.expect.limits.downtime_above, programs};
}

/// The work of one rank. A worker loads a scenario when it needs it, because a sweep may have thousands.
class OrderedWork {
 public:
  explicit OrderedWork(WorkOrder order) : order_(std::move(order)), sweep_(sweep_of(order_)), columns_(sweep_) {
    std::set<std::uint64_t> checked;
    for (std::size_t i = 0; i < order_.scenarios.size(); ++i) {
      const std::uint64_t programs = order_.scenarios[i].programs;
      if (!checked.insert(programs).second) continue;
      const Scenario& scenario = loaded(i).scenario;
      if (hash_of_programs(scenario) != programs)
        throw std::runtime_error("it differs from rank 0 in the content of " + enumerate(program_files(scenario)));
    }
  }

  std::string answer(std::string_view task) {
    if (!order_.is_sweep) return answer_for_seeds(loaded(0), task);
    const std::uint64_t number = std::stoull(std::string(task));
    loaded(number / sweep_.seeds());
    return answer_for_run(sweep_, columns_, number);
  }

 private:
  /// Its combinations are not loaded yet.
  static Sweep sweep_of(const WorkOrder& order) {
    Sweep sweep{order.variations, {}, order.first_seed, order.last_seed, order.messages};
    for (const OrderedScenario& s : order.scenarios)
      sweep.combinations.push_back({s.values, {{}, {}, {}, Deployment(nullptr)}, s.id, {}, s.programs, s.program});
    return sweep;
  }

  const Loaded& loaded(std::size_t combination) {
    Loaded& kept = sweep_.combinations[combination].loaded;
    if (!kept.text.empty()) return kept;
    const OrderedScenario& ordered = order_.scenarios[combination];
    auto read = load_text(ordered.text, ordered.file);
    if (const auto* problems = std::get_if<std::vector<Problem>>(&read))
      throw std::runtime_error(ordered.file + ": " + problems->front().message);
    kept = std::get<Loaded>(std::move(read));
    kept.scenario.expect.limits.downtime_above = ordered.downtime_above;
    return kept;
  }

  const WorkOrder order_;
  Sweep sweep_;
  const SweepColumns columns_;
};

}  // namespace

std::string order_for_sweep(const Sweep& sweep) {
  WorkOrder order{true, {}, sweep.variations, sweep.first_seed, sweep.last_seed, sweep.messages};
  for (const Combination& combination : sweep.combinations) {
    OrderedScenario& ordered = order.scenarios.emplace_back(to_ordered(combination.loaded, combination.programs));
    ordered.values = combination.values;
    ordered.id = combination.id;
    ordered.program = combination.program;
  }
  return codec::encode(order);
}

std::string order_for_seeds(const Loaded& loaded) {
  return codec::encode(WorkOrder{.scenarios = {to_ordered(loaded, hash_of_programs(loaded.scenario))}});
}

Workers::Work work_of_order(const std::string& order) {
  const auto work = std::make_shared<OrderedWork>(codec::decode<WorkOrder>(order).value());
  return [work](std::string_view task) { return work->answer(task); };
}

void do_beside_rank(const Ranks& ranks, const std::function<void()>& work) {
  const pid_t helper = fork();
  if (helper < 0) {
    work();
    return;
  }
  if (helper == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    try {
      work();
    } catch (...) {  // the fork must not go on as a rank
      _exit(1);
    }
    _exit(0);
  }
  while (waitpid(helper, nullptr, WNOHANG) == 0) {
    if (Interrupt::asked()) kill(helper, SIGKILL);
    ranks.keep_alive();
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
}

}  // namespace faultline
