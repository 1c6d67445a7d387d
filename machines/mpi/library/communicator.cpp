#include "machines/mpi/library/communicator.hpp"

#include <algorithm>

#include "machines/mpi/library/attributes.hpp"
#include "machines/mpi/library/collective.hpp"
#include "machines/mpi/library/errors.hpp"
#include "machines/mpi/library/info.hpp"
#include "machines/mpi/library/matching.hpp"

FAULTLINE_HANDLE(ompi_mpi_comm_null, 512)
FAULTLINE_HANDLE(ompi_mpi_comm_world, 512)
FAULTLINE_HANDLE(ompi_mpi_comm_self, 512)

namespace faultline::libmpi {
namespace {

/// The finalizer of SplitMix64, made even.
std::uint64_t next_context(std::uint64_t context, std::uint64_t number) {
  std::uint64_t x = context + (number + 1) * 0x9e37'79b9'7f4a'7c15;
  x = (x ^ x >> 30) * 0xbf58'476d'1ce4'e5b9;
  x = (x ^ x >> 27) * 0x94d0'49bb'1331'11eb;
  return (x ^ x >> 31) << 1;
}

CommunicatorPtr make_communicator(const Communicator& parent, std::uint64_t context, Ranks members) {
  const int rank = index_in(members, job().rank);
  if (rank == undefined) return nullptr;
  auto comm = std::make_shared<Communicator>();
  comm->error_handler = parent.error_handler;
  comm->context = context;
  comm->members = std::move(members);
  comm->rank = rank;
  return comm;
}

Ranks followed_by(Ranks first, const Ranks& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

CommunicatorPtr make_intercommunicator(const Communicator& local, std::uint64_t context, const Ranks& remote) {
  CommunicatorPtr comm = make_communicator(local, context, local.members);
  comm->remote = remote;
  const bool is_first = local.members[0] < remote[0];
  comm->both = make_communicator(local, next_context(context, 0),
                                 is_first ? followed_by(local.members, remote) : followed_by(remote, local.members));
  return comm;
}

/// Returns the request of the barrier, which makes the constructor as synchronous as Open MPI's.
RequestPtr start_duplicate(Comm original, Comm* copy) {
  const CommunicatorPtr comm = original.get(), all = comm->both ? comm->both : comm;
  RequestPtr request = start_barrier(all);
  const CommunicatorPtr made =
      comm->both ? make_intercommunicator(*comm, next_context(all->context, all->collectives), comm->remote)
                 : derive_communicator(*comm, comm->members);
  made->topology = comm->topology;
  out(copy) = Comm::of(made);
  copy_attributes(*comm, *made);
  return request;
}

const Ranks& subgroup_of(const Communicator& comm, Group group) {
  for (const int member : group->members)
    require(index_in(comm.members, member) != undefined, ErrGroup, "the group is no subset of the communicator");
  return group->members;
}

/// The leaders exchange a proposed context and their members.
std::string meet_remote_leader(const Communicator& local, std::uint64_t proposal, const CommunicatorPtr& bridge,
                               int leader, int tag) {
  std::string own, other;
  append_value(own, proposal);
  for (const int member : local.members) append_value(own, member);
  const MessagePattern pattern{bridge->context + 1, leader, -2 - tag};  // collectives have no negative tags
  send_message(*bridge, pattern, FrameKind::Collective, current_call().name, own, nullptr);
  post_receive(pattern, &other, [&](Frame& frame) { other = std::move(frame.data); });
  wait_until([&] { return !other.empty(); },
             "MPI_Intercomm_create(remote leader " + bridge->describe_peer(leader) + ")");
  return other;
}

}  // namespace

int Communicator::world_rank_of(int peer) const {
  if (peer < 0 || peer >= std::ssize(peers()))
    fail(ErrRank, "a communicator of " + std::to_string(peers().size()) + " has no rank " + std::to_string(peer));
  return peers()[peer];
}

std::string Communicator::describe_peer(int peer) const {
  if (peer == any_source || peer == proc_null) return peer == any_source ? "any" : "none";
  const int in_world = world_rank_of(peer);
  return std::to_string(peer) + (in_world == peer ? "" : " (rank " + std::to_string(in_world) + " of the world)");
}

void predefine_communicators() {
  static int values[] = {largest_tag, proc_null, any_source, 0, 0, 92, job().size};  // by PredefinedKey
  Communicator& all = *predefine<Communicator>(ompi_mpi_comm_world, "MPI_COMM_WORLD");
  all.context = 2;
  all.members = first_ranks(job().size);
  all.rank = job().rank;
  for (int key = TagUpperBound; key <= UniverseSize; ++key) all.attributes[key] = &values[key];
  Communicator& self = *predefine<Communicator>(ompi_mpi_comm_self, "MPI_COMM_SELF");
  self.context = next_context(0, job().rank);
  self.members = {job().rank};
  all.error_handler = self.error_handler = fatal_errors();
}

CommunicatorPtr derive_communicator(const Communicator& parent, Ranks members) {
  if (members.empty()) return nullptr;
  const std::uint64_t context = next_context(next_context(parent.context, parent.collectives), members[0]);
  return make_communicator(parent, context, std::move(members));
}

CommunicatorPtr split_communicator(const CommunicatorPtr& comm, int color, int key) {
  require(color >= 0 || color == undefined, ErrArg, "the color is negative");
  struct Choice {
    int color, key;
  };
  const std::vector<Choice> choices = all_gather(comm, Choice{color, key});
  if (color == undefined) return nullptr;
  std::multimap<int, int> by_key;
  for (int rank = 0; rank < comm->size(); ++rank)
    if (choices[rank].color == color) by_key.emplace(choices[rank].key, comm->members[rank]);
  Ranks members;
  for (const auto& [_, member] : by_key) members.push_back(member);
  return derive_communicator(*comm, members);
}

extern "C" {

int MPI_Comm_rank(Comm comm, int* rank) {
  return call([&] { out(rank) = comm->rank; });
}
int MPI_Comm_size(Comm comm, int* size) {
  return call([&] { out(size) = comm->size(); });
}
int MPI_Comm_group(Comm comm, Group* group) {
  return call([&] { out(group) = group_of(comm->members); });
}
int MPI_Comm_compare(Comm one, Comm other, int* result) {
  return call([&] {
    const Comparison groups =
        std::max(compare_members(one->members, other->members), compare_members(one->remote, other->remote));
    out(result) = one.address == other.address ? Identical : std::max(groups, Congruent);
  });
}
int MPI_Comm_get_parent(Comm* parent) {
  return call([&] { out(parent) = Comm::null(); });
}

int MPI_Comm_dup(Comm comm, Comm* copy) {
  return call([&] { wait(start_duplicate(comm, copy)); });
}
int MPI_Comm_dup_with_info(Comm comm, Info, Comm* copy) {
  return call([&] { wait(start_duplicate(comm, copy)); });
}
int MPI_Comm_idup(Comm comm, Comm* copy, RequestHandle* request) {
  return call([&] { out(request) = RequestHandle::of(start_duplicate(comm, copy)); });
}
int MPI_Comm_split(Comm comm, int color, int key, Comm* part) {
  return call([&] { out(part) = Comm::of(split_communicator(comm.get(), color, key)); });
}
/// Each rank has a machine of its own.
int MPI_Comm_split_type(Comm comm, int type, int key, Info, Comm* part) {
  return call(
      [&] { out(part) = Comm::of(split_communicator(comm.get(), type == undefined ? type : comm->rank, key)); });
}
int MPI_Comm_create(Comm comm, Group group, Comm* part) {
  return call([&] {
    wait(start_barrier(comm.get()));
    out(part) = Comm::of(derive_communicator(*comm, subgroup_of(*comm, group)));
  });
}
int MPI_Comm_create_group(Comm comm, Group group, int tag, Comm* part) {
  static auto& repetitions = *new std::map<std::uint64_t, std::uint64_t>;
  return call([&] {
    require(tag >= 0, ErrTag, "the tag is negative");
    std::uint64_t context = next_context(comm->context + 1, tag);
    for (const int member : subgroup_of(*comm, group)) context = next_context(context, member);
    const CommunicatorPtr made =
        make_communicator(*comm, next_context(context, repetitions[context]++), group->members);
    if (made) wait(start_barrier(made));
    out(part) = Comm::of(made);
  });
}
int MPI_Comm_free(Comm* comm) {
  return call([&] {
    if (!out(comm)->symbol) delete_attributes(**comm);
    comm->free();
  });
}

int MPI_Intercomm_create(Comm local, int leader, Comm bridge, int remote_leader, int tag, Comm* joined) {
  return call([&] {
    require(tag >= 0 && tag < largest_tag - 1, ErrTag, "the tag is negative or too large");
    const std::uint64_t proposal = next_context(local->context, local->collectives + 1);
    std::string other;
    if (local->rank == leader) other = meet_remote_leader(*local, proposal, bridge.get(), remote_leader, tag);
    const auto collective = Collective::enter(local.get(), leader);
    collective->broadcast(leader, other, "", [&](const std::string& bytes) { other = bytes; });
    wait(collective);
    std::string_view rest = other;
    const std::uint64_t context = proposal + take_value<std::uint64_t>(rest);
    Ranks remote;
    while (!rest.empty()) remote.push_back(take_value<int>(rest));
    out(joined) = Comm::of(make_intercommunicator(*local, context, remote));
  });
}
int MPI_Intercomm_merge(Comm comm, int is_high, Comm* merged) {
  return call([&] {
    require(comm->both != nullptr, ErrComm, "it is no intercommunicator");
    out(merged) = Comm::of(split_communicator(comm->both, 0, is_high != 0));
    (*merged)->error_handler = comm->error_handler;
  });
}
int MPI_Comm_test_inter(Comm comm, int* is_inter) {
  return call([&] { out(is_inter) = comm->both != nullptr; });
}
int MPI_Comm_remote_size(Comm comm, int* size) {
  return call([&] { out(size) = static_cast<int>(comm->remote.size()); });
}
int MPI_Comm_remote_group(Comm comm, Group* group) {
  return call([&] {
    require(comm->both != nullptr, ErrComm, "it is no intercommunicator");
    out(group) = group_of(comm->remote);
  });
}
}

}  // namespace faultline::libmpi
