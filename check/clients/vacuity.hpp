// vacuity.hpp: decides whether a run without a violation has shown anything.
//
// A service that does nothing satisfies every safety property. So some request must have been served
// (request_counts.hpp), and where the clients' history is the only view of the system, reads must have observed its
// writes.
#pragma once
#include <functional>
#include <string>

#include "check/history/model.hpp"

namespace faultline {

struct ObservedHistory {
  using Filter = std::function<bool(const history::Operation&)>;
  const history::History& history;
  const history::Model& model;
  Time healed;  ///< the last start or end of a fault
  bool expects_final_reads;
  Filter needs_final_read;                                ///< of a write
  std::function<std::string(const Filter&)> usual_error;  ///< of these operations, as the end of a sentence
};
/// Why the run is vacuous, or the empty string.
std::string why_vacuous(const ObservedHistory&);

bool is_acknowledged_write(const history::Operation&, const history::Model&);

/// Have events at these times ceased by `end`? The silence must exceed each earlier pause by the default bound.
bool has_ceased(std::vector<Time> events, Time end);

}  // namespace faultline
