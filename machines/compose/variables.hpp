// variables.hpp: Compose's interpolation and env files.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "machines/compose/references.hpp"
#include "machines/compose/tree.hpp"

namespace faultline::compose {

using Lookup = std::function<std::optional<std::string>(const std::string& name)>;
using Variables = std::map<std::string, std::string>;

/// What all interpolations of a project have in common.
struct Expansions {
  std::set<std::string> unset{};  ///< variables that have neither a value nor a default
  std::size_t bytes = 0;          ///< of the values that replaced references, of env files, and of extended services
  References references{};
  Lookup refer{};  ///< returns a mark in place of a value from the shell or .env
};

/// Replaces $NAME, ${NAME...} and $$ in all values, but not in keys. What programs get becomes a mark. Throws an Error.
void interpolate(Tree&, const Lookup&, Expansions&);

/// Adds the assignments of an env file to `variables`. A reference is resolved by `outer`, or else by `variables`. A
/// raw file has no quotes and no references. Throws an Error.
void read_env_file(const std::string& file, bool is_raw, const Lookup& outer, Variables& variables, Expansions&);

/// The value that Compose gives a variable: an unquoted 1.10 is "1.1", and True is "true". Throws an Error for a date,
/// whose conversion nobody intends.
std::string value_of_variable(const Tree&);

}  // namespace faultline::compose
