#include "mpi_backend/build_id.hpp"

#include <fstream>
#include <string>

namespace faultline::mpi {

std::string boot_id() {
  std::string id;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> id;
  return id;
}

}  // namespace faultline::mpi
