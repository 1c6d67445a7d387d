// history_notes.hpp: recognizes the events of a history among the lines that a program writes.
#pragma once
#include <string_view>

namespace faultline {

/// Is this line in the log of a group with "history" meant as an event? It may still be unreadable. A line that a kill
/// has cut is no event, and the caller must not ask for it.
bool is_history_line(std::string_view line);

}  // namespace faultline
