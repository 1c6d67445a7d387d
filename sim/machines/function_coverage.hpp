// function_coverage.hpp: which functions of Linux binaries the runs of a campaign have entered.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

namespace faultline {

struct CoveredFunction {
  std::string name{};
  std::string package{};  ///< only of Go
  std::string file{};     ///< empty without debug information
  std::uint32_t line = 0;
  bool was_entered = false;
};

/// A program or shared library.
struct CoveredBinary {
  std::string name{};
  bool is_interpreter = false;               ///< such as the JVM, whose own functions say nothing about the system
  std::vector<CoveredFunction> functions{};  ///< empty for an interpreter, or without symbols
};

/// Measures the runs of this process and its later forks, for as long as it exists.
class CoverageMeter {
 public:
  virtual ~CoverageMeter() = default;
  virtual std::vector<CoveredBinary> read() const = 0;
};

}  // namespace faultline
