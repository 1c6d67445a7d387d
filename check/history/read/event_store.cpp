#include "check/history/read/event_store.hpp"

#include <algorithm>

namespace faultline::history {
namespace {

void pack_number(std::string& out, std::uint64_t number) {
  for (; number >= 0x80; number >>= 7) out += static_cast<char>((number & 0x7f) | 0x80);
  out += static_cast<char>(number);
}

void pack_text(std::string& out, const std::string& text) {
  pack_number(out, text.size());
  out += text;
}

bool has_number(edn::Kind kind) { return kind == edn::Kind::Boolean || kind == edn::Kind::Number; }
bool has_items(edn::Kind kind) { return kind == edn::Kind::List || kind == edn::Kind::Set || kind == edn::Kind::Map; }

void pack_form(std::string& out, const edn::Form& form) {
  pack_number(out, static_cast<std::uint64_t>(form.kind));
  if (has_number(form.kind)) pack_number(out, static_cast<std::uint64_t>(form.number));
  else if (has_items(form.kind)) pack_number(out, form.items.size());
  else pack_text(out, form.text);
  for (const edn::Form& item : form.items) pack_form(out, item);
}

class EventUnpacker {
 public:
  explicit EventUnpacker(const char* bytes) : at_(bytes) {}

  std::uint64_t number() {
    std::uint64_t number = 0;
    for (unsigned shift = 0;; shift += 7) {
      const auto byte = static_cast<unsigned char>(*at_++);
      number |= std::uint64_t{byte & 0x7fU} << shift;
      if (byte < 0x80) return number;
    }
  }
  std::string text() {
    const std::size_t size = number();
    at_ += size;
    return {at_ - size, size};
  }
  edn::Form form() {
    edn::Form read{.kind = static_cast<edn::Kind>(number())};
    if (has_number(read.kind)) read.number = static_cast<std::int64_t>(number());
    else if (has_items(read.kind)) read.items.resize(number());
    else read.text = text();
    for (edn::Form& item : read.items) item = form();
    return read;
  }

 private:
  const char* at_;
};

}  // namespace

void EventStore::add(const RawEvent& event) {
  packed_.clear();
  for (const std::size_t number : {event.place.offset, event.place.line, event.place.column})
    pack_number(packed_, number);
  pack_text(packed_, event.type);
  pack_text(packed_, event.function);
  pack_number(packed_, event.is_final);
  pack_number(packed_, static_cast<std::uint64_t>(event.fail));
  pack_number(packed_, event.key.has_value());
  if (event.key) pack_form(packed_, *event.key);
  pack_form(packed_, event.value);

  if (chunks_.empty() || chunks_.back().bytes.size() + packed_.size() > chunks_.back().bytes.capacity()) {
    const std::size_t usual = std::size_t{1} << std::min<std::size_t>(12 + chunks_.size(), 20);
    chunks_.emplace_back().bytes.reserve(std::max(usual, packed_.size()));
  }
  Chunk& chunk = chunks_.back();
  const EventRole role = event.type == "invoke" ? EventRole::Invocation
                         : event.type == "info" ? EventRole::Info
                                                : EventRole::Answer;
  entries.push_back({event.at, event.client, static_cast<std::uint32_t>(chunks_.size() - 1),
                     static_cast<std::uint32_t>(chunk.bytes.size()), role, static_cast<std::uint32_t>(entries.size())});
  chunk.bytes += packed_;
  ++chunk.events;
}

RawEvent EventStore::at(std::size_t entry) const {
  const StoredEvent& stored = entries[entry];
  EventUnpacker bytes(&chunks_[stored.chunk].bytes[stored.offset]);
  RawEvent event{.client = stored.client, .at = stored.at};
  event.place.offset = bytes.number();
  event.place.line = bytes.number();
  event.place.column = bytes.number();
  event.type = bytes.text();
  event.function = bytes.text();
  event.is_final = bytes.number() != 0;
  event.fail = static_cast<Fail>(bytes.number());
  if (bytes.number() != 0) event.key = bytes.form();
  event.value = bytes.form();
  return event;
}

void EventStore::release(std::size_t entry) {
  Chunk& chunk = chunks_[entries[entry].chunk];
  if (--chunk.events == 0) std::string().swap(chunk.bytes);
}

}  // namespace faultline::history
