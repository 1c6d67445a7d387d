// notes.hpp: finds the values and the losses that help a reader to understand a violation.
//
// Each note is a fact of the trace. None says that it is the cause, because one run cannot show that. A loss gets a
// note only if the trace ties it to the violation. No protocol and no property is known here by its name.
#pragma once
#include "check/check.hpp"
#include "explain/violation/past.hpp"
#include "sim/process/algorithm_info.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline::explain::violation {

/// A sentence about an event. It begins with a small letter, and has no full stop.
struct Note {
  std::size_t event = 0;
  std::string text;
};

struct Notes {
  std::string summary;       ///< such as "the value of the counter fell from 115 to 23"; mostly empty
  std::vector<Note> values;  ///< what clients got before the violation and with it
  std::vector<Note> losses;  ///< of messages, of writes to a disk, and of the state of a process

  /// The values and the losses, in the order of their events.
  std::vector<Note> in_order() const;
};

struct ViolatedRun {
  const Past& past;
  const Scenario& scenario;
  const std::vector<Fault>& plan;              ///< as resolved
  const PortInfo& port;                        ///< of the outermost module
  std::function<std::string(Time)> time_text;  ///< writes a time inside a sentence
};

/// For a system whose messages can be decoded. Returns no notes for a violation that has no place in the trace.
Notes find_notes_in_messages(const ViolatedRun&, const Finding& violated);

}  // namespace faultline::explain::violation
