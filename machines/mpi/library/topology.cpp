// Cartesian and graph topologies. Ranks are never reordered.
#include <algorithm>

#include "machines/mpi/library/collective.hpp"
#include "machines/mpi/library/info.hpp"

namespace faultline::libmpi {
namespace {

const Topology& topology_of(Comm comm, Topology::Kind kind) {
  require(comm->topology.kind == kind, ErrTopology, "the communicator has no topology of this kind");
  return comm->topology;
}

std::vector<int> coordinates_of(const Topology& grid, int rank) {
  std::vector<int> coordinates(grid.dimensions.size());
  for (std::size_t d = coordinates.size(); d-- > 0; rank /= grid.dimensions[d])
    coordinates[d] = rank % grid.dimensions[d];
  return coordinates;
}

/// `proc_null` beyond the edge of a dimension that is not periodic.
int rank_in_grid(const Topology& grid, const int* coordinates) {
  int rank = 0;
  for (std::size_t d = 0; d < grid.dimensions.size(); ++d) {
    const int size = grid.dimensions[d], wrapped = (coordinates[d] % size + size) % size;
    if (wrapped != coordinates[d] && !grid.periods[d]) return proc_null;
    rank = rank * size + wrapped;
  }
  return rank;
}

int shifted_rank(const Topology& grid, int rank, int dimension, int distance) {
  std::vector<int> coordinates = coordinates_of(grid, rank);
  require(dimension >= 0 && dimension < std::ssize(coordinates), ErrDims, "the grid has no such dimension");
  coordinates[dimension] += distance;
  return rank_in_grid(grid, coordinates.data());
}

Comm with_grid(const CommunicatorPtr& comm, Topology grid) {
  if (!comm) return Comm::null();
  for (int d = 0; d < std::ssize(grid.dimensions); ++d)
    for (const int distance : {-1, 1}) grid.sources.push_back(shifted_rank(grid, comm->rank, d, distance));
  grid.destinations = grid.sources;
  comm->topology = std::move(grid);
  return Comm::of(comm);
}

/// The communicator of the first `count` ranks.
CommunicatorPtr first_members(Comm comm, Count count) {
  require(count >= 0 && count <= comm->size(), ErrArg, "the topology has more nodes than the communicator");
  wait(start_barrier(comm.get()));
  return derive_communicator(*comm, {comm->members.begin(), comm->members.begin() + count});
}

Ranks neighbours_in_graph(const Topology& graph, int rank) {
  require(rank >= 0 && rank < std::ssize(graph.index), ErrRank, "the graph has no such node");
  return {graph.edges.begin() + (rank > 0 ? graph.index[rank - 1] : 0), graph.edges.begin() + graph.index[rank]};
}

void copy_at_most(const std::vector<int>& values, int most, int* array) {
  std::copy_n(values.begin(), std::min<Aint>(std::ssize(values), most), array);
}

bool is_unweighted(const int* weights) { return reinterpret_cast<Aint>(weights) == 2; }

/// Multiplies the smallest factor by each prime, the largest first. The result is in descending order.
std::vector<int> balanced_factors(int product, std::size_t count) {
  std::vector<int> primes, factors(count, 1);
  for (int prime = 2; product > 1; ++prime)
    for (; product % prime == 0; product /= prime) primes.insert(primes.begin(), prime);
  for (const int prime : primes) {
    factors.back() *= prime;
    std::ranges::rotate(std::ranges::upper_bound(factors.begin(), factors.end() - 1, factors.back(), std::greater()),
                        factors.end() - 1, factors.end());
  }
  return factors;
}

}  // namespace

extern "C" {

int MPI_Topo_test(Comm comm, int* kind) {
  return call([&] { out(kind) = comm->topology.kind == Topology::None ? undefined : int{comm->topology.kind}; });
}

int MPI_Dims_create(int nodes, int count, int* dimensions) {
  return call([&] {
    require(nodes > 0 && count >= 0, ErrDims, "the number of nodes or dimensions is invalid");
    for (int d = 0; d < count; ++d) {
      require(dimensions[d] >= 0 && nodes % std::max(dimensions[d], 1) == 0, ErrDims, "a dimension does not fit");
      nodes /= std::max(dimensions[d], 1);
    }
    const auto free = static_cast<std::size_t>(std::count(dimensions, dimensions + count, 0));
    require(free > 0 || nodes == 1, ErrDims, "the dimensions do not multiply to the number of nodes");
    for (const int factor : balanced_factors(nodes, free)) *std::find(dimensions, dimensions + count, 0) = factor;
  });
}
int MPI_Cart_create(Comm comm, int count, const int* dimensions, const int* periods, int /*reorder*/, Comm* grid) {
  return call([&] {
    comm.get();
    require(count == 0 || (count > 0 && dimensions && periods), ErrArg, "the dimensions are invalid");
    Count nodes = 1;
    for (int d = 0; d < count; ++d) {
      require(dimensions[d] > 0, ErrArg, "a dimension is not positive");
      nodes *= dimensions[d];
    }
    out(grid) = with_grid(first_members(comm, nodes),
                          {Topology::Cartesian, {dimensions, dimensions + count}, {periods, periods + count}});
  });
}
int MPI_Cart_sub(Comm comm, const int* is_kept, Comm* part) {
  return call([&] {
    const Topology& grid = topology_of(comm, Topology::Cartesian);
    std::vector<int> corner = coordinates_of(grid, comm->rank);
    Topology kept{Topology::Cartesian};
    for (std::size_t d = 0; d < corner.size(); ++d) {
      if (!is_kept[d]) continue;
      corner[d] = 0;
      kept.dimensions.push_back(grid.dimensions[d]);
      kept.periods.push_back(grid.periods[d]);
    }
    out(part) = with_grid(split_communicator(comm.get(), rank_in_grid(grid, corner.data()), 0), kept);
  });
}
int MPI_Cartdim_get(Comm comm, int* count) {
  return call([&] { out(count) = static_cast<int>(topology_of(comm, Topology::Cartesian).dimensions.size()); });
}
int MPI_Cart_get(Comm comm, int most, int* dimensions, int* periods, int* coordinates) {
  return call([&] {
    const Topology& grid = topology_of(comm, Topology::Cartesian);
    copy_at_most(grid.dimensions, most, dimensions);
    copy_at_most(grid.periods, most, periods);
    copy_at_most(coordinates_of(grid, comm->rank), most, coordinates);
  });
}
int MPI_Cart_coords(Comm comm, int rank, int most, int* coordinates) {
  return call([&] {
    comm->world_rank_of(rank);
    copy_at_most(coordinates_of(topology_of(comm, Topology::Cartesian), rank), most, coordinates);
  });
}
int MPI_Cart_rank(Comm comm, const int* coordinates, int* rank) {
  return call([&] {
    const int found = rank_in_grid(topology_of(comm, Topology::Cartesian), coordinates);
    require(found != proc_null, ErrArg, "the coordinates are outside the grid");
    out(rank) = found;
  });
}
int MPI_Cart_shift(Comm comm, int dimension, int distance, int* source, int* destination) {
  return call([&] {
    const Topology& grid = topology_of(comm, Topology::Cartesian);
    out(source) = shifted_rank(grid, comm->rank, dimension, -distance);
    out(destination) = shifted_rank(grid, comm->rank, dimension, distance);
  });
}

int MPI_Graph_create(Comm comm, int nodes, const int* index, const int* edges, int /*reorder*/, Comm* graph) {
  return call([&] {
    const CommunicatorPtr made = first_members(comm, nodes);
    out(graph) = Comm::of(made);
    if (!made) return;
    Topology& topology = made->topology;
    topology = {.kind = Topology::Graph, .index = {index, index + nodes}, .edges = {edges, edges + index[nodes - 1]}};
    topology.sources = topology.destinations = neighbours_in_graph(topology, made->rank);
  });
}
int MPI_Graphdims_get(Comm comm, int* nodes, int* edges) {
  return call([&] {
    out(nodes) = static_cast<int>(topology_of(comm, Topology::Graph).index.size());
    out(edges) = static_cast<int>(comm->topology.edges.size());
  });
}
int MPI_Graph_get(Comm comm, int most_nodes, int most_edges, int* index, int* edges) {
  return call([&] {
    copy_at_most(topology_of(comm, Topology::Graph).index, most_nodes, index);
    copy_at_most(comm->topology.edges, most_edges, edges);
  });
}
int MPI_Graph_neighbors_count(Comm comm, int rank, int* count) {
  return call(
      [&] { out(count) = static_cast<int>(neighbours_in_graph(topology_of(comm, Topology::Graph), rank).size()); });
}
int MPI_Graph_neighbors(Comm comm, int rank, int most, int* neighbours) {
  return call([&] { copy_at_most(neighbours_in_graph(topology_of(comm, Topology::Graph), rank), most, neighbours); });
}

int MPI_Dist_graph_create_adjacent(Comm comm, int in_degree, const int* sources, const int* source_weights,
                                   int out_degree, const int* destinations, const int* destination_weights, Info,
                                   int /*reorder*/, Comm* graph) {
  return call([&] {
    const CommunicatorPtr made = first_members(comm, comm->size());
    require(in_degree >= 0 && out_degree >= 0, ErrArg, "a degree is negative");
    made->topology = {.kind = Topology::DistributedGraph,
                      .sources = {sources, sources + in_degree},
                      .destinations = {destinations, destinations + out_degree},
                      .is_weighted = !is_unweighted(source_weights) && !is_unweighted(destination_weights)};
    if (made->topology.is_weighted) {
      made->topology.source_weights.assign(source_weights, source_weights + in_degree);
      made->topology.destination_weights.assign(destination_weights, destination_weights + out_degree);
    }
    out(graph) = Comm::of(made);
  });
}
int MPI_Dist_graph_neighbors_count(Comm comm, int* in_degree, int* out_degree, int* is_weighted) {
  return call([&] {
    const Topology& graph = topology_of(comm, Topology::DistributedGraph);
    out(in_degree) = static_cast<int>(graph.sources.size());
    out(out_degree) = static_cast<int>(graph.destinations.size());
    out(is_weighted) = graph.is_weighted;
  });
}
int MPI_Dist_graph_neighbors(Comm comm, int most_in, int* sources, int* source_weights, int most_out, int* destinations,
                             int* destination_weights) {
  return call([&] {
    const Topology& graph = topology_of(comm, Topology::DistributedGraph);
    copy_at_most(graph.sources, most_in, sources);
    copy_at_most(graph.destinations, most_out, destinations);
    if (!is_unweighted(source_weights)) copy_at_most(graph.source_weights, most_in, source_weights);
    if (!is_unweighted(destination_weights)) copy_at_most(graph.destination_weights, most_out, destination_weights);
  });
}
}

}  // namespace faultline::libmpi
