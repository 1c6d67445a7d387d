// The usual parameters of logs, replicated services and stores (PortTraits::usual_parameters). They hold for an
// algorithm of these ports that declares no traits of its parameters. Some values make snapshots and leases frequent,
// which otherwise take many commands or a long time.
#pragma once
#include "sim/process/traits.hpp"

namespace faultline {

inline constexpr ParameterTraits usual_parameters_of_replication[] = {
    {.name = "batch", .tries = {"1", "2", "64"}},
    {.name = "pre_vote", .tries = {"true", "false"}},
    {.name = "check_quorum", .tries = {"true", "true", "false"}},
    {.name = "lease", .tries = {"0s", "140ms"}, .relies_on_clocks = true},
    {.name = "patience", .tries = {"0", "0", "0", "2"}, .is_never_for_liars = true},
    {.name = "snapshot_every", .tries = {"0", "1", "3", "10", "10"}},
    {.name = "snapshot_stagger", .tries = {"0", "0", "1", "2"}},
    {.name = "sloppy", .tries = {"true", "false"}},
    {.name = "timeout", .tries = {"20ms", ""}, .is_only_for_liars = true},
    {.name = "members", .role = ParameterRole::Group},
    {.name = "acceptors", .role = ParameterRole::Group},
    {.name = "proposers", .role = ParameterRole::Group},
    {.name = "answers", .role = ParameterRole::EqualAnswers}};

}  // namespace faultline
