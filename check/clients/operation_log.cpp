#include "check/clients/operation_log.hpp"

#include <algorithm>
#include <utility>

namespace faultline {

StreamId OperationLog::add_stream(OperationStream::Scope scope, std::string name) {
  streams_.push_back({scope, std::move(name)});
  return static_cast<StreamId>(streams_.size() - 1);
}

void OperationLog::add(ClientAttempt operation) {
  operation.number = added_++;
  operations_.push_back(std::move(operation));
}

/// Keeps each stream's last operation, its failures with their neighbours, and what was slower than all later ones.
void OperationLog::compact() {
  const std::size_t size = operations_.size();
  if (size < compact_at_) return;
  std::vector<char> is_needed(size + 1);
  std::vector<std::size_t> next_of_stream(streams_.size(), size);
  Duration slowest{};
  for (std::size_t i = size; i-- > 0;) {
    const ClientAttempt& o = operations_[i];
    is_needed[i] = o.ended - o.invoked > slowest;
    if (o.has_succeeded()) slowest = std::max(slowest, o.ended - o.invoked);
    o.each_stream([&](StreamId stream) {
      const std::size_t next = std::exchange(next_of_stream[stream], i);
      if (next == size || !o.has_succeeded() || !operations_[next].has_succeeded()) is_needed[i] = is_needed[next] = 1;
    });
  }
  std::size_t kept = 0;
  for (std::size_t i = 0; i < size; ++i)
    if (is_needed[i]) std::swap(operations_[kept++], operations_[i]);
  operations_.resize(kept);
  compact_at_ = std::max(compact_at_, 2 * kept);
}

}  // namespace faultline
