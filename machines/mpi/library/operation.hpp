// operation.hpp: reduction operations (MPI 3.1, section 5.9).
#pragma once
#include "machines/mpi/library/datatype.hpp"

extern "C" char ompi_mpi_op_null[];

namespace faultline::libmpi {

struct Operation : Object {
  static constexpr const char* kind = "operation";
  static constexpr ErrorClass error = ErrOp;
  static constexpr const void* null_symbol = ompi_mpi_op_null;

  using Function = void (*)(void* in, void* inout, int* count, Type*);
  Operator op = Operator::OfProgram;
  Function function = nullptr;
  bool commutes = true;

  /// Fails unless it can reduce this type. MPI_REPLACE and MPI_NO_OP reduce none.
  void check(const Datatype&) const;
  /// Sets `inout` to `in` op `inout`. Both are packed items of the type.
  void combine(const std::shared_ptr<Datatype>&, std::string_view in, std::string& inout) const;
};
using Op = Handle<Operation>;

void predefine_operations();

}  // namespace faultline::libmpi
