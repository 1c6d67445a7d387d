// message_notes.hpp: find_notes() for a system whose messages can be decoded.
#pragma once
#include "tools/explain/violation/notes.hpp"

namespace faultline::tools::violation {

Notes find_notes_in_messages(const ViolatedRun&, const Finding& violated);

}  // namespace faultline::tools::violation
