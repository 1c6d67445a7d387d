// step_words.hpp: the messages and timers of a story, as the author of a protocol knows them.
#pragma once
#include <string>

#include "check/measure/message_names.hpp"

namespace faultline::explain {

/// The message of a protocol inside the envelopes of links. Anything else is returned as it is.
PayloadView without_envelopes(PayloadView message);

/// Type and fields, in at most `width` characters: Grant{turn:2}
std::string payload_in_story(PayloadView, std::size_t width);
/// The same with the algorithm that declares the timer, because many have one of that name: Timeout{} of Raft
std::string timer_in_story(PayloadView, std::size_t width);

}  // namespace faultline::explain
