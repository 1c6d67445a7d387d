// struct_names.hpp: the names of the structs inside messages, because a lie names the values that it replaces.
#pragma once
#include <string_view>
#include <vector>

#include "sim/process/algorithm_info.hpp"

namespace faultline {

/// The name without its scope and without the arguments of a template, because these differ between compilers. So it is
/// "Certificate" for `HotStuff::Certificate`, and "Signed" for `Signed<HotStuff::BlockId>`.
std::string_view name_of_struct(const StructType&);
/// The messages of the algorithm and the structs inside them, each once.
std::vector<const StructType*> structs_sent_by(const Algorithm&);

}  // namespace faultline
