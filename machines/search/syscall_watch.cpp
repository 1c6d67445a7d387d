#include "machines/search/syscall_watch.hpp"

#include <algorithm>

#include "sim/core/hash.hpp"

namespace faultline {
namespace {

constexpr std::size_t most_syscall_sites_in_run = 2000, most_visits_in_sample = 32;

}  // namespace

void SyscallWatch::see(const SyscallEvent& syscall, const std::string& group) {
  SiteName name{SiteName::Kind::Syscall, group, pattern_of_syscall(syscall.text)};
  // Transfers are the most frequent syscalls, and their port says more than their stack.
  name.place = is_tcp_transfer(syscall.kind) ? hash_of(name.pattern) : syscall.place();
  if (sites_.size() == most_syscall_sites_in_run && !sites_.contains(name)) return;
  Site& site = sites_.try_emplace(name, syscall.kind).first->second;
  ++site.count;
  auto& [visits, least_gap] = site.samples[syscall.process];
  if (!visits.empty() && syscall.at - visits.back().visit.at < least_gap) return;
  visits.push_back({{syscall.at, syscall.process, syscall.nth_match(name.pattern)},
                    syscall.can_be_short,
                    syscall.is_of_child,
                    syscall.is_at_leader});
  if (visits.size() < most_visits_in_sample) return;
  for (std::size_t i = 1; i < most_visits_in_sample / 2; ++i) visits[i] = visits[2 * i];
  visits.resize(most_visits_in_sample / 2);
  least_gap = std::max(2 * least_gap, (syscall.at - visits.front().visit.at) / std::ssize(visits));
}

std::map<SiteName, SeenSyscall> SyscallWatch::between(Time begin, Time end) const {
  std::map<SiteName, SeenSyscall> all;
  for (const auto& [name, site] : sites_) {
    SeenSyscall seen{site.kind, site.count};
    for (const auto& [_, sample] : site.samples)
      for (const SeenSyscall::Visit& each : sample.visits)
        if (begin <= each.visit.at && each.visit.at < end) seen.visits.push_back(each);
    std::ranges::stable_sort(seen.visits, {}, [](const SeenSyscall::Visit& each) { return each.visit.at; });
    if (!seen.visits.empty()) all.emplace(name, std::move(seen));
  }
  return all;
}

}  // namespace faultline
