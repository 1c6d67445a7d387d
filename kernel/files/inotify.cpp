#include "kernel/files/inotify.hpp"

#include <sys/ioctl.h>

#include "kernel/calls/call.hpp"

namespace faultline::kernel {
namespace {

std::string encode_inotify_event(int wd, const FileEvent& event) {
  constexpr std::size_t header = sizeof(inotify_event);
  const auto padded = static_cast<std::uint32_t>(event.name.empty() ? 0 : (event.name.size() / header + 1) * header);
  std::string bytes(bytes_of(std::array{static_cast<std::uint32_t>(wd), event.mask, event.cookie, padded}));
  bytes += event.name;
  bytes.resize(header + padded);
  return bytes;
}

}  // namespace

Inotify::~Inotify() {
  for (const auto& [wd, watch] : watches_) std::erase(watch.inode->watchers, this);
}

long Inotify::add_watch(const InodePtr& inode, std::uint32_t mask) {
  if (const auto known = wd_by_inode_.find(inode->number); known != wd_by_inode_.end()) {
    if ((mask & IN_MASK_CREATE) != 0) return -EEXIST;
    Watch& watch = watches_.at(known->second);
    watch.mask = (mask & IN_MASK_ADD) != 0 ? watch.mask | mask : mask;
    return known->second;
  }
  watches_[++last_wd_] = {inode, mask};
  wd_by_inode_[inode->number] = last_wd_;
  inode->watchers.push_back(this);
  return last_wd_;
}

long Inotify::remove_watch(int wd) {
  const auto removed = watches_.extract(wd);
  if (!removed) return -EINVAL;
  Inode& inode = *removed.mapped().inode;
  std::erase(inode.watchers, this);
  wd_by_inode_.erase(inode.number);
  enqueue(wd, {IN_IGNORED});
  return 0;
}

void Inotify::handle(Inode& watched, const FileEvent& event) {
  const int wd = wd_by_inode_.at(watched.number);
  const std::uint32_t mask = watches_.at(wd).mask;
  if (event.is_unlinked && (mask & IN_EXCL_UNLINK) != 0) return;
  const bool is_wanted = (event.mask & mask & IN_ALL_EVENTS) != 0;
  if (is_wanted) enqueue(wd, event);
  if (event.mask == IN_DELETE_SELF || (is_wanted && (mask & IN_ONESHOT) != 0)) remove_watch(wd);
}

/// An event that equals the last one in the queue is coalesced with it.
void Inotify::enqueue(int wd, const FileEvent& event) {
  std::string bytes =
      queue_.size() < max_queued_events ? encode_inotify_event(wd, event) : encode_inotify_event(-1, {IN_Q_OVERFLOW});
  if (!queue_.empty() && queue_.back() == bytes) return;
  queue_.push_back(std::move(bytes));
  ++arrivals_;
}

long Inotify::read(std::string& out, std::size_t most) {
  if (queue_.empty()) return -EAGAIN;
  out.clear();
  for (; !queue_.empty() && out.size() + queue_.front().size() <= most; queue_.pop_front()) out += queue_.front();
  return out.empty() ? -EINVAL : std::ssize(out);
}

long Inotify::control(Call& call, unsigned long request, Address argument) {
  if (request != FIONREAD) return -ENOTTY;
  std::size_t size = 0;
  for (const std::string& event : queue_) size += event.size();
  call.tracee.put(argument, static_cast<int>(size));
  return 0;
}

}  // namespace faultline::kernel
