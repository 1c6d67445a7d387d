#include "check/forgetful.hpp"

#include "check/judge.hpp"

namespace faultline {

void Judge::allow_forgetting() {
  may_forget_ = true;
  for (auto& [_, place] : places_) allow_forgetting(place);
}

void Judge::allow_forgetting(Place& place) {
  if (auto* checker = dynamic_cast<ForgetfulChecker*>(place.checker.get()))
    checker->forgetting.allow(place.stack->root().algorithm->about.model != Model::FailRecovery);
}

bool Judge::has_forgotten_too_much() const {
  return std::ranges::any_of(places_, [](const auto& entry) {
    const auto* checker = dynamic_cast<const ForgetfulChecker*>(entry.second.checker.get());
    return checker && checker->forgetting.went_too_far();
  });
}

}  // namespace faultline
