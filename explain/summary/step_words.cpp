#include "explain/summary/step_words.hpp"

#include <algorithm>

#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline::explain {
namespace {

/// Null if no algorithm of the catalogue sends such messages.
const Algorithm* find_sender_of_type(std::uint32_t type) {
  for (const Algorithm* algorithm : catalog().algorithms())
    if (std::ranges::contains(algorithm->messages, type, &Type::id)) return algorithm;
  return nullptr;
}

}  // namespace

PayloadView without_envelopes(PayloadView message) {
  while (const Algorithm* sender = find_sender_of_type(message.type)) {
    const auto inner = sender->port->name.ends_with("Link") ? payload_at_end(message.bytes) : std::nullopt;
    if (!inner || find_sender_of_type(inner->type) == nullptr) break;
    message = *inner;
  }
  return message;
}

std::string payload_in_story(PayloadView payload, std::size_t width) {
  const LiveNames names;
  std::string text = label_text(names, {.at = {}, .type = payload.type, .body = payload.bytes}, 8 * width);
  const std::string type = names.type_name(payload.type);
  if (text.starts_with(type)) text.erase(0, type.size() - short_name(type).size());
  return shortened(readable(text), width);
}

std::string timer_in_story(PayloadView timer, std::size_t width) {
  const std::string type = LiveNames().type_name(timer.type);
  const std::size_t end = type.rfind("::");
  return payload_in_story(timer, width) + (end == std::string::npos ? "" : " of " + type.substr(0, end));
}

}  // namespace faultline::explain
