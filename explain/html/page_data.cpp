#include "explain/html/page_data.hpp"

#include <array>
#include <charconv>
#include <nlohmann/json.hpp>

#include "explain/html/page_file.hpp"
#include "sim/core/json.hpp"

namespace faultline::explain {
namespace {
using nlohmann::ordered_json;

/// Writes JSON, and compresses it piece by piece.
class DataWriter {
 public:
  explicit DataWriter(bool is_large) : packer_(is_large) {}

  void put(std::string_view json) { text_ += json; }
  /// Writes `"name":[...]` with `element(i)`, a number or a text, for each i below `size`, and then `after`.
  template <class Element> void put_list(const char* name, std::size_t size, const Element& element, char after) {
    constexpr std::size_t piece = 1 << 16;
    json::quote(text_, name);
    text_ += ":[";
    for (std::size_t i = 0; i < size; ++i) {
      if (i > 0) text_ += ',';
      put_element(element(i));
      if (text_.size() < piece) continue;
      packer_.add(text_);
      text_.clear();
    }
    text_ += ']';
    text_ += after;
  }
  std::string finish() {
    packer_.add(text_);
    return packer_.finish();
  }

 private:
  void put_element(std::string_view text) { json::quote(text_, text); }
  template <std::integral Number> void put_element(Number number) {
    std::array<char, 24> digits{};
    const char* const end = std::to_chars(digits.begin(), digits.end(), static_cast<std::int64_t>(number)).ptr;
    text_.append(digits.data(), static_cast<std::size_t>(end - digits.data()));
  }

  PagePacker packer_;
  std::string text_;
};

std::int64_t number_or_minus_one(ProcessId p) { return p == nobody ? -1 : std::int64_t{index(p)}; }

/// The events that the document links to. Connections and exchanges of machines have their own names for them.
std::vector<std::size_t> find_named_events(const ordered_json& document) {
  std::vector<std::size_t> named;
  std::vector<const ordered_json*> open;
  for (const auto& [name, part] : document.items())
    if (name != "scenario") open.push_back(&part);
  while (!open.empty()) {
    const ordered_json& part = *open.back();
    open.pop_back();
    for (const char* name : {"record", "first", "last", "request", "answer"})
      if (part.contains(name) && part[name].is_number_integer()) named.push_back(part[name].get<std::size_t>());
    if (!part.is_structured()) continue;
    for (const ordered_json& inner : part) open.push_back(&inner);
  }
  return named;
}

/// A list for each column. Times and causes are differences, which compress better. "skip" says how many events were
/// left out before each one.
void put_events(DataWriter& out, const EventColumns& events, const RunLog& log, const std::vector<bool>& is_needed) {
  std::vector<std::uint32_t> kept;
  std::vector<std::uint32_t> bodies;  // the numbers in the log of those that the page needs
  constexpr auto unused = ~std::uint32_t{0};
  std::vector<std::uint32_t> body_in_page(log.bodies.texts().size(), unused);
  for (std::uint32_t i = 0; i < events.size(); ++i) {
    if (!is_needed[i]) continue;
    kept.push_back(i);
    if (body_in_page[events[i].body] != unused) continue;
    body_in_page[events[i].body] = static_cast<std::uint32_t>(bodies.size());
    bodies.push_back(events[i].body);
  }
  const std::size_t n = kept.size();
  const auto event = [&](std::size_t k) -> const RunLog::Event& { return events[kept[k]]; };
  const auto time = [&](std::size_t k) { return (event(k).at - (k > 0 ? event(k - 1).at : Time{})).count(); };
  const auto skip = [&](std::size_t k) { return k > 0 ? kept[k] - kept[k - 1] - 1 : kept[k]; };
  const auto cause = [&](std::size_t k) {
    return events.cause(kept[k]) == RunLog::no_event ? 0 : kept[k] - events.cause(kept[k]);
  };
  out.put(R"("events":{)");
  if (log.window) {
    out.put(R"("size":)" + std::to_string(events.size()) + ",");
    out.put_list("skip", n, skip, ',');
  }
  out.put_list("t", n, time, ',');
  out.put_list("kind", n, [&](std::size_t k) { return static_cast<int>(event(k).kind); }, ',');
  out.put_list("p", n, [&](std::size_t k) { return number_or_minus_one(event(k).process); }, ',');
  out.put_list("q", n, [&](std::size_t k) { return number_or_minus_one(event(k).peer); }, ',');
  out.put_list("cause", n, cause, ',');
  out.put_list("type", n, [&](std::size_t k) { return event(k).type; }, ',');
  out.put_list("body", n, [&](std::size_t k) { return body_in_page[event(k).body]; }, '}');
  out.put(",");
  const auto body = [&](std::size_t k) { return std::string_view(log.bodies.texts()[bodies[k]]); };
  out.put_list("bodies", bodies.size(), body, ',');
}

void put_states(DataWriter& out, const RunLog& log) {
  const auto& all = log.states;
  const auto& gaps = log.state_gaps;
  const auto keep = [&](std::size_t i) { return all[i].keep ? static_cast<std::int64_t>(*all[i].keep) : -1; };
  const auto until = [&](std::size_t i) { return std::min(gaps[i].until, log.events.size() + 1); };
  out.put(R"("states":{)");
  out.put_list("records", all.size(), [&](std::size_t i) { return all[i].events; }, ',');
  out.put_list("process", all.size(), [&](std::size_t i) { return index(all[i].process); }, ',');
  out.put_list("keep", all.size(), keep, ',');
  out.put_list("drop", all.size(), [&](std::size_t i) { return all[i].drop; }, ',');
  out.put_list("text", all.size(), [&](std::size_t i) { return std::string_view(all[i].text); }, ',');
  out.put(R"("gaps":{)");
  out.put_list("process", gaps.size(), [&](std::size_t i) { return index(gaps[i].process); }, ',');
  out.put_list("from", gaps.size(), [&](std::size_t i) { return gaps[i].from; }, ',');
  out.put_list("until", gaps.size(), until, '}');
  out.put("}");
}

}  // namespace

std::string pack_run(const ordered_json& document, const EventColumns& events, const RunLog& log) {
  constexpr std::size_t many_events = 50'000;
  DataWriter out(events.size() > many_events);
  std::string head = document.dump(-1, ' ', false, ordered_json::error_handler_t::replace);
  head.back() = ',';
  out.put(head);
  if (!document.contains("history")) out.put(R"("history":)" + log.linearization + ",");
  put_events(out, events, log,
             events.find_needed(log.window ? find_named_events(document) : std::vector<std::size_t>()));
  put_states(out, log);
  out.put("}");
  return out.finish();
}

}  // namespace faultline::explain
