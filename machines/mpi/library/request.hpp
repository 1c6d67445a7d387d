// request.hpp: operations in progress (MPI 3.1, section 3.7). A blocking call starts one and waits for it.
#pragma once
#include <functional>
#include <optional>

#include "machines/mpi/library/handle.hpp"

extern "C" char ompi_request_null[];

namespace faultline::libmpi {

struct Request : Object {
  static constexpr const char* kind = "request";
  static constexpr ErrorClass error = ErrRequest;
  static constexpr const void* null_symbol = ompi_request_null;

  /// `arguments` become part of its name, such as "MPI_Irecv(source 2, tag 7)".
  explicit Request(const std::string& arguments);

  /// Runs work that belongs to this request, possibly inside another call, and keeps its error.
  void attempt(const std::function<void()>& work);

  const std::shared_ptr<Object> subject = current_call().subject;
  bool is_active = true, is_done = false;
  Status status = empty_status;
  std::optional<Error> failure{};
  std::function<void(const std::shared_ptr<Request>&)> restart{};  ///< of a persistent request
};
using RequestPtr = std::shared_ptr<Request>;
using RequestHandle = Handle<Request>;

/// Waits inside the call that has started the request, and throws its error. `status` may be null.
void wait(const RequestPtr&, Status* status = nullptr);

}  // namespace faultline::libmpi
