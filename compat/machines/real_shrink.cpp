// Implements real_shrink.hpp, real_attempts.hpp and smaller_requests.hpp with ShrinkDriver.
#include "faults/real_shrink.hpp"

#include "faults/smaller_requests.hpp"
#include "faults/target.hpp"
#include "machines/search/shrink_plan.hpp"

namespace faultline {

static ShrinkDriver driver_for_binaries(const Scenario& scenario, const Failure& failure,
                                        const RealShrinkOptions& given) {
  ShrinkOptions options = given.limits;
  options.digest = given.digest;
  options.host_files = given.host_files;
  options.waiting = given.waiting;
  return {describe_target(scenario, true), scenario, failure, options};
}

Shrunk shrink_real_programs(const Scenario& scenario, const Failure& failure, const RealShrinkOptions& options) {
  return driver_for_binaries(scenario, failure, options).run();
}

RealAttempts::RealAttempts(const Scenario& scenario, const Failure& failure, const RealShrinkOptions& options)
    : driver_(std::make_unique<ShrinkDriver>(driver_for_binaries(scenario, failure, options))),
      best_(driver_->result()) {}
RealAttempts::RealAttempts(const RealAttempts& other)
    : driver_(std::make_unique<ShrinkDriver>(*other.driver_)),
      best_(other.best_) {}
RealAttempts::~RealAttempts() = default;

bool RealAttempts::repeat() {
  const bool fails = driver_->confirm();
  best_ = driver_->result();
  return fails;
}

bool RealAttempts::attempt(const Change& change, std::uint64_t other_seeds) {
  const bool is_kept = (best_.trials > 0 || repeat()) && driver_->attempt(change, other_seeds);
  best_ = driver_->result();
  return is_kept;
}

bool RealAttempts::is_over() const { return driver_->is_over(); }
void RealAttempts::ignore_limits() { driver_->ignore_limits(); }
Duration RealAttempts::needed_calm() const { return shrinking::required_recovery_time(driver_->original()); }
const RealTrial& RealAttempts::trial() const { return driver_->best_run().trial; }
Time RealAttempts::failed_at() const { return driver_->failed_at(); }

void shrink_random_requests(RealAttempts& attempts, std::uint64_t other_seeds) {
  attempts.driver_->apply({shrinking::reduce_random_requests}, other_seeds);
  attempts.best_ = attempts.driver_->result();
}

void shrink_written_requests(RealAttempts& attempts, std::uint64_t other_seeds) {
  attempts.driver_->apply({shrinking::reduce_written_requests}, other_seeds);
  attempts.best_ = attempts.driver_->result();
}

}  // namespace faultline
