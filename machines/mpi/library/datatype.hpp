// datatype.hpp: datatypes as flat lists of blocks, and the buffers that they describe (MPI 3.1, chapter 4).
#pragma once
#include <vector>

#include "machines/mpi/library/handle.hpp"

extern "C" char ompi_mpi_datatype_null[];

namespace faultline::libmpi {

enum class Operator : unsigned char {
  Max,
  Min,
  Sum,
  Product,
  And,
  BitAnd,
  Or,
  BitOr,
  Xor,
  BitXor,
  MaxLoc,
  MinLoc,
  Replace,
  NoOp,
  OfProgram
};

/// The values of a predefined datatype, without padding.
struct Element {
  std::size_t size;
  /// Sets `inout` to `in` op `inout`. Returns false if the operator does not apply.
  bool (*combine)(Operator, const char* in, char* inout, std::size_t count);
  std::string (*text)(const char* value);
};

struct Datatype : Object {
  static constexpr const char* kind = "datatype";
  static constexpr ErrorClass error = ErrType;
  static constexpr const void* null_symbol = ompi_mpi_datatype_null;

  struct Block {
    Aint offset;
    std::size_t size;
    const Element* element;
  };
  std::vector<Block> blocks{};
  std::size_t size = 0;
  Aint lower = 0, upper = 0, true_lower = 0, true_upper = 0, alignment = 1;
  bool is_resized = false, is_committed = false;
  int basic_type = -1;  ///< the index of the predefined type that it consists of; -1 if there are several

  /// The arguments of its constructor, for MPI_Type_get_contents.
  struct Recipe {
    int combiner = 0;
    std::vector<int> integers{};
    std::vector<Aint> addresses{};
    std::vector<std::shared_ptr<Datatype>> types{};
  };
  Recipe recipe{};

  Aint extent() const { return upper - lower; }
};
using Type = Handle<Datatype>;

void predefine_datatypes();
const Element& element_of_basic_type(int index);
bool is_character(const Element*);
bool is_byte(const Element*);

/// A checked buffer argument. Its packed form is the bytes of its blocks.
struct Buffer {
  Buffer() = default;
  Buffer(const void* first, int items, Type);

  std::size_t size() const { return type ? count * type->size : 0; }
  std::string pack() const;
  /// Fails if the bytes do not fit, after copying those that do.
  void unpack(std::string_view) const;
  /// The first values of packed bytes, such as `7, 2.5, "ab"`.
  std::string describe(std::string_view) const;
  /// The ranges of bytes in their order, relative to `address`.
  std::vector<Datatype::Block> ranges() const;

  char* address = nullptr;
  std::size_t count = 0;
  std::shared_ptr<Datatype> type{};
};

}  // namespace faultline::libmpi
