#include "check/forgetful.hpp"

#include "check/judge.hpp"

namespace faultline {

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
