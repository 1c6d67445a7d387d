// confinement.hpp: keeps scenarios, the files that they extend and their programs inside one folder.
#pragma once
#include <optional>
#include <string>

namespace faultline {

/// While it lives, why_forbidden() allows only the regular files in the folder and below it. There may be one at a
/// time, and no other thread may run when it begins or ends.
class Confinement {
 public:
  explicit Confinement(const std::string& folder);
  ~Confinement();
  Confinement(const Confinement&) = delete;
};

bool is_confined();

/// Says why the file must not be opened, such as "it is outside of the folder x, ...". Links count as the file that
/// they lead to. The answer does not tell whether a file outside exists. Returns nothing if there is no Confinement.
/// Each function that opens a file for a scenario must ask first, with the same name that it opens.
std::optional<std::string> why_forbidden(const std::string& file);

}  // namespace faultline
