#include "sim/scenario/scenario.hpp"

#include "sim/core/compiled_once.inl"
#include "sim/fault/fault.hpp"

namespace faultline {

template struct CompiledOnce<Target::Variant>;
template struct CompiledOnce<decltype(Fault::what)::Variant>;

Scenario::Scenario() = default;
Scenario::Scenario(const Scenario&) = default;
Scenario::Scenario(Scenario&&) noexcept = default;
Scenario& Scenario::operator=(const Scenario&) = default;
Scenario& Scenario::operator=(Scenario&&) noexcept = default;
Scenario::~Scenario() = default;
bool Scenario::operator==(const Scenario&) const = default;

}  // namespace faultline
