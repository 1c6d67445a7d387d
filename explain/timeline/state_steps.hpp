// state_steps.hpp: what the handlers of actors did to their states.
//
// The followed values are those of the requests that the violation names, or else of the latest requests. A value
// counts only if no other request has it, so a key is not followed, but what is written to it is.
#pragma once
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

/// An entry without text for each handler call and each lost message. Its weight grows with the relevance of what it
/// has changed, as far as the log has states.
Timeline list_handler_calls(const Run&);
/// Sets the text of some of these entries, and the changed fields as their context. That takes too long for all.
void word_handler_calls(const Run&, Timeline& steps);

/// Adds as evidence the steps after which a process no longer has a followed value, what each restart has lost, and the
/// last change before that crash. Raises the weight of the requests with these values, and of their responses.
void add_lost_values(const Run&, Timeline&);

}  // namespace faultline::explain
