// missing_overload.hpp: keeps released visitors of AnyFault compiling when a fault type is added.
//
// A released program may visit a fault with one overload for each type that it knows. Each type added since then
// declares a conversion to HealFault, which such a visitor accepts. The conversion throws, so that a new fault is never
// mistaken for an old one. An exact or generic overload is a better match, and does not convert.
#pragma once
#include <stdexcept>
#include <string>

#include "sim/fault/kinds/heal.hpp"

namespace faultline {

[[noreturn]] inline void throw_missing_overload(const FaultAbout& about) {
  throw std::logic_error("a visitor of AnyFault has no overload for the fault type \"" + std::string(about.name) + '"');
}

}  // namespace faultline
