// errors.hpp: error handlers (MPI 3.1, section 8.3).
#pragma once
#include "machines/mpi/library/handle.hpp"

extern "C" char ompi_mpi_errhandler_null[], ompi_mpi_errors_are_fatal[];

namespace faultline::libmpi {

struct ErrorHandler : Object {
  static constexpr const char* kind = "error handler";
  static constexpr ErrorClass error = ErrArg;
  static constexpr const void* null_symbol = ompi_mpi_errhandler_null;

  using Function = void (*)(const void** handle, int* code, ...);
  Function function = nullptr;  ///< of the program
};

void predefine_error_handlers();
inline std::shared_ptr<ErrorHandler> fatal_errors() { return Handle<ErrorHandler>{ompi_mpi_errors_are_fatal}.get(); }

/// Invokes the handler of the current call. Returns the error code unless the error is fatal.
int handle_error(const Error&);

}  // namespace faultline::libmpi
