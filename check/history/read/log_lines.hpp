// log_lines.hpp: finds the events among the lines that Jepsen and Maelstrom print.
//
//     2020-05-05 19:58:21 INFO [jepsen worker 3] jepsen.util: 3	:fail	:cas	[1 2]	:not-found jepsen.log
//     INFO [2020-05-05 19:58:21] jepsen worker 3 - jepsen.util 3	:fail	:cas	[1 2]	:not-found     the
//     console 3	:fail	:cas	[1 2]	:not-found history.txt
#pragma once
#include <cstddef>
#include <optional>
#include <string_view>

namespace faultline::history {

struct LogEvent {
  std::size_t begin, end;  ///< of the process in the line; type, f and value follow it
  bool has_prefix;         ///< of a logger; the lines of history.txt have none
};

/// Nothing if the line is no event. A line that only quotes an event is none.
std::optional<LogEvent> find_log_event(std::string_view line);

}  // namespace faultline::history
