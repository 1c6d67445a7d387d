// missed_by_campaign.hpp: the rule of check/judge/missed_plan.hpp for a campaign, in which one run is enough for each
// thing.
#pragma once
#include "faults/search/campaign.hpp"

namespace faultline {

/// Sets FuzzReport::missed_servers, which leaves a campaign without a verdict, if it has found no failure although it
/// injected no fault, or although a scripted fault, a role or an action took effect in no run.
void note_what_campaign_missed(const FuzzTarget&, FuzzReport&);

}  // namespace faultline
