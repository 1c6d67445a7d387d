// struct_names.hpp: the names of the structs inside messages, because a lie names the values that it replaces.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/stack.hpp"

namespace faultline {

/// The name without its scope and without the arguments of a template, because these differ between compilers. So it is
/// "Certificate" for `HotStuff::Certificate`, and "Signed" for `Signed<HotStuff::BlockId>`.
std::string_view name_of_struct(const Type&);
/// The names of the messages of the stack and of the structs inside them, in order. A name is there once for each
/// message that has it. Those of links are left out, because links only carry the messages of others.
std::vector<std::string> names_of_sent_structs(const Stack&);

}  // namespace faultline
