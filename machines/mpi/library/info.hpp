// info.hpp: info objects (MPI 3.1, chapter 9). The library ignores all hints.
#pragma once
#include <vector>

#include "machines/mpi/library/handle.hpp"

extern "C" char ompi_mpi_info_null[], ompi_mpi_info_env[];

namespace faultline::libmpi {

struct InfoObject : Object {
  static constexpr const char* kind = "info object";
  static constexpr ErrorClass error = ErrInfo;
  static constexpr const void* null_symbol = ompi_mpi_info_null;

  struct Entry {
    std::string key, value;
  };
  std::vector<Entry> entries{};
};
using Info = Handle<InfoObject>;

}  // namespace faultline::libmpi
