// past.hpp: the events of a finished run, and their happens-before order.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/trace/record.hpp"

namespace faultline::explain::violation {

/// A record without its content. Events are named by their positions in the trace.
struct PastEvent {
  Time at{};
  Kind kind{};
  ProcessId process = nobody, peer = nobody;  ///< those of a Drop are not used; its cause has them
  std::optional<std::size_t> cause{};
  std::uint64_t number = 0;
  bool is_kill = false;  ///< of a Crash that leaves the cache of the disk as it is
};

/// What a request, an indication or a message says. Of a message it is the innermost one, without those of links.
struct Content {
  std::string type, json;
  auto operator<=>(const Content&) const = default;
};

struct Past {
  std::vector<PastEvent> events;
  std::function<Content(std::size_t)> content;  ///< of a Request, an Indication or a Send

  /// The Start, Request, Deliver, Fire or Restart that began the step of the event; else the event itself.
  std::size_t input_of(std::size_t event) const;
  /// The first Indication of the step of the event, from the event on.
  std::optional<std::size_t> indication_of(std::size_t event) const;
  /// For each event up to `event`: did it happen before `event`? A process may remember all its earlier events.
  std::vector<bool> happened_before(std::size_t event) const;
};

}  // namespace faultline::explain::violation
