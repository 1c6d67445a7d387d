#include "machines/mpi/library/operation.hpp"

#include <algorithm>

// clang-format off
#define FAULTLINE_OPERATIONS(X) \
  X(max, MAX, Max) X(min, MIN, Min) X(sum, SUM, Sum) X(prod, PROD, Product) X(land, LAND, And) X(band, BAND, BitAnd) \
  X(lor, LOR, Or) X(bor, BOR, BitOr) X(lxor, LXOR, Xor) X(bxor, BXOR, BitXor) X(maxloc, MAXLOC, MaxLoc) \
  X(minloc, MINLOC, MinLoc) X(replace, REPLACE, Replace) X(no_op, NO_OP, NoOp)
// clang-format on
#define FAULTLINE_OPERATION_SYMBOL(symbol, name, op) FAULTLINE_HANDLE(ompi_mpi_op_##symbol, 2048)
FAULTLINE_OPERATIONS(FAULTLINE_OPERATION_SYMBOL)
FAULTLINE_HANDLE(ompi_mpi_op_null, 2048)

namespace faultline::libmpi {
namespace {

/// Packed items in the layout that the program's function expects.
class UnpackedItems {
 public:
  UnpackedItems(const std::shared_ptr<Datatype>& type, std::string_view packed) {
    buffer.type = type;
    buffer.count = packed.size() / type->size;
    const Aint span = static_cast<Aint>(buffer.count - 1) * type->extent();
    const Aint lowest = std::min(type->lower, type->true_lower) + std::min<Aint>(span, 0);
    memory_.resize(std::max(type->upper, type->true_upper) + std::max<Aint>(span, 0) - lowest);
    buffer.address = memory_.data() - lowest;
    buffer.unpack(packed);
  }

  Buffer buffer;

 private:
  std::vector<char> memory_;
};

}  // namespace

void predefine_operations() {
#define FAULTLINE_OPERATION(symbol, name, kind) \
  predefine<Operation>(ompi_mpi_op_##symbol, "MPI_" #name)->op = Operator::kind;
  FAULTLINE_OPERATIONS(FAULTLINE_OPERATION)
}

void Operation::check(const Datatype& type) const {
  if (function || type.size == 0) return;
  char one[64]{}, other[64]{};  // larger than any element
  if (type.basic_type < 0 || !element_of_basic_type(type.basic_type).combine(op, one, other, 1))
    fail(ErrOp, name + " cannot reduce " + (type.symbol ? type.name : "this datatype"));
}

void Operation::combine(const std::shared_ptr<Datatype>& type, std::string_view in, std::string& inout) const {
  if (in.size() != inout.size())
    fail(ErrTruncate,
         "ranks contribute " + std::to_string(in.size()) + " and " + std::to_string(inout.size()) + " bytes");
  if (in.empty()) return;
  if (!function) {
    const Element& element = element_of_basic_type(type->basic_type);
    element.combine(op, in.begin(), inout.data(), in.size() / element.size);
    return;
  }
  const UnpackedItems left(type, in), right(type, inout);
  auto count = static_cast<int>(left.buffer.count);
  Type handle{type->address()};
  function(left.buffer.address, right.buffer.address, &count, &handle);
  inout = right.buffer.pack();
}

extern "C" {

int MPI_Op_create(Operation::Function function, int commutes, Op* op) {
  return call([&] {
    require(function != nullptr, ErrArg, "the function is a null pointer");
    auto operation = std::make_shared<Operation>();
    operation->name = "the program's operation";
    operation->function = function;
    operation->commutes = commutes != 0;
    out(op) = Op::of(operation);
  });
}
int MPI_Op_free(Op* op) {
  return call([&] { out(op).free(); });
}
int MPI_Op_commutative(Op op, int* commutes) {
  return call([&] { out(commutes) = op->commutes; });
}
int MPI_Reduce_local(const void* in, void* inout, int count, Type type, Op op) {
  return call([&] {
    const Buffer result(inout, count, type);
    op->check(*type);
    std::string bytes = result.pack();
    op->combine(result.type, Buffer(in, count, type).pack(), bytes);
    result.unpack(bytes);
  });
}
}

}  // namespace faultline::libmpi
