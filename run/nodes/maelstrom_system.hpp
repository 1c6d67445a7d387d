// maelstrom_system.hpp: Maelstrom nodes as a system under test.
#pragma once
#include "run/system/system_under_test.hpp"

namespace faultline {

/// Nodes in WebAssembly. They are actors whose code is in a file.
class MaelstromSystem : public SystemUnderTest {
 public:
  bool recognizes(const Scenario&) const override;
  std::vector<std::string> program_files(const Scenario&) const override;
  std::optional<std::string> why_program_is_invalid(const Scenario&) const override;
};

}  // namespace faultline
