#include "machines/mpi/library/group.hpp"

#include <algorithm>
#include <numeric>

#include "machines/mpi/library/transport.hpp"

FAULTLINE_HANDLE(ompi_mpi_group_null, 256)
FAULTLINE_HANDLE(ompi_mpi_group_empty, 256)

namespace faultline::libmpi {
namespace {

int member_at(const Ranks& members, int index) {
  if (index < 0 || index >= std::ssize(members))
    fail(ErrRank, "a group of " + std::to_string(members.size()) + " has no rank " + std::to_string(index));
  return members[index];
}

Ranks select_members(const Ranks& members, int count, const int* indices) {
  Ranks selected;
  for (int i = 0; i < count; ++i) {
    const int member = member_at(members, (&out(indices))[i]);
    require(index_in(selected, member) == undefined, ErrRank, "a rank occurs twice");
    selected.push_back(member);
  }
  return selected;
}

Ranks select_ranges(const Ranks& members, int count, const int (*ranges)[3]) {
  Ranks indices;
  for (int i = 0; i < count; ++i) {
    const auto [first, last, stride] = (&out(ranges))[i];
    require(stride != 0, ErrRank, "a stride is 0");
    member_at(members, last);
    for (int index = first; stride > 0 ? index <= last : index >= last; index += stride) indices.push_back(index);
  }
  return select_members(members, static_cast<int>(indices.size()), indices.data());
}

Ranks without_members(Ranks members, const Ranks& removed) {
  std::erase_if(members, [&](int member) { return index_in(removed, member) != undefined; });
  return members;
}

}  // namespace

Group group_of(Ranks members) {
  if (members.empty()) return {ompi_mpi_group_empty};
  auto group = std::make_shared<RankGroup>();
  group->members = std::move(members);
  return Group::of(group);
}

int index_in(const Ranks& members, int world_rank) {
  const auto found = std::ranges::find(members, world_rank);
  return found == members.end() ? undefined : static_cast<int>(found - members.begin());
}

Comparison compare_members(const Ranks& one, const Ranks& other) {
  if (one == other) return Identical;
  return one.size() == other.size() && without_members(one, other).empty() ? Similar : Unequal;
}

Ranks first_ranks(int count) {
  Ranks ranks(count);
  std::iota(ranks.begin(), ranks.end(), 0);
  return ranks;
}

extern "C" {

int MPI_Group_size(Group group, int* size) {
  return call([&] { out(size) = static_cast<int>(group->members.size()); });
}
int MPI_Group_rank(Group group, int* rank) {
  return call([&] { out(rank) = index_in(group->members, job().rank); });
}
int MPI_Group_compare(Group one, Group other, int* result) {
  return call([&] { out(result) = compare_members(one->members, other->members); });
}
int MPI_Group_translate_ranks(Group from, int count, const int* ranks, Group to, int* translated) {
  return call([&] {
    for (int i = 0; i < count; ++i)
      translated[i] = ranks[i] == proc_null ? proc_null : index_in(to->members, member_at(from->members, ranks[i]));
  });
}
int MPI_Group_incl(Group group, int count, const int* ranks, Group* result) {
  return call([&] { out(result) = group_of(select_members(group->members, count, ranks)); });
}
int MPI_Group_excl(Group group, int count, const int* ranks, Group* result) {
  return call(
      [&] { out(result) = group_of(without_members(group->members, select_members(group->members, count, ranks))); });
}
int MPI_Group_range_incl(Group group, int count, const int (*ranges)[3], Group* result) {
  return call([&] { out(result) = group_of(select_ranges(group->members, count, ranges)); });
}
int MPI_Group_range_excl(Group group, int count, const int (*ranges)[3], Group* result) {
  return call(
      [&] { out(result) = group_of(without_members(group->members, select_ranges(group->members, count, ranges))); });
}
int MPI_Group_difference(Group one, Group other, Group* result) {
  return call([&] { out(result) = group_of(without_members(one->members, other->members)); });
}
int MPI_Group_intersection(Group one, Group other, Group* result) {
  return call(
      [&] { out(result) = group_of(without_members(one->members, without_members(one->members, other->members))); });
}
int MPI_Group_union(Group one, Group other, Group* result) {
  return call([&] {
    Ranks members = one->members;
    for (const int member : without_members(other->members, members)) members.push_back(member);
    out(result) = group_of(members);
  });
}
int MPI_Group_free(Group* group) {
  return call([&] {
    if (out(group).address == ompi_mpi_group_empty) *group = Group::null();
    else group->free();
  });
}
}

}  // namespace faultline::libmpi
