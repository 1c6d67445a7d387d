// member_names.hpp: what the name of a member of an event says about its meaning.
#pragma once
#include <cstdint>
#include <string_view>

namespace faultline::history {

enum class NameHint : std::uint8_t {
  None,
  Key,           ///< such as k, reg or objectId
  Circumstance,  ///< who ran the operation, where or how, such as node or latency_ms
};

NameHint hint_of_name(std::string_view);

}  // namespace faultline::history
