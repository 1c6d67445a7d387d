#include "explain/timeline/state_changes.hpp"

#include <algorithm>
#include <cstring>

namespace faultline::explain {
namespace {

constexpr std::size_t compared_at_once = 64;

std::size_t length_of_common_head(std::string_view a, std::string_view b) {
  const std::size_t shorter = std::min(a.size(), b.size());
  std::size_t n = 0;
  while (n + compared_at_once <= shorter && std::memcmp(&a[n], &b[n], compared_at_once) == 0) n += compared_at_once;
  while (n < shorter && a[n] == b[n]) ++n;
  return n;
}

std::size_t length_of_common_tail(std::string_view a, std::string_view b) {
  const std::size_t shorter = std::min(a.size(), b.size());
  std::size_t n = 0;
  for (std::size_t next = compared_at_once; next <= shorter; next += compared_at_once) {
    if (std::memcmp(&a[a.size() - next], &b[b.size() - next], compared_at_once) != 0) break;
    n = next;
  }
  while (n < shorter && a[a.size() - 1 - n] == b[b.size() - 1 - n]) ++n;
  return n;
}

/// Where two states go on alike behind a difference: positions in `before` and in `now`, the ends if there is none. One
/// side has a field there that ends with a comma, and the next characters are the same in both. The search goes twice
/// as far each time, so that it is fast for a small difference, and finds the end of a large one.
std::pair<std::size_t, std::size_t> next_common(std::string_view before, std::string_view now) {
  constexpr std::size_t enough = 32, nearest = 256;
  using Places = std::optional<std::pair<std::size_t, std::size_t>>;
  const auto find = [](std::string_view one, std::string_view other, std::size_t skipped) -> Places {
    const std::size_t comma = one.find(',', skipped);
    if (comma == one.npos || one.size() - comma < enough) return {};
    const std::size_t at = other.substr(0, nearest + 4 * comma).find(one.substr(comma, enough));
    if (at == other.npos) return {};
    return std::pair(comma, at);
  };
  for (std::size_t skipped = 0; skipped < std::max(before.size(), now.size()); skipped = 2 * skipped + enough / 2) {
    if (const Places found = find(before, now, skipped)) return *found;
    if (const Places found = find(now, before, skipped)) return {found->second, found->first};
  }
  return {before.size(), now.size()};
}

}  // namespace

std::vector<RunLog::StateChange> changes_of_state(std::string_view before, std::string_view now) {
  const std::size_t tail = length_of_common_tail(before, now);
  before.remove_suffix(tail);
  now.remove_suffix(tail);
  std::vector<RunLog::StateChange> changes;
  for (std::size_t a = 0, b = 0; true;) {
    const std::size_t common = length_of_common_head(before.substr(a), now.substr(b));
    a += common;
    b += common;
    if (a == before.size() && b == now.size()) return changes;
    const auto [drop, size] = next_common(before.substr(a), now.substr(b));
    changes.push_back({.keep = b, .drop = drop, .text = std::string(now.substr(b, size))});
    a += drop;
    b += size;
  }
}

}  // namespace faultline::explain
