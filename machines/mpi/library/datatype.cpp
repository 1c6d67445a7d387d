// The constructors and queries of datatypes.
#include "machines/mpi/library/datatype.hpp"

#include <algorithm>
#include <climits>

#include "machines/mpi/library/attributes.hpp"

namespace faultline::libmpi {
namespace {

enum Combiner : unsigned char {
  Named,
  Duplicated,
  Contiguous,
  Vector,
  Hvector = 5,
  Indexed,
  Hindexed = 8,
  IndexedBlock,
  Struct = 11,
  Subarray,
  Resized = 17,
  HindexedBlock
};

class TypeBuilder {
 public:
  /// Appends `count` consecutive items of `part`, the first at byte `offset`.
  void add(const Datatype& part, Aint offset, int count) {
    require(count >= 0, ErrArg, "a block length is negative");
    if (count == 0) return;
    const Aint span = (count - 1) * part.extent();
    const Aint first = offset + std::min<Aint>(span, 0), last = offset + std::max<Aint>(span, 0);
    add_bounds(part, first, last);
    if (part.size == 0) return;
    const bool was_empty = type_->size == 0;
    type_->true_lower = std::min(first + part.true_lower, was_empty ? PTRDIFF_MAX : type_->true_lower);
    type_->true_upper = std::max(last + part.true_upper, was_empty ? PTRDIFF_MIN : type_->true_upper);
    type_->basic_type = was_empty || type_->basic_type == part.basic_type ? part.basic_type : -1;
    type_->alignment = std::max(type_->alignment, part.alignment);
    type_->size += count * part.size;
    for (int item = 0; item < count; ++item)
      for (const Datatype::Block& block : part.blocks)
        add_block({offset + item * part.extent() + block.offset, block.size, block.element});
  }

  std::shared_ptr<Datatype> finish() {
    const Aint excess = type_->extent() % type_->alignment;
    if (!type_->is_resized && excess > 0) type_->upper += type_->alignment - excess;
    return type_;
  }

 private:
  /// Bounds that MPI_Type_create_resized has set replace all others.
  void add_bounds(const Datatype& part, Aint first, Aint last) {
    if (part.is_resized && !std::exchange(type_->is_resized, true)) has_bounds_ = false;
    if (type_->is_resized != part.is_resized || (part.size == 0 && !part.is_resized)) return;
    type_->lower = std::min(first + part.lower, has_bounds_ ? type_->lower : PTRDIFF_MAX);
    type_->upper = std::max(last + part.upper, has_bounds_ ? type_->upper : PTRDIFF_MIN);
    has_bounds_ = true;
  }
  void add_block(const Datatype::Block& block) {
    Datatype::Block* const last = type_->blocks.empty() ? nullptr : &type_->blocks.back();
    if (last && last->element == block.element && last->offset + static_cast<Aint>(last->size) == block.offset)
      last->size += block.size;
    else type_->blocks.push_back(block);
  }

  std::shared_ptr<Datatype> type_ = std::make_shared<Datatype>();
  bool has_bounds_ = false;
};

Type publish_type(const std::shared_ptr<Datatype>& type, Datatype::Recipe recipe) {
  type->recipe = std::move(recipe);
  return Type::of(type);
}

template <class T> std::vector<T> array_argument(const T* values, int count) {
  require(count >= 0, ErrCount, "the count is negative");
  require(values || count == 0, ErrArg, "an array is a null pointer");
  return {values, values + count};
}

std::vector<int> concatenate(std::initializer_list<std::vector<int>> parts) {
  std::vector<int> all;
  for (const std::vector<int>& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

std::shared_ptr<Datatype> strided(const Datatype& part, int count, int length, Aint stride, Aint offset = 0) {
  require(count >= 0, ErrCount, "the count is negative");
  TypeBuilder builder;
  for (int i = 0; i < count; ++i) builder.add(part, offset + i * stride, length);
  return builder.finish();
}

/// A single length applies to all blocks.
template <class Offset>
std::shared_ptr<Datatype> indexed(const Datatype& part, const std::vector<int>& lengths,
                                  const std::vector<Offset>& offsets, Aint unit) {
  TypeBuilder builder;
  for (std::size_t i = 0; i < offsets.size(); ++i) builder.add(part, offsets[i] * unit, lengths[i % lengths.size()]);
  return builder.finish();
}

std::shared_ptr<Datatype> resized(const Datatype& original, Aint lower, Aint extent) {
  auto type = copy_of(original);
  type->lower = lower;
  type->upper = lower + extent;
  type->is_resized = true;
  type->is_committed = false;
  return type;
}

Count count_elements(const Status& status, const Datatype& type) {
  if (type.size == 0) return 0;
  Count in_item = 0, in_rest = 0;
  std::size_t rest = status.bytes % type.size;
  for (const Datatype::Block& block : type.blocks) {
    const std::size_t taken = std::min(rest, block.size);
    if (taken % block.element->size != 0) return undefined;
    in_item += static_cast<Count>(block.size / block.element->size);
    in_rest += static_cast<Count>(taken / block.element->size);
    rest -= taken;
  }
  return static_cast<Count>(status.bytes / type.size) * (type.symbol ? 1 : in_item) + in_rest;
}

int narrowed(Count count) { return count > INT_MAX ? undefined : static_cast<int>(count); }

}  // namespace

extern "C" {

int MPI_Type_contiguous(int count, Type old, Type* type) {
  return call([&] {
    require(count >= 0, ErrCount, "the count is negative");
    out(type) = publish_type(strided(*old, 1, count, 0), {Contiguous, {count}, {}, {old.get()}});
  });
}
int MPI_Type_vector(int count, int length, int stride, Type old, Type* type) {
  return call([&] {
    out(type) = publish_type(strided(*old, count, length, stride * old->extent()),
                             {Vector, {count, length, stride}, {}, {old.get()}});
  });
}
int MPI_Type_create_hvector(int count, int length, Aint stride, Type old, Type* type) {
  return call([&] {
    out(type) = publish_type(strided(*old, count, length, stride), {Hvector, {count, length}, {stride}, {old.get()}});
  });
}
int MPI_Type_indexed(int count, const int* block_lengths, const int* displacements, Type old, Type* type) {
  return call([&] {
    const auto lengths = array_argument(block_lengths, count), offsets = array_argument(displacements, count);
    out(type) = publish_type(indexed(*old, lengths, offsets, old->extent()),
                             {Indexed, concatenate({{count}, lengths, offsets}), {}, {old.get()}});
  });
}
int MPI_Type_create_hindexed(int count, const int* block_lengths, const Aint* displacements, Type old, Type* type) {
  return call([&] {
    const auto lengths = array_argument(block_lengths, count);
    const auto offsets = array_argument(displacements, count);
    out(type) = publish_type(indexed(*old, lengths, offsets, 1),
                             {Hindexed, concatenate({{count}, lengths}), offsets, {old.get()}});
  });
}
int MPI_Type_create_indexed_block(int count, int length, const int* displacements, Type old, Type* type) {
  return call([&] {
    const auto offsets = array_argument(displacements, count);
    out(type) = publish_type(indexed(*old, {length}, offsets, old->extent()),
                             {IndexedBlock, concatenate({{count, length}, offsets}), {}, {old.get()}});
  });
}
int MPI_Type_create_hindexed_block(int count, int length, const Aint* displacements, Type old, Type* type) {
  return call([&] {
    const auto offsets = array_argument(displacements, count);
    out(type) =
        publish_type(indexed(*old, {length}, offsets, 1), {HindexedBlock, {count, length}, offsets, {old.get()}});
  });
}
int MPI_Type_create_struct(int count, const int* lengths, const Aint* displacements, const Type* parts, Type* type) {
  return call([&] {
    Datatype::Recipe recipe{Struct, concatenate({{count}, array_argument(lengths, count)}),
                            array_argument(displacements, count)};
    TypeBuilder builder;
    for (int i = 0; i < count; ++i)
      builder.add(*recipe.types.emplace_back((&out(parts))[i].get()), displacements[i], lengths[i]);
    out(type) = publish_type(builder.finish(), std::move(recipe));
  });
}
int MPI_Type_create_subarray(int dimensions, const int* sizes, const int* lengths, const int* starts, int order,
                             Type old, Type* type) {
  constexpr int c_order = 0;
  return call([&] {
    const auto integers = concatenate({{dimensions},
                                       array_argument(sizes, dimensions),
                                       array_argument(lengths, dimensions),
                                       array_argument(starts, dimensions),
                                       {order}});
    std::shared_ptr<Datatype> inner = copy_of(*old);
    for (int step = 0; step < dimensions; ++step) {
      const int d = order == c_order ? dimensions - 1 - step : step;
      require(starts[d] >= 0 && starts[d] + lengths[d] <= sizes[d], ErrArg, "the subarray exceeds the array");
      inner = resized(*strided(*inner, 1, lengths[d], 0, starts[d] * inner->extent()), 0, sizes[d] * inner->extent());
    }
    out(type) = publish_type(inner, {Subarray, integers, {}, {old.get()}});
  });
}
int MPI_Type_create_resized(Type old, Aint lower, Aint extent, Type* type) {
  return call(
      [&] { out(type) = publish_type(resized(*old, lower, extent), {Resized, {}, {lower, extent}, {old.get()}}); });
}
int MPI_Type_dup(Type old, Type* type) {
  return call([&] {
    out(type) = publish_type(copy_of(*old), {Duplicated, {}, {}, {old.get()}});
    copy_attributes(*old, **type);
  });
}
int MPI_Type_commit(Type* type) {
  return call([&] { out(type)->is_committed = true; });
}
int MPI_Type_free(Type* type) {
  return call([&] {
    if (!out(type)->symbol) delete_attributes(**type);
    type->free();
  });
}

int MPI_Type_size(Type type, int* size) {
  return call([&] { out(size) = narrowed(static_cast<Count>(type->size)); });
}
int MPI_Type_size_x(Type type, Count* size) {
  return call([&] { out(size) = static_cast<Count>(type->size); });
}
int MPI_Type_get_extent(Type type, Aint* lower, Aint* extent) {
  return call([&] {
    out(lower) = type->lower;
    out(extent) = type->extent();
  });
}
int MPI_Type_get_extent_x(Type type, Count* lower, Count* extent) {
  return call([&] {
    out(lower) = type->lower;
    out(extent) = type->extent();
  });
}
int MPI_Type_get_true_extent(Type type, Aint* lower, Aint* extent) {
  return call([&] {
    out(lower) = type->true_lower;
    out(extent) = type->true_upper - type->true_lower;
  });
}
int MPI_Type_get_true_extent_x(Type type, Count* lower, Count* extent) {
  return call([&] {
    out(lower) = type->true_lower;
    out(extent) = type->true_upper - type->true_lower;
  });
}
int MPI_Type_get_envelope(Type type, int* integers, int* addresses, int* types, int* combiner) {
  return call([&] {
    const Datatype::Recipe& recipe = type->recipe;
    out(integers) = static_cast<int>(recipe.integers.size());
    out(addresses) = static_cast<int>(recipe.addresses.size());
    out(types) = static_cast<int>(recipe.types.size());
    out(combiner) = recipe.combiner;
  });
}
int MPI_Type_get_contents(Type type, int most_integers, int most_addresses, int most_types, int* integers,
                          Aint* addresses, Type* types) {
  return call([&] {
    const Datatype::Recipe& recipe = type->recipe;
    require(recipe.combiner != Named, ErrArg, "a predefined datatype has no contents");
    require(std::ssize(recipe.integers) <= most_integers && std::ssize(recipe.addresses) <= most_addresses &&
                std::ssize(recipe.types) <= most_types,
            ErrArg, "an array is too small");
    std::ranges::copy(recipe.integers, integers);
    std::ranges::copy(recipe.addresses, addresses);
    for (const auto& part : recipe.types) *types++ = Type::of(part->symbol ? part : copy_of(*part));
  });
}
int MPI_Get_address(const void* location, Aint* address) {
  return call([&] { out(address) = reinterpret_cast<Aint>(location); });
}

int MPI_Get_count(const Status* status, Type type, int* count) {
  return call([&] {
    const std::size_t bytes = out(status).bytes, size = type->size;
    out(count) = size == 0 ? 0 : bytes % size != 0 ? undefined : narrowed(static_cast<Count>(bytes / size));
  });
}
int MPI_Get_elements(const Status* status, Type type, int* count) {
  return call([&] { out(count) = narrowed(count_elements(out(status), *type)); });
}
int MPI_Get_elements_x(const Status* status, Type type, Count* count) {
  return call([&] { out(count) = count_elements(out(status), *type); });
}
}

}  // namespace faultline::libmpi
