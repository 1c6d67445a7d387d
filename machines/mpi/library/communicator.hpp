// communicator.hpp: communicators and their topologies (MPI 3.1, chapters 6 and 7).
#pragma once
#include <cstdint>

#include "machines/mpi/library/group.hpp"

extern "C" char ompi_mpi_comm_null[], ompi_mpi_comm_world[], ompi_mpi_comm_self[];

namespace faultline::libmpi {

struct Topology {
  enum Kind : unsigned char { None, Cartesian, Graph, DistributedGraph };
  Kind kind = None;
  std::vector<int> dimensions{}, periods{};                  // of a Cartesian one
  std::vector<int> index{}, edges{};                         // of a graph
  Ranks sources{}, destinations{};                           ///< the neighbours of this rank; they may be `proc_null`
  std::vector<int> source_weights{}, destination_weights{};  // of a distributed graph
  bool is_weighted = false;
};

struct Communicator : Object {
  static constexpr const char* kind = "communicator";
  static constexpr ErrorClass error = ErrComm;
  static constexpr const void* null_symbol = ompi_mpi_comm_null;

  /// The context of its messages, which is even. Its collectives use the next number. Each member derives it from the
  /// parent's by hashing, so that agreeing on it takes no messages.
  std::uint64_t context = 0;
  Ranks members{};  ///< as ranks of the world
  int rank = 0;
  std::uint64_t collectives = 0;  ///< that this rank has entered
  Topology topology{};

  // An intercommunicator also has these.
  Ranks remote{};
  std::shared_ptr<Communicator> both{};  ///< of both groups, for its collectives

  int size() const { return static_cast<int>(members.size()); }
  const Ranks& peers() const { return both ? remote : members; }
  /// Fails unless `peer` is a rank of it.
  int world_rank_of(int peer) const;
  /// Such as "2", "any", or "0 (rank 2 of the world)".
  std::string describe_peer(int peer) const;
};
using Comm = Handle<Communicator>;
using CommunicatorPtr = std::shared_ptr<Communicator>;

void predefine_communicators();
inline CommunicatorPtr world() { return Comm{ompi_mpi_comm_world}.get(); }

/// A communicator that the parent's latest collective creates. Null if this rank is no member.
CommunicatorPtr derive_communicator(const Communicator& parent, Ranks members);
/// MPI_Comm_split.
CommunicatorPtr split_communicator(const CommunicatorPtr&, int color, int key);

}  // namespace faultline::libmpi
