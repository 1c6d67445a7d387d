#include "run/console/program.hpp"

#include "run/console/built_commit.hpp"
#include "run/console/usage.hpp"

namespace faultline {

const char* tools::version() { return FAULTLINE_VERSION; }

std::string version_and_commit() {
  const std::string commit = FAULTLINE_COMMIT;
  return version() + (commit.empty() ? "" : " (" + commit + ")");
}

}  // namespace faultline
