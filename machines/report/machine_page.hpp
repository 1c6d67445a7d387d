// machine_page.hpp: what the page of a run of machines has beyond other pages, and what it leaves out.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "explain/html/event_columns.hpp"
#include "run/trace/machine_words.hpp"

namespace faultline {

/// Changes the document that explain/html/web/data.js reads. It adds the machines and their connections, puts their
/// names into all sentences, and removes the events that are RunLog::Event::is_routine. Does nothing without machines.
void show_machines(const MachineNames&, const explain::RunLog&, nlohmann::ordered_json& document,
                   explain::EventColumns&);

}  // namespace faultline
