#include "faults/generator.hpp"

#include "faults/patterns/patterns.hpp"

namespace faultline {

Generator::Generator(const Algorithm& algorithm, std::uint64_t seed, const GenerateOptions& options)
    : algorithm_(&algorithm),
      seed_(seed),
      options_(options) {}

Generator::Generator(Scenario base, std::uint64_t seed, const GenerateOptions& options)
    : base_(std::move(base)),
      seed_(seed),
      options_(options) {}

Scenario Generator::scenario() { return generate(patterns::add_everything); }

Scenario Generator::with_faults() { return generate(patterns::add_random_faults); }

Scenario Generator::changed(std::uint64_t change) {
  const Key key(seed_, algorithm_ ? stream("random scenario") : stream("random faults"));
  return generate([&](patterns::SwarmPlan& plan) { mutate(plan, key.of(change)); });
}

Scenario Generator::generate(const std::function<void(patterns::SwarmPlan&)>& step) const {
  Scenario s = base_;
  auto plan = algorithm_ ? patterns::plan_new_scenario(s, *algorithm_, seed_, options_)
                         : patterns::plan_given_scenario(s, seed_, options_);
  step(plan);
  return s;
}

}  // namespace faultline
