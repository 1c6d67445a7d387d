// The collective operations (MPI 3.1, chapter 5 and section 7.6).
#include "machines/mpi/library/collective.hpp"
#include "machines/mpi/library/operation.hpp"

namespace faultline::libmpi {
namespace {

using Blocks = Collective::Blocks;
using Buffers = std::vector<Buffer>;

constexpr const char* same_buffers = "both buffers are the same; pass MPI_IN_PLACE as the first";

/// A buffer with one slice for each peer. Its arguments are not checked before they are needed, because most of them
/// matter only at the root.
struct Slices {
  Slices(const void* first, int each, Type of_all) : address(first), count(each), type(of_all) {}
  Slices(const void* first, const int* lengths, const int* offsets, Type of_all)
      : address(first),
        type(of_all),
        counts(lengths),
        displacements(offsets),
        is_varying(true) {}
  /// As in MPI_Alltoallw, the displacements are in bytes.
  Slices(const void* first, const int* lengths, const int* offsets, const Type* of_each)
      : address(first),
        counts(lengths),
        displacements(offsets),
        types(of_each),
        is_varying(true) {}

  Buffers for_peers(std::size_t peers) const {
    require(peers == 0 || !is_varying || (counts && displacements), ErrArg, "an array is a null pointer");
    Buffers slices;
    for (Aint i = 0; i < static_cast<Aint>(peers); ++i) {
      Buffer& slice = slices.emplace_back(address, is_varying ? counts[i] : count, types ? types[i] : type);
      slice.address += (is_varying ? displacements[i] : i * count) * (types ? 1 : slice.type->extent());
    }
    return slices;
  }
  Buffer single() const { return {address, count, type}; }

  const void* address;
  int count = 0;
  Type type{};
  const int *counts = nullptr, *displacements = nullptr;
  const Type* types = nullptr;
  bool is_varying = false;
};

Collective::Part part_for(int rank, const Buffer& buffer) {
  Collective::Part part{rank, buffer.pack()};
  part.text = buffer.describe(part.data);
  return part;
}

std::vector<Collective::Part> parts_for(const Ranks& ranks, const Buffers& buffers) {
  std::vector<Collective::Part> parts;
  parts.reserve(buffers.size());
  for (std::size_t i = 0; i < buffers.size(); ++i) parts.push_back(part_for(ranks[i], buffers[i]));
  return parts;
}

/// Unlike a receive, a collective must get exactly the amount that it expects.
void fill(const Buffer& buffer, std::string_view bytes) {
  buffer.unpack(bytes);
  if (bytes.size() < buffer.size())
    fail(ErrCount, std::to_string(bytes.size()) + " bytes arrived instead of " + std::to_string(buffer.size()));
}

Collective::Then unpack_into(Buffers buffers) {
  return [buffers = std::move(buffers)](Blocks& blocks) {
    for (std::size_t i = 0; i < std::min(blocks.size(), buffers.size()); ++i) fill(buffers[i], blocks[i]);
  };
}

RequestPtr start_broadcast(const Slices& data, int root, Comm comm) {
  const auto collective = Collective::enter(comm.get(), root);
  const Buffer buffer = data.single();
  const Collective::Part part = part_for(root, comm->rank == root ? buffer : Buffer{});
  collective->broadcast(root, part.data, part.text, [buffer, is_root = comm->rank == root](const std::string& bytes) {
    if (!is_root) fill(buffer, bytes);  // the root's buffer may be constant
  });
  return collective;
}

RequestPtr start_gather(const Slices& own, const Slices& all, int root, Comm comm) {
  const auto collective = Collective::enter(comm.get(), root);
  const Buffers results = all.for_peers(comm->rank == root ? comm->size() : 0);
  Collective::Part part = part_for(root, comm->rank == root && is_in_place(own.address) ? results[root] : own.single());
  collective->gather(root, std::move(part.data), part.text, unpack_into(results));
  return collective;
}

RequestPtr start_scatter(const Slices& all, const Slices& own, int root, Comm comm) {
  const auto collective = Collective::enter(comm.get(), root);
  const bool is_root = comm->rank == root;
  collective->exchange(parts_for(first_ranks(comm->size()), all.for_peers(is_root ? comm->size() : 0)), {root},
                       unpack_into(is_root && is_in_place(own.address) ? Buffers{} : Buffers{own.single()}));
  return collective;
}

RequestPtr start_all_gather(const Slices& own, const Slices& all, Comm comm) {
  const auto collective = Collective::enter(comm.get());
  const Buffers results = all.for_peers(comm->size());
  Collective::Part part = part_for(0, is_in_place(own.address) ? results[comm->rank] : own.single());
  collective->all_gather(std::move(part.data), part.text, unpack_into(results));
  return collective;
}

RequestPtr start_all_to_all(const Slices& sent, const Slices& received, Comm comm) {
  const auto collective = Collective::enter(comm.get());
  const Ranks all = first_ranks(comm->size());
  collective->exchange(parts_for(all, (is_in_place(sent.address) ? received : sent).for_peers(all.size())), all,
                       unpack_into(received.for_peers(all.size())));
  return collective;
}

RequestPtr start_with_neighbours(const Slices& sent, bool sends_same, const Slices& received, Comm comm) {
  const Topology& topology = comm->topology;
  require(topology.kind != Topology::None, ErrTopology, "the communicator has no topology");
  const auto collective = Collective::enter(comm.get());
  const std::size_t degree = topology.destinations.size();
  auto parts = parts_for(topology.destinations, sends_same ? Buffers(degree, sent.single()) : sent.for_peers(degree));
  // Both neighbours in a dimension may be the same rank, whose first block is the one that travels upwards.
  for (std::size_t i = 0; topology.kind == Topology::Cartesian && i < degree; i += 2) std::swap(parts[i], parts[i + 1]);
  Buffers results = received.for_peers(topology.sources.size());
  for (std::size_t i = 0; i < results.size(); ++i)
    if (topology.sources[i] == proc_null) results[i] = {};
  collective->exchange(std::move(parts), topology.sources, unpack_into(results));
  return collective;
}

/// Combines the blocks in the order of the ranks.
struct Reduction {
  Reduction(Type handle, Op op) : type(handle.get()), operation(op.get()) {
    operation->check(*type);
    require(type->symbol || !operation->symbol, ErrOp, "a predefined operation needs a predefined datatype");
  }

  std::string fold(Blocks& blocks) const {
    for (std::size_t i = blocks.size() - 1; i-- > 0;) operation->combine(type, blocks[i], blocks.back());
    return std::move(blocks.back());
  }
  Collective::Then fold_into(const Buffer& result) const {
    return [*this, result](Blocks& blocks) {
      if (!blocks.empty()) result.unpack(fold(blocks));
    };
  }

  std::shared_ptr<Datatype> type;
  std::shared_ptr<Operation> operation;
};

Buffer contribution(const void* data, const void* result, int count, Type type) {
  return {is_in_place(data) ? result : data, count, type};
}

RequestPtr start_reduce(const void* data, void* result, int count, Type type, Op op, int root, Comm comm) {
  const bool is_root = comm->rank == root;
  const Reduction reduction(type, op);
  require(!is_root || data != result || count == 0, ErrArg, same_buffers);
  const auto collective = Collective::enter(comm.get(), root, op->name);
  Collective::Part part = part_for(root, contribution(data, is_root ? result : data, count, type));
  collective->gather(root, std::move(part.data), part.text,
                     reduction.fold_into(is_root ? Buffer(result, count, type) : Buffer{}));
  return collective;
}

RequestPtr start_all_reduce(const void* data, void* result, int count, Type type, Op op, Comm comm) {
  comm.get();
  const Reduction reduction(type, op);
  require(data != result || count <= 1, ErrBuffer, same_buffers);  // Open MPI accepts one item
  const auto collective = Collective::enter(comm.get(), {}, op->name);
  Collective::Part part = part_for(0, contribution(data, result, count, type));
  const Buffer buffer(result, count, type);
  collective->gather(0, std::move(part.data), part.text, [reduction, buffer, all = collective.get()](Blocks& blocks) {
    const std::string folded = blocks.empty() ? "" : reduction.fold(blocks);
    all->broadcast(0, folded, buffer.describe(folded), [buffer](const std::string& bytes) { buffer.unpack(bytes); });
  });
  return collective;
}

RequestPtr start_scan(const void* data, void* result, int count, Type type, Op op, Comm comm, bool is_inclusive) {
  const int sources = comm->rank + (is_inclusive ? 1 : 0);
  const Reduction reduction(type, op);
  const auto collective = Collective::enter(comm.get(), {}, op->name);
  const Buffer own = contribution(data, result, count, type);
  std::vector<Collective::Part> parts;
  for (int rank = comm->rank + (is_inclusive ? 0 : 1); rank < comm->size(); ++rank)
    parts.push_back(part_for(rank, own));
  collective->exchange(std::move(parts), first_ranks(sources),
                       reduction.fold_into(sources > 0 ? Buffer(result, count, type) : Buffer{}));
  return collective;
}

/// Without `counts`, each rank gets `count` items.
RequestPtr start_reduce_scatter(const void* data, void* result, const int* counts, int count, Type type, Op op,
                                Comm comm) {
  const Ranks all = first_ranks(comm->size());
  const Reduction reduction(type, op);
  const auto collective = Collective::enter(comm.get(), {}, op->name);
  const std::vector<int> lengths = counts ? std::vector(counts, counts + all.size()) : std::vector(all.size(), count);
  std::vector<int> offsets{0};
  for (const int length : lengths) offsets.push_back(offsets.back() + length);
  const Slices slices(is_in_place(data) ? result : data, lengths.data(), offsets.data(), type);
  collective->exchange(parts_for(all, slices.for_peers(all.size())), all,
                       reduction.fold_into({result, lengths[comm->rank], type}));
  return collective;
}

}  // namespace

#define FAULTLINE_LIST(...) __VA_ARGS__
/// Defines a collective and its nonblocking form. The last parameter of each is `comm`.
#define FAULTLINE_COLLECTIVE(Blocking, Nonblocking, parameters, ...)                              \
  extern "C" int MPI_##Blocking(FAULTLINE_LIST parameters Comm comm) {                            \
    return call([&] { wait(__VA_ARGS__); });                                                      \
  }                                                                                               \
  extern "C" int MPI_##Nonblocking(FAULTLINE_LIST parameters Comm comm, RequestHandle* request) { \
    return call([&] { out(request) = RequestHandle::of(__VA_ARGS__); });                          \
  }

// clang-format off
FAULTLINE_COLLECTIVE(Barrier, Ibarrier, (), start_barrier(comm->both ? comm->both : comm.get()))
FAULTLINE_COLLECTIVE(Bcast, Ibcast, (void* data, int count, Type type, int root,),
    start_broadcast({data, count, type}, root, comm))

FAULTLINE_COLLECTIVE(Gather, Igather,
    (const void* data, int count, Type type, void* result, int each, Type result_type, int root,),
    start_gather({data, count, type}, {result, each, result_type}, root, comm))
FAULTLINE_COLLECTIVE(Gatherv, Igatherv,
    (const void* data, int count, Type type, void* result, const int* counts, const int* offsets, Type result_type,
     int root,),
    start_gather({data, count, type}, {result, counts, offsets, result_type}, root, comm))
FAULTLINE_COLLECTIVE(Scatter, Iscatter,
    (const void* data, int each, Type type, void* result, int count, Type result_type, int root,),
    start_scatter({data, each, type}, {result, count, result_type}, root, comm))
FAULTLINE_COLLECTIVE(Scatterv, Iscatterv,
    (const void* data, const int* counts, const int* offsets, Type type, void* result, int count, Type result_type,
     int root,),
    start_scatter({data, counts, offsets, type}, {result, count, result_type}, root, comm))
FAULTLINE_COLLECTIVE(Allgather, Iallgather,
    (const void* data, int count, Type type, void* result, int each, Type result_type,),
    start_all_gather({data, count, type}, {result, each, result_type}, comm))
FAULTLINE_COLLECTIVE(Allgatherv, Iallgatherv,
    (const void* data, int count, Type type, void* result, const int* counts, const int* offsets, Type result_type,),
    start_all_gather({data, count, type}, {result, counts, offsets, result_type}, comm))
FAULTLINE_COLLECTIVE(Alltoall, Ialltoall,
    (const void* data, int count, Type type, void* result, int each, Type result_type,),
    start_all_to_all({data, count, type}, {result, each, result_type}, comm))
FAULTLINE_COLLECTIVE(Alltoallv, Ialltoallv,
    (const void* data, const int* counts, const int* offsets, Type type,
     void* result, const int* result_counts, const int* result_offsets, Type result_type,),
    start_all_to_all({data, counts, offsets, type}, {result, result_counts, result_offsets, result_type}, comm))
FAULTLINE_COLLECTIVE(Alltoallw, Ialltoallw,
    (const void* data, const int* counts, const int* offsets, const Type* types,
     void* result, const int* result_counts, const int* result_offsets, const Type* result_types,),
    start_all_to_all({data, counts, offsets, types}, {result, result_counts, result_offsets, result_types}, comm))

FAULTLINE_COLLECTIVE(Reduce, Ireduce, (const void* data, void* result, int count, Type type, Op op, int root,),
    start_reduce(data, result, count, type, op, root, comm))
FAULTLINE_COLLECTIVE(Allreduce, Iallreduce, (const void* data, void* result, int count, Type type, Op op,),
    start_all_reduce(data, result, count, type, op, comm))
FAULTLINE_COLLECTIVE(Scan, Iscan, (const void* data, void* result, int count, Type type, Op op,),
    start_scan(data, result, count, type, op, comm, true))
FAULTLINE_COLLECTIVE(Exscan, Iexscan, (const void* data, void* result, int count, Type type, Op op,),
    start_scan(data, result, count, type, op, comm, false))
FAULTLINE_COLLECTIVE(Reduce_scatter, Ireduce_scatter,
    (const void* data, void* result, const int* counts, Type type, Op op,),
    start_reduce_scatter(data, result, &out(counts), 0, type, op, comm))
FAULTLINE_COLLECTIVE(Reduce_scatter_block, Ireduce_scatter_block,
    (const void* data, void* result, int count, Type type, Op op,),
    start_reduce_scatter(data, result, nullptr, count, type, op, comm))

FAULTLINE_COLLECTIVE(Neighbor_allgather, Ineighbor_allgather,
    (const void* data, int count, Type type, void* result, int each, Type result_type,),
    start_with_neighbours({data, count, type}, true, {result, each, result_type}, comm))
FAULTLINE_COLLECTIVE(Neighbor_allgatherv, Ineighbor_allgatherv,
    (const void* data, int count, Type type, void* result, const int* counts, const int* offsets, Type result_type,),
    start_with_neighbours({data, count, type}, true, {result, counts, offsets, result_type}, comm))
FAULTLINE_COLLECTIVE(Neighbor_alltoall, Ineighbor_alltoall,
    (const void* data, int count, Type type, void* result, int each, Type result_type,),
    start_with_neighbours({data, count, type}, false, {result, each, result_type}, comm))
FAULTLINE_COLLECTIVE(Neighbor_alltoallv, Ineighbor_alltoallv,
    (const void* data, const int* counts, const int* offsets, Type type,
     void* result, const int* result_counts, const int* result_offsets, Type result_type,),
    start_with_neighbours({data, counts, offsets, type}, false, {result, result_counts, result_offsets, result_type},
                          comm))
// clang-format on

}  // namespace faultline::libmpi
