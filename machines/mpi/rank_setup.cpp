#include "machines/mpi/rank_setup.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "machines/mpi/frames.hpp"

namespace faultline {

std::string_view libmpi_image();  // cmake/libmpi.cmake

static constexpr const char* directory_of_libmpi = "/run/mpi";

/// The standard requires this name of each implementation, and programs themselves call MPI_Init.
static bool implements_mpi(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::string magic(4, '\0');
  file.read(magic.data(), std::ssize(magic));
  return magic == "\177ELF" && (std::ostringstream() << file.rdbuf()).view().contains("PMPI_Init");
}

void add_libmpi(kernel::MachineSetup& setup) {
  const std::string library = directory_of_libmpi + std::string("/libmpi.so.40");
  setup.has_channel = true;
  setup.files.push_back({library, {}, std::string(libmpi_image())});
  for (const char* name : {"libmpi.so", "libmpi.so.40", "libmpi.so.40.*"}) setup.substitutes[name] = library;
}

void excuse_other_mpi(const std::string& rank, const kernel::Machine& machine, RunFacts& facts) {
  const std::vector<std::string> files = machine.host_files();
  const auto other = std::ranges::find_if(files, implements_mpi);
  if (other == files.end()) return;
  facts.gaps.push_back(
      rank + " uses the MPI of " + std::filesystem::path(*other).filename().string() +
      ", and never called MPI_Init of Faultline's libmpi; link the program dynamically with Open MPI 4");
  facts.excuses.push_back({.cause = RunExcuse::Cause::Gap, .text = facts.gaps.back()});
}

void add_variables_of_rank(std::map<std::string, std::string>& variables, const PlacedMachine& machine,
                           std::span<const PlacedMachine> all) {
  const auto is_rank = [](const PlacedMachine& other) { return other.group->mpi.has_value(); };
  variables[nodes::variable_of_rank] =
      std::to_string(std::ranges::count_if(all.first(index(machine.process)), is_rank));
  variables[nodes::variable_of_job_size] = std::to_string(std::ranges::count_if(all, is_rank));
  variables[nodes::variable_of_eager_limit] = std::to_string(machine.group->mpi->eager_limit);
  variables.emplace("PYTHONUNBUFFERED", "1");  // under mpirun, stdout is a terminal
  std::string& path = variables["LD_LIBRARY_PATH"];
  path = directory_of_libmpi + (path.empty() ? path : ":" + path);
}

}  // namespace faultline
