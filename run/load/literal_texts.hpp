// literal_texts.hpp: warns of texts of machines that are taken literally, although they look like more.
#pragma once
#include "run/console/console.hpp"
#include "run/load/load.hpp"

namespace faultline {

/// Warns on the error stream:
/// - of each variable such as $HOME in the commands or the environment of a group. Only names in capital letters count.
///   The script of `sh -c`, and the arguments of a language such as awk, may have variables;
/// - of each text in "ready", "leader", "follower" and "forbid" that looks like a regular expression.
void warn_of_literal_texts(const Loaded&, const Console&);

}  // namespace faultline
