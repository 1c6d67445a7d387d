// group.hpp: groups of ranks (MPI 3.1, section 6.3).
#pragma once
#include <vector>

#include "machines/mpi/library/handle.hpp"

extern "C" char ompi_mpi_group_null[], ompi_mpi_group_empty[];

namespace faultline::libmpi {

using Ranks = std::vector<int>;

struct RankGroup : Object {
  static constexpr const char* kind = "group";
  static constexpr ErrorClass error = ErrGroup;
  static constexpr const void* null_symbol = ompi_mpi_group_null;

  Ranks members{};  ///< as ranks of the world
};
using Group = Handle<RankGroup>;

Group group_of(Ranks members);
/// `undefined` if it is no member.
int index_in(const Ranks&, int world_rank);
Comparison compare_members(const Ranks&, const Ranks&);
/// 0, 1, ..., count - 1
Ranks first_ranks(int count);

}  // namespace faultline::libmpi
