// guess.hpp: checks a guessed order of operations, in linear time.
//
// Who knows more than the clients do, a simulator for example, may know in which order a service executed their
// commands. That is no proof, as the service may be wrong. But if the object answers everybody as they were answered
// when it does the operations in that order, and none takes effect outside its call, the history is linearizable.
#pragma once
#include <optional>
#include <vector>

#include "check/history/linearizability/linearizable.hpp"

namespace faultline::history {

/// An order of `operations`, which are all on one object, in which those of `guess` follow each other as they stand
/// there. Reads that are not in the guess get a place where their answer is right. Operations without answer that are
/// not in the guess are taken to have never happened. Nothing if there is no such order; there may be another one.
std::optional<std::vector<Placed>> follow(const std::vector<std::size_t>& guess, const History&, const Model&,
                                          const std::vector<std::size_t>& operations);

}  // namespace faultline::history
