// dollar_variables.hpp: warns of variables such as $HOME in the texts of machines that no shell reads.
#pragma once
#include "tools/command_line/console.hpp"
#include "tools/run/load.hpp"

namespace faultline::tools {

/// Warns on the error stream, once for each such variable in the commands or the environment of a group. Only names in
/// capital letters count. The script of `sh -c`, and the arguments of a language such as awk, may have variables.
void warn_of_dollar_variables(const Loaded&, const Console&);

}  // namespace faultline::tools
