#include "faults/aimer.hpp"

#include "faults/plan/aimed_plan.hpp"

namespace faultline {

Aimer::Aimer(Scenario& s, const FuzzTarget& target, const GenerateOptions& options)
    : plan_(std::make_shared<patterns::AimedPlan>(s, target, options)) {}

}  // namespace faultline
