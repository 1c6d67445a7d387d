// page_data.hpp: writes the data of a run as explain/html/web/data.js reads it.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "explain/html/event_columns.hpp"

namespace faultline::explain {

/// Returns what pack_for_page() returns for the object `document` with four more members: "events", "bodies", "states",
/// and "history" if the document has none. They are large, so they are never in memory as JSON.
///
/// If the log has a window, most events outside of it are left out, and the others keep their numbers. The page has
/// each event that the document names in a member "record".
std::string pack_run(const nlohmann::ordered_json& document, const EventColumns&, const RunLog&);

}  // namespace faultline::explain
