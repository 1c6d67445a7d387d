// Gives each event of a run to the checkers of its module. This runs several times for each message.
#include "check/judge/judge.hpp"

#include "check/checker_error.hpp"
#include "check/forgetful.hpp"
#include "check/judge/progress.hpp"
#include "check/judged_position.hpp"

namespace faultline {

/// Returns the only entry of the cache that may be for this module.
inline Judge::Recent& Judge::recent_for(const Module& module) {
  return recent_[(module.path_start() * draw_step >> 32) % recent_.size()];
}

void Judge::observe(const Observation& o) {
  const Recent& recent = recent_for(*o.module);
  if (!recent.only || recent.path != o.module->path_start() || recent.size != o.module->path().size())
    return observe_fully(o);
  try {
    recent.only->see(o);
  } catch (const std::exception&) {
    blame_checker(o.module->algorithm().port->name, &o);
  }
}

/// It is not inline, so that observe() needs few registers.
[[gnu::noinline]] void Judge::observe_fully(const Observation& o) {
  if (deployment_.is_liar(o.process)) return;
  const bool is_outermost = o.module->path().empty();
  if (is_outermost) {
    latest_record_ = std::max(latest_record_, o.record);  // a slow step shows its events after those of later steps
    was_asked_ = was_asked_ || o.request;
    memberships_.see(o);
    progress_->see(o);
  }
  Place* place = find(*o.module);
  if (!place) return note_bound(o);
  if (!place->has_bound) place->has_bound = o.module->synchrony_bound().has_value();
  if (*place->has_bound) note_bound(o);
  const bool needs_more = is_outermost || *place->has_bound || place->own || place->above || place->family;
  Recent& recent = recent_for(*o.module);
  if (!needs_more && recent.place == place && !deployment_.has_liars()) recent.only = place->checker.get();
  const JudgedPosition position(is_outermost ? std::optional(latest_record_) : std::nullopt);
  try {
    if (place->own) place->own->see(o);
    if (place->above) place->above->see_below(o);
    if (place->family) place = place->family;
    if (place->checker) place->checker->see(o);
  } catch (const std::exception&) {
    blame_checker(place->algorithm->port->name, &o);
  }
}

Judge::Place* Judge::find(const Module& module) {
  const std::uint64_t path = module.path_start();
  const std::size_t size = module.path().size();
  Recent& recent = recent_for(module);
  if (recent.place && recent.path == path && recent.size == size) return recent.place;
  const auto at = deployment_.is_uniform() ? places_.find(module.path()) : places_.find(key_of(module));
  if (at == places_.end() && depth_ != Depth::All) return nullptr;
  Place* const place = at == places_.end() ? &add_instance(module) : &at->second;
  if (size <= sizeof path && deployment_.is_uniform()) recent = {path, size, place};
  return place;
}

/// Remembers the delay bound of a failure detector. It can change only with an event of the detector.
void Judge::note_bound(const Observation& o) {
  const auto bound = o.module->synchrony_bound();
  if (!bound) return;
  auto& changes = bounds_[index(o.process)];
  if (changes.empty() || changes.back().second != *bound) changes.emplace_back(o.at, *bound);
}

void Judge::allow_forgetting() {
  may_forget_ = true;
  for (auto& [_, place] : places_) allow_forgetting(place);
}

void Judge::allow_forgetting(Place& place) {
  place.each([&](Checker& any) {
    if (auto* checker = dynamic_cast<ForgetfulChecker*>(&any))
      checker->forgetting.allow(place.stack->root().algorithm->about.model != Model::FailRecovery);
  });
}

bool Judge::has_forgotten_too_much() const {
  const auto went_too_far = [](const Checker* any) {
    const auto* checker = dynamic_cast<const ForgetfulChecker*>(any);
    return checker && checker->forgetting.went_too_far();
  };
  return std::ranges::any_of(places_, [&](const auto& entry) {
    return went_too_far(entry.second.checker.get()) || went_too_far(entry.second.own.get());
  });
}

}  // namespace faultline
