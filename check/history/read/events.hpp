// events.hpp: the events of a history as its text tells them, before anybody asks what they mean.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "check/history/read/formats.hpp"

namespace faultline::history {

/// What is wrong, and at which byte of the text.
struct Complaint {
  std::size_t offset = 0;
  std::string message;
  std::size_t line = 1, column = 1;
};

/// One event of a client. What the text does not tell is empty.
struct Event {
  std::size_t offset = 0;
  std::optional<std::uint64_t> client;
  std::string type, function;
  std::optional<Value> key;
  Value value;
  Time at = Moment::untimed;
  std::optional<Complaint> unreadable{};  ///< of its value: a map with a repeated key, for example
  std::size_t line = 1, column = 1;
  bool is_final = false;     ///< it has :final? true
  Fail fail = Fail::Absent;  ///< what it means if its type is fail, and if the user does not say
};

struct Events {
  std::vector<Event> clients;  ///< in the order of the text
  std::uint64_t others = 0;    ///< how many events were skipped, but for those of :nemesis
  std::vector<Complaint> complaints;
};

/// Where the first event of a Jepsen log begins, behind a marker such as "jepsen.util - "; npos if there is none.
std::size_t behind_log_marker(std::string_view text);

/// Reads all events of a text, in the order of its lines. Gives up after 20 complaints. It is for programs that use the
/// library; read_history() needs less memory.
Events read_events(std::string_view text, Format);

/// The value that a user wrote in EDN: 0, nil, "text", [1 2]. Nothing if it is no such value.
std::optional<Value> value_from(std::string_view text);

}  // namespace faultline::history
