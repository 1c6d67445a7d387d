#include "check/history/read/events.hpp"

#include <sstream>

#include "check/history/read/event_source.hpp"

namespace faultline::history {

Events read_events(std::string_view text, Format format) {
  std::istringstream stream{std::string(text)};
  TextWindow window(stream);
  Findings findings;
  EventSource source(nullptr, findings);
  source.read(window, format);
  Events events;
  for (std::size_t i = 0; i < source.entries().size(); ++i) events.clients.push_back(source.take(i));
  for (const auto& [why, count] : findings.remarks.skipped) events.others += why == nemesis_skipped ? 0 : count;
  events.complaints = std::move(findings.complaints);
  return events;
}

std::optional<Value> value_from(std::string_view text) {
  edn::Reader reader(text);
  const auto form = reader.next();
  if (!form || reader.next() || reader.trouble()) return std::nullopt;
  // A bare word is more likely a text whose quotes the shell has taken than a symbol.
  if (form->kind == edn::Kind::Other && !number_value(form->text)) return std::nullopt;
  auto value = FormValues().value_of(*form);
  if (!value) return std::nullopt;
  return *std::move(value);
}

}  // namespace faultline::history
