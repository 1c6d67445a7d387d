// coverage_files.hpp: the temporary directory in which all workers of a campaign mark the functions that they enter.
//
// Each binary has a subdirectory with a link to it, and a file with one byte per function that the workers map. So a
// function costs a trap only until some run has entered it.
#pragma once
#include <memory>
#include <span>

#include "sim/machines/function_coverage.hpp"

namespace faultline::kernel {

struct FunctionTable {
  std::vector<std::uint64_t> offsets{};  ///< of the entries in the file, sorted
  std::string first_bytes{};
  std::span<char> entered{};  ///< shared by all workers
};

std::unique_ptr<CoverageMeter> make_coverage_meter();
bool is_coverage_measured();
/// `name` is the file name on the machine. Null for the C library and the like. The table lives as long as the process.
const FunctionTable* function_table_of(const std::string& host_path, const std::string& name);

}  // namespace faultline::kernel
