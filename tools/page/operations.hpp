// operations.hpp: the operations of clients and their linearization, for tools/page/web/operations.js.
#pragma once
#include "check/check.hpp"

namespace faultline::tools {

/// Returns JSON: a sentence, and the operations in the order that explains their answers. If there is no such order, it
/// has the shortest beginning of the history that has none. Returns "null" for transactions and for an empty history.
std::string linearization_json(const ClientHistory&);

}  // namespace faultline::tools
