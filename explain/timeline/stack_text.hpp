// stack_text.hpp: the stack of a thread, one line per frame.
#pragma once
#include "sim/machines/stack_event.hpp"

namespace faultline::explain {

/// Such as "flush (src/wal.c:12)", or "libsqlite3.so.0+0x8f21c" without a symbol.
std::string frame_text(const StackFrame&);
/// The first frames that are not in a language's runtime or standard library, without their directories.
std::vector<std::string> brief_stack(const std::vector<StackFrame>&);

}  // namespace faultline::explain
