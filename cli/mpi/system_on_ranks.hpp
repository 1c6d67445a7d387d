// system_on_ranks.hpp: what the commands on ranks ask the system under test.
//
// They cannot include its header, because that declares the simulator's RunArguments, and run.hpp has another one.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace faultline::cli {

std::optional<std::string> why_not_on_ranks(const Scenario&);
/// SystemUnderTest::guard_workers().
std::shared_ptr<void> guard_workers_of(const Scenario&);

}  // namespace faultline::cli
