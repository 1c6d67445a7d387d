#include "check/clients/vacuity.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <map>
#include <utility>

#include "check/clients/availability.hpp"
#include "check/clients/time_text.hpp"
#include "check/history/models.hpp"
#include "check/history/workloads/workloads.hpp"

namespace faultline {
namespace {

/// The acknowledged writes, in the order of their acknowledgements.
using AcknowledgedWrites = std::vector<const history::Operation*>;

std::string why_final_reads_miss(const ObservedHistory& h, const AcknowledgedWrites& writes) {
  const bool is_queue = h.model.name == history::Queue::name;
  std::map<history::Value, const history::Operation*> unread;
  for (const history::Operation* write : writes)
    if (!write->is_final && h.needs_final_read(*write))
      for (const history::Value& key : h.model.touches(*write)) unread[key] = write;
  bool is_expected = h.expects_final_reads, has_succeeded = false;
  for (const history::Operation& o : h.history.operations) {
    is_expected = is_expected || o.is_final;
    if (!o.is_final || o.outcome != history::Outcome::Returned) continue;
    has_succeeded = true;
    if (is_queue && !o.result.nil()) continue;
    for (const history::Value& key : h.model.touches(o))
      if (unread.contains(key) && unread[key]->precedes(o)) unread.erase(key);
  }
  const std::string error = h.usual_error(&history::Operation::is_final);
  if (is_expected && !has_succeeded) return "no final read succeeded" + error;
  if (unread.empty()) return "";
  if (is_queue) return "the final reads did not reach the end of the queue" + error;
  const history::Value& key = unread.begin()->first;
  return fmt::format("no final read{} succeeded that began after the last acknowledged write{}",
                     key.nil() ? "" : " of the key " + history::brief_text(key), error);
}

/// Unknown dequeues can excuse the loss of all elements.
std::string why_dequeues_miss(const ObservedHistory& h) {
  if (h.model.name != history::Queue::name) return "";
  const auto is_dequeue = [](const history::Operation& o) { return o.function != "enqueue"; };
  std::size_t enqueued = 0, dequeued = 0, unknown = 0;
  for (const history::Operation& o : h.history.operations) {
    const bool has_returned = o.outcome == history::Outcome::Returned;
    if (!is_dequeue(o)) enqueued += has_returned ? 1 : 0;
    else if (has_returned && !o.result.nil()) ++dequeued;
    else if (o.outcome == history::Outcome::Unknown) ++unknown;
  }
  if (dequeued >= enqueued) return "";
  if (dequeued == 0) return "no element was ever dequeued, although enqueues were acknowledged";
  if (2 * std::min(enqueued - dequeued, unknown) <= enqueued) return "";
  return fmt::format(
      "only {} of {} acknowledged elements were dequeued, and unknown dequeues would hide the loss of most{}; "
      R"(list errors that guarantee no effect in "failed")",
      dequeued, enqueued, h.usual_error(is_dequeue));
}

std::string why_reads_miss(const ObservedHistory& h, const AcknowledgedWrites& writes) {
  const auto is_later_read = [&](const auto& o) { return writes.front()->precedes(o) && !is_write(o, h.model); };
  std::vector<Time> reads;
  for (const history::Operation& o : h.history.operations)
    if (writes.front()->precedes(o) && o.outcome == history::Outcome::Returned && h.model.observes(o))
      reads.push_back(o.returned.at);
  if (reads.empty() && std::ranges::none_of(h.history.operations, is_later_read))
    return "no client tried to read after an acknowledged write";
  if (reads.empty()) return "no read succeeded that began after an acknowledged write" + h.usual_error(is_later_read);
  const Time last_read = std::ranges::max(reads);
  const Time last_write = std::ranges::max(writes, {}, [](const auto* o) { return o->invoked.at; })->invoked.at;
  const std::string why = "no read succeeded after " + text_of_time(last_read);
  if (last_read < h.healed && h.healed <= last_write)
    return fmt::format("{}, so none shows the state after the last fault at {}", why, text_of_time(h.healed));
  const auto unread = std::ranges::count_if(writes, [&](const auto* o) { return o->invoked.at >= last_read; });
  if (std::cmp_less(unread, std::min(many_failures, writes.size() / 2))) return "";  // a run may end with a few writes
  return has_ceased(reads, last_write) ? why + ", although writes continued until " + text_of_time(last_write) : "";
}

}  // namespace

std::string why_vacuous(const ObservedHistory& h) {
  AcknowledgedWrites writes;
  for (const history::Operation& o : h.history.operations)
    if (is_acknowledged_write(o, h.model)) writes.push_back(&o);
  if (writes.empty()) return "no write succeeded" + h.usual_error([&](const auto& o) { return is_write(o, h.model); });
  std::ranges::sort(writes, {}, [](const history::Operation* o) { return o->returned.order; });
  for (const std::string& why : {why_final_reads_miss(h, writes), why_dequeues_miss(h), why_reads_miss(h, writes)})
    if (!why.empty()) return why;
  return "";
}

bool is_acknowledged_write(const history::Operation& o, const history::Model& model) {
  return o.outcome == history::Outcome::Returned && is_write(o, model) && !was_refused(o, model);
}

bool has_ceased(std::vector<Time> events, Time end) {
  std::ranges::sort(events);
  Duration pause{};
  for (std::size_t i = 1; i < events.size(); ++i) pause = std::max(pause, events[i] - events[i - 1]);
  return !events.empty() && end - events.back() > pause + default_response_bound;
}

}  // namespace faultline
