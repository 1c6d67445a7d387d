// epoll.cpp: which entries of an epoll are ready.
#include "kernel/core/epoll.hpp"

#include <algorithm>
#include <utility>

namespace faultline::kernel {
namespace {

constexpr int longest_epoll_chain = 5;

}  // namespace

unsigned Epoll::Entry::ready() const {
  if (wanted == 0 || life.expired()) return 0;
  if ((wanted & EPOLLET) && reported == edges().count) return 0;
  return all_events(*target) & wanted;
}

void Epoll::Entry::queue(std::uint64_t moment) {
  if (!queued && ready() != 0) queued = moment != 0 ? moment : next_moment();
}

const std::vector<std::size_t>& Epoll::candidates() const {
  const std::uint64_t moment = latest_moment;
  if (std::exchange(moment_of_candidates_, moment) == moment) return candidates_;
  candidates_.clear();
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const Entry& entry = entries_[i];
    if (entry.life.expired()) continue;
    const bool is_quiet = entry.is_socket && entry.reported && entry.reported == entry.edges().count;
    if (!is_quiet) candidates_.push_back(i);
  }
  return candidates_;
}

unsigned Epoll::events() const {
  for (const std::size_t i : candidates())
    if (entries_[i].ready() != 0) return POLLIN;
  return 0;
}

Edges Epoll::edges(unsigned /*wanted*/) const {
  for (const Entry& entry : entries_) {
    if (entry.ready() == 0 || entry.counted == entry.edges().count) continue;
    entry.counted = entry.edges().count;
    ++edges_;
  }
  return edges_;
}

std::vector<Epoll::Entry>::iterator Epoll::find(int descriptor, const Description& target) {
  return std::ranges::find_if(entries_, [&](const Entry& entry) {
    return entry.descriptor == descriptor && !entry.life.expired() && entry.target == &target;
  });
}

int Epoll::depth(const Epoll* forbidden) const {
  if (this == forbidden) return longest_epoll_chain;
  int below = 0;
  for (const Entry& entry : entries_)
    if (const auto inner = std::dynamic_pointer_cast<Epoll>(entry.life.lock()))
      below = std::max(below, inner->depth(forbidden));
  return below + 1;
}

int Epoll::height() const {
  int above = 0;
  for (const auto& watcher : watchers_)
    if (const auto outer = watcher.lock()) above = std::max(above, outer->height());
  return above + 1;
}

long Epoll::add(int descriptor, const std::shared_ptr<Description>& target, epoll_event wanted) {
  if (find(descriptor, *target) != entries_.end()) return -EEXIST;
  if (auto* const inner = dynamic_cast<Epoll*>(target.get())) {
    if (height() + inner->depth(this) > longest_epoll_chain) return -ELOOP;
    std::erase_if(inner->watchers_, [](const auto& watcher) { return watcher.expired(); });
    inner->watchers_.push_back(weak_from_this());
  }
  std::erase_if(entries_, [](const Entry& entry) { return entry.life.expired(); });
  entries_.push_back({descriptor, target, target.get(), wanted.events | EPOLLERR | EPOLLHUP, wanted.data.u64});
  entries_.back().is_socket = S_ISSOCK(mode_of(*target));
  entries_.back().queue();
  moment_of_candidates_.reset();
  return 0;
}

long Epoll::modify(int descriptor, const Description& target, epoll_event wanted) {
  const auto entry = find(descriptor, target);
  if (entry == entries_.end()) return -ENOENT;
  if (entry->wanted & EPOLLEXCLUSIVE) return -EINVAL;
  entry->queue(entry->edges().latest);
  entry->wanted = wanted.events | EPOLLERR | EPOLLHUP;
  entry->data = wanted.data.u64;
  entry->reported.reset();
  entry->counted.reset();
  moment_of_candidates_.reset();
  entry->queue();
  return 0;
}

long Epoll::remove(int descriptor, const Description& target) {
  const auto entry = find(descriptor, target);
  if (entry == entries_.end()) return -ENOENT;
  if (const auto inner = std::dynamic_pointer_cast<Epoll>(entry->life.lock()))
    inner->watchers_.erase(std::ranges::find(inner->watchers_, this, [](const auto& one) { return one.lock().get(); }));
  entries_.erase(entry);
  moment_of_candidates_.reset();
  return 0;
}

std::vector<epoll_event> Epoll::take(std::size_t most) {
  std::vector<Entry*> ready;
  for (const std::size_t i : candidates()) {
    Entry& entry = entries_[i];
    if (entry.ready() == 0) {
      entry.queued.reset();
      continue;
    }
    entry.queue(entry.edges().latest);
    ready.push_back(&entry);
  }
  std::ranges::stable_sort(ready, {}, &Entry::queued);
  ready.resize(std::min(ready.size(), most));
  std::vector<epoll_event> found;
  for (Entry* const entry : ready) {
    found.push_back({entry->ready(), {.u64 = entry->data}});
    if (entry->wanted & EPOLLET) entry->reported = entry->edges().count;
    if (entry->wanted & EPOLLONESHOT) entry->wanted = 0;
    entry->queued.reset();
    entry->queue();
  }
  return found;
}

}  // namespace faultline::kernel
