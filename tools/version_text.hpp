// version_text.hpp: what `--version` prints. Stored files get only version(), so that they do not depend on the commit.
#pragma once
#include <string>

namespace faultline::tools {

/// Such as "0.5.0 (957f9f2f)", or "0.5.0" if the sources were not in a clone (cmake/version.cmake).
std::string version_and_commit();

}  // namespace faultline::tools
