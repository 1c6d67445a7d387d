#include "sim/trace/trace_migration.hpp"

#include <utility>

#include "sim/core/hash.hpp"

namespace faultline::trace_file {

bool Format1Migration::migrate(Record& r, std::optional<std::size_t> cause, std::span<const Record> before) {
  add_to_digest(r, cause.value_or(RecordId::none));
  if (!cause) return true;
  const Record& origin = before[*cause];
  r.cause = origin.id();
  // The Drop of a message that is lost when it is sent is the next record after its Send.
  const bool is_lost_at_sender = r.kind == Kind::Drop && *cause + 1 == before.size() && r.at == origin.at &&
                                 r.number != static_cast<std::uint64_t>(DropReason::Down);
  if (is_lost_at_sender || r.kind == Kind::Duplicate) std::swap(r.process, r.peer);
  return static_cast<bool>(r.cause);
}

void Format1Migration::add_to_digest(const Record& r, std::uint64_t cause) {
  constexpr std::uint64_t odd = mix(3) | 1;
  const auto hash = [](std::string_view text) { return text.empty() ? 0 : hash_of(text); };
  const auto at = static_cast<std::uint64_t>(r.at.time_since_epoch().count());
  const std::uint64_t ends = std::uint64_t{index(r.process)} << 32 | index(r.peer);
  const std::uint64_t what = std::uint64_t{r.type} << 8 | static_cast<std::uint8_t>(r.kind);
  digest_ = fold((digest_ ^ at) + hash(r.path), cause ^ mix(1));
  digest_ = fold((digest_ ^ ends) + hash(r.body), (r.number + what * odd) ^ mix(2));
}

}  // namespace faultline::trace_file
