#include "kernel/core/preemption.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <utility>

#include "kernel/calls/memory.hpp"
#include "kernel/core/stalls.hpp"

namespace faultline::kernel {
namespace {

// Each turn after an input gets a probe, and one in this many others. A runtime makes about ten syscalls per input.
constexpr std::uint32_t probe_odds = 16;
// During a stall, so many inputs are handled without a probe. With reads and writes mixed, one is usually a write.
constexpr std::uint64_t overtaking_inputs = 2;
// One in this many probes is a survey. Each survey that finds nothing new halves that share.
constexpr std::uint64_t survey_odds = 4;
// Surveys leave this fraction of the budget to breakpoints, which by default suffices for hundreds of preemptions.
constexpr std::uint64_t breakpoint_reserve_divisor = 8;
// An interpreted JVM needs thousands of steps from read() to the application, so a survey after an input may use all
// that is left. Other surveys get up to this fraction.
constexpr std::uint64_t minor_survey_divisor = 8;
// One in this many probes aims beyond the known passes of its site. In a function such as pthread_mutex_lock, that
// reaches callers that no survey has seen.
constexpr std::uint64_t deeper_pass_odds = 4;
constexpr std::uint32_t most_site_passes = 32;     // so that a loop does not use up the budget
constexpr std::uint64_t steps_per_breakpoint = 3;  // setting and clearing it takes three ptrace requests

/// A store ends the window of an update without a lock. Plain instructions cover the rest, such as check-then-use.
std::uint64_t weight_of_sites(Opcode::Kind kind) {
  constexpr std::uint64_t atomic = 5, store = 2, plain = 1;
  return kind == Opcode::Kind::Atomic ? atomic : kind == Opcode::Kind::Store ? store : plain;
}

bool is_input_syscall(long number) {
  constexpr std::array inputs{SYS_read, SYS_readv, SYS_recvfrom, SYS_recvmsg, SYS_recvmmsg};
  return std::ranges::contains(inputs, number);
}

/// Anonymous mappings are not tracked, but only a fork without exec can share them.
bool may_share_memory(const Process& a, const Process& b) {
  if (!a.is_first && !a.has_executed && a.program == b.program) return true;
  if (!a.memory || !b.memory) return false;
  const auto is_common = [&](const auto& file) {
    return std::get<1>(file.first) && b.memory->files.contains(file.first);
  };
  return std::ranges::any_of(a.memory->files, is_common) ||
         (!a.memory->segments.empty() && !b.memory->segments.empty());
}

}  // namespace

Preemption::Preemption(Kernel& kernel) : kernel_(kernel), draws_(kernel.draws(stream("preemption"))) {}

bool Preemption::is_on() const { return spent_ < kernel_.setup.preemption_steps && is_time_for_stalls(kernel_); }

void Preemption::note_stop(const Thread& thread, long number, long result) {
  if (!is_on()) return;
  Origin& origin = origins_[{thread.process.program, number, result > 0}];
  const bool is_input = result > 0 && is_input_syscall(number);
  last_stops_[thread.id] = {&origin, is_input};
  if (is_input) ++inputs_since_stall_;
}

/// Background threads that only sleep, like those of Redis, do not count.
bool Preemption::has_active_sibling(const Thread& thread) const {
  return std::ranges::any_of(kernel_.threads, [&](const Thread& other) {
    if (&other == &thread || (other.wait && !last_stops_.contains(other.id))) return false;
    const Process &own = thread.process, &theirs = other.process;
    return &theirs == &own ||
           (kernel_.setup.preempts_processes && (may_share_memory(own, theirs) || may_share_memory(theirs, own)));
  });
}

std::optional<Probe> Preemption::plan(const Thread& thread) {
  if (!is_on() || !last_stops_.contains(thread.id) || !has_active_sibling(thread)) return {};
  if (kernel_.clocks.now < stall_ends_ && inputs_since_stall_ <= overtaking_inputs) return {};
  const bool is_input = std::exchange(last_stops_.at(thread.id).is_input, false);
  Origin& origin = *last_stops_.at(thread.id).origin;
  ++origin.turns;  // the first turns are preferred, because a thread may do all its work in one
  if ((!is_input && !one_in(std::min(origin.turns, probe_odds))) || !can_probe(thread)) return {};
  if (auto survey = plan_survey(origin, is_input)) return survey;
  if (origin.sites.empty()) return {};
  Sites::value_type& chosen = choose_site(origin);
  Site& site = chosen.second;
  if (!is_input && !one_in(1 + site.tries / site.passes)) return {};  // such as in an idle loop
  ++site.tries;
  return aim_at(chosen);
}

std::optional<Probe> Preemption::plan_survey(Origin& origin, bool is_input) {
  const std::uint64_t budget = kernel_.setup.preemption_steps, limit = budget - budget / breakpoint_reserve_divisor;
  const bool is_first = origin.sites.empty();
  if (spent_ >= limit || (!is_first && !one_in(survey_odds << origin.futile_surveys))) return {};
  Probe probe = is_first || one_in(2) ? Probe{} : aim_at(choose_site(origin));
  const std::uint64_t left = limit - spent_;
  probe.wanted_steps = static_cast<std::uint32_t>(is_input ? left : 1 + draws_.below(left) / minor_survey_divisor);
  return probe;
}

/// Draws a kind by its weight, and returns the less tried of two random sites of that kind.
Preemption::Sites::value_type& Preemption::choose_site(Origin& origin) {
  Sites* sites = &origin.sites.begin()->second;
  std::uint64_t total = 0;
  for (auto& [kind, of_kind] : origin.sites) {
    total += weight_of_sites(kind);
    if (draws_.below(total) < weight_of_sites(kind)) sites = &of_kind;
  }
  const auto any = [&] { return std::next(sites->begin(), static_cast<std::ptrdiff_t>(draws_.below(sites->size()))); };
  const auto one = any();
  const auto other = any();
  return one->second.tries * other->second.passes <= other->second.tries * one->second.passes ? *one : *other;
}

Probe Preemption::aim_at(const Sites::value_type& site) {
  const std::uint32_t passes = site.second.passes, skipped = one_in(deeper_pass_odds) ? passes : 0;
  return {.breakpoint = site.first, .wanted_hits = static_cast<std::uint32_t>(skipped + 1 + draws_.below(passes))};
}

void Preemption::learn(const Thread& thread, const Probe& probe) {
  spent_ += probe.hits + probe.steps + steps_per_breakpoint;
  kernel_.recorded_stops += probe.hits + probe.steps;
  if (probe.lacks_breakpoint) kernel_.note_missing(R"(a free hardware breakpoint for "preempt")");
  const auto count = [](Site& site, std::uint32_t seen) {
    site.passes = std::clamp(seen, site.passes, most_site_passes);
  };
  Origin& origin = *last_stops_.at(thread.id).origin;
  for (auto& [kind, sites] : origin.sites)
    if (const auto site = sites.find(probe.breakpoint); site != sites.end()) count(site->second, probe.hits);
  if (!probe.executed.empty()) ++origin.futile_surveys;
  for (const auto& [instruction, passes] : probe.executed) {
    const auto [site, is_new] = origin.sites[instruction.first].try_emplace(instruction.second);
    count(site->second, passes);
    if (is_new) origin.futile_surveys = 0;
  }
}

Duration Preemption::begin_stall() {
  const Duration lasts = is_time_for_stalls(kernel_) ? draw_stall_length(kernel_, draws_) : Duration{};
  stall_ends_ = kernel_.clocks.now + lasts;
  inputs_since_stall_ = 0;
  return lasts;
}

}  // namespace faultline::kernel
