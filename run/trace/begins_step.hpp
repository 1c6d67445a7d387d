// begins_step.hpp: the records after which a handler runs.
#pragma once
#include "sim/trace/record.hpp"

namespace faultline {

inline bool begins_step(Kind kind) {
  return kind == Kind::Start || kind == Kind::Request || kind == Kind::Deliver || kind == Kind::Fire ||
         kind == Kind::Restart;
}

}  // namespace faultline
