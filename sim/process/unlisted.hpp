// unlisted.hpp: a message or a timer that an algorithm gets, although it is missing from its `Messages` or `Timers`.
//
// Neither the compiler nor the sender can know that this is a mistake: another algorithm may get the message, or the
// receiver may read the Payload itself. It is certain when the receiver has no handler for it.
#pragma once
#include <optional>
#include <string>

#include "sim/process/deployment.hpp"
#include "sim/process/module.hpp"

namespace faultline {

/// Remembers in an Unreadable effect that its module got a value of this type, if the module does not list the type.
void note_if_unlisted(Effect&, std::uint32_t type, bool is_timer);
/// The same for the messages that an indication carries.
void note_if_unlisted(Effect&, const Type& indication, const void* value);

/// Names the algorithm, the type and the line to write, if a list that lacks a type is the cause of this Unreadable
/// effect. Returns nothing if there may be another cause: a liar, or a sender that runs another version.
std::optional<std::string> explain_unlisted(const Effect&, const Deployment&);

}  // namespace faultline
