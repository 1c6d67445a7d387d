// expected.hpp: compares the findings on a run with what its scenario file expects.
#pragma once
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "check/check.hpp"
#include "sim/process/deployment.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Returns "ok", "violated" or "inconclusive", as in scenario files.
std::string_view name_of(Verdict);

/// Returns a sentence for each difference between the findings and the expectation.
///
/// If the file names no properties, only the verdict of the whole run counts. Without any expectation, this is "ok". If
/// a run is ok, but some of its properties were not exercised, it also fits "inconclusive".
///
/// If the file names properties, each of them must have the verdict that the file gives it. A name has two forms:
///   AGREE              the property of the outermost module. If it has no such property: the worst finding of all
///   other
///                      modules that have one
///   Module.CHECK       the property of that module, such as "EagerReliableBroadcast.beb.VALALL"
/// PROGRESS is inconclusive if a finding of the outermost module says "no progress", and else ok.
/// ALWAYS is inconclusive if no such mark was evaluated. UNREACHABLE is ok if no such mark was reached.
/// If `expect.verdict` is "violated", the other properties may be ok or inconclusive. Otherwise, the other properties
/// of the outermost module must have this verdict. If the verdict is "ok", some of them may be not exercised.
///
/// A violation passes only if the file names it: by its signature, or by its property if the file has no signature of
/// that property. The only exception is a bare "violated", which stands for exactly one violated property.
std::vector<std::string> surprises(const Expect&, std::span<const Finding>);

/// Whether the file expects a violation, as those of `fuzz`, `shrink` and `explore` do.
bool expects_violation(const Expect&);

/// The expectation that this property is violated. `module` is its place in the stack; empty: the outermost one. If a
/// scenario file cannot name the property, it is the expectation that any property is.
Expect expect_violation(const Deployment&, const std::string& module, const std::string& check);

/// The names of properties that a scenario file with this deployment may use.
std::set<std::string> property_names(const Deployment&);

/// Whether the file expects a violation, or is an unconfirmed counterexample of `explore`.
bool is_saved_failure(const Scenario&);

}  // namespace faultline
