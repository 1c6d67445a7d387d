// event_store.hpp: keeps the events of a history until the last one is read, in about 70 bytes each.
//
// No event can be judged earlier, because a later line may have an earlier time.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "check/history/read/edn.hpp"
#include "check/history/read/formats.hpp"
#include "check/history/read/text_window.hpp"

namespace faultline::history {

inline constexpr std::uint64_t no_client = ~std::uint64_t{0};

/// An event whose values are still forms.
struct RawEvent {
  TextPlace place{};
  std::uint64_t client = no_client;
  Time at = Moment::untimed;
  std::string type{}, function{};
  std::optional<edn::Form> key{};
  edn::Form value{};
  bool is_final = false;
  Fail fail = Fail::Absent;
};

enum class EventRole : std::uint8_t { Invocation, Answer, Info };

/// What ordering needs to know of an event.
struct StoredEvent {
  Time at;
  std::uint64_t client;
  std::uint32_t chunk, offset;  ///< of its other members; they grow in the order of the text
  EventRole role;
  std::uint32_t number;  ///< in the order of the text, from 0
};

class EventStore {
 public:
  /// In the order of the text at first. The owner may reorder them, and change their clients.
  std::vector<StoredEvent> entries;

  void add(const RawEvent&);
  RawEvent at(std::size_t entry) const;
  /// Lets the memory of an event go. It must not be asked for again.
  void release(std::size_t entry);

 private:
  struct Chunk {
    std::string bytes;
    std::size_t events = 0;
  };
  std::vector<Chunk> chunks_;
  std::string packed_;  // the last event, kept for its capacity
};

}  // namespace faultline::history
