#include "machines/mpi/rank_setup.hpp"

#include <algorithm>

#include "machines/mpi/frames.hpp"

namespace faultline {

std::string_view libmpi_image();  // cmake/libmpi.cmake

static constexpr const char* directory_of_libmpi = "/run/mpi";

void add_libmpi(nodes::MachineSetup& setup) {
  setup.has_channel = true;
  setup.files.push_back({directory_of_libmpi + std::string("/libmpi.so.40"), {}, std::string(libmpi_image())});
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
