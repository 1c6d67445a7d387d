// suite_options.hpp: `--test` and `--openapi`, which add a client with a test suite (docs/reference/suites.md).
#pragma once
#include "cli/command_line/options.hpp"

namespace faultline::cli {

struct SuiteOptions {
  std::string command{}, openapi{}, url{};

  void declare(Options&);
  /// Puts the value for --set that adds the client to this file before the others. Throws Misuse.
  void add_setting(const std::string& file, std::vector<std::string>& sets) const;
};

}  // namespace faultline::cli
