#include "machines/mpi/library/errors.hpp"

#include "machines/mpi/library/communicator.hpp"
#include "machines/mpi/library/transport.hpp"
#include "machines/mpi/library/window.hpp"

FAULTLINE_HANDLE(ompi_mpi_errhandler_null, 1024)
FAULTLINE_HANDLE(ompi_mpi_errors_are_fatal, 1024)
FAULTLINE_HANDLE(ompi_mpi_errors_return, 1024)
FAULTLINE_HANDLE(ompi_mpi_errors_throw_exceptions, 1024)

namespace faultline::libmpi {
namespace {

std::string name_of_error(int code) {
  constexpr std::pair<ErrorClass, const char*> names[] = {{ErrBuffer, "BUFFER"},
                                                          {ErrCount, "COUNT"},
                                                          {ErrType, "TYPE"},
                                                          {ErrTag, "TAG"},
                                                          {ErrComm, "COMM"},
                                                          {ErrRank, "RANK"},
                                                          {ErrRequest, "REQUEST"},
                                                          {ErrRoot, "ROOT"},
                                                          {ErrGroup, "GROUP"},
                                                          {ErrOp, "OP"},
                                                          {ErrTopology, "TOPOLOGY"},
                                                          {ErrDims, "DIMS"},
                                                          {ErrArg, "ARG"},
                                                          {ErrTruncate, "TRUNCATE"},
                                                          {ErrOther, "OTHER"},
                                                          {ErrInStatus, "IN_STATUS"},
                                                          {ErrDisp, "DISP"},
                                                          {ErrInfoKey, "INFO_KEY"},
                                                          {ErrInfoNoKey, "INFO_NOKEY"},
                                                          {ErrInfo, "INFO"},
                                                          {ErrKeyval, "KEYVAL"},
                                                          {ErrLockType, "LOCKTYPE"},
                                                          {ErrNoMemory, "NO_MEM"},
                                                          {ErrRmaSync, "RMA_SYNC"},
                                                          {ErrSize, "SIZE"},
                                                          {ErrWin, "WIN"},
                                                          {ErrRmaRange, "RMA_RANGE"},
                                                          {ErrRmaAttach, "RMA_ATTACH"}};
  for (const auto& [known, name] : names)
    if (known == code) return std::string("MPI_ERR_") + name;
  return code == Success ? "MPI_SUCCESS" : "MPI error " + std::to_string(code);
}

auto& last_returned_error = *new Error{Success, "no error"};

void invoke_handler(const Object& subject, int code, const std::string& text) {
  const ErrorHandler& handler = *subject.error_handler;
  if (handler.symbol == ompi_mpi_errors_throw_exceptions) unsupported(" with MPI::ERRORS_THROW_EXCEPTIONS");
  if (handler.symbol == ompi_mpi_errors_are_fatal)
    end_job(FrameKind::Misused, current_call().name + (" with " + name_of_error(code)) + " (" + text + ")");
  const void* handle = subject.address();
  if (handler.function) handler.function(&handle, &code);
}

Handle<ErrorHandler> create_error_handler(ErrorHandler::Function function) {
  require(function != nullptr, ErrArg, "the function is a null pointer");
  auto handler = std::make_shared<ErrorHandler>();
  handler->function = function;
  return Handle<ErrorHandler>::of(handler);
}

}  // namespace

void predefine_error_handlers() {
  for (const char* symbol : {ompi_mpi_errors_are_fatal, ompi_mpi_errors_return, ompi_mpi_errors_throw_exceptions})
    predefine<ErrorHandler>(symbol);
}

int handle_error(const Error& error) {
  if (phase != Phase::Running) end_job(FrameKind::Misused, current_call().name + (" (" + error.text + ")"));
  last_returned_error = error;
  invoke_handler(current_call().subject ? *current_call().subject : *world(), error.code, error.text);
  return error.code;
}

extern "C" {

int MPI_Comm_create_errhandler(ErrorHandler::Function function, Handle<ErrorHandler>* handler) {
  return call([&] { out(handler) = create_error_handler(function); });
}
int MPI_Win_create_errhandler(ErrorHandler::Function function, Handle<ErrorHandler>* handler) {
  return call([&] { out(handler) = create_error_handler(function); });
}
int MPI_Comm_set_errhandler(Comm comm, Handle<ErrorHandler> handler) {
  return call([&] { comm->error_handler = handler.get(); });
}
int MPI_Win_set_errhandler(Win win, Handle<ErrorHandler> handler) {
  return call([&] { win->error_handler = handler.get(); });
}
int MPI_Comm_get_errhandler(Comm comm, Handle<ErrorHandler>* handler) {
  return call([&] { out(handler) = Handle<ErrorHandler>::of(comm->error_handler); });
}
int MPI_Win_get_errhandler(Win win, Handle<ErrorHandler>* handler) {
  return call([&] { out(handler) = Handle<ErrorHandler>::of(win->error_handler); });
}
int MPI_Comm_call_errhandler(Comm comm, int code) {
  return call([&] { invoke_handler(*comm, code, "raised by the program"); });
}
int MPI_Win_call_errhandler(Win win, int code) {
  return call([&] { invoke_handler(*win, code, "raised by the program"); });
}
/// The object stays, because the program may hold further handles of it.
int MPI_Errhandler_free(Handle<ErrorHandler>* handler) {
  return call([&] {
    out(handler).get();
    *handler = Handle<ErrorHandler>::null();
  });
}
int MPI_Error_class(int code, int* error_class) {
  return call_at_any_time([&] { out(error_class) = code; });
}
int MPI_Error_string(int code, char* text, int* length) {
  constexpr std::size_t max_error_string = 256;
  return call_at_any_time([&] {
    const std::string detail = code == last_returned_error.code ? ": " + last_returned_error.text : "";
    out(length) = copy_text(name_of_error(code) + detail, text, max_error_string);
  });
}
}

}  // namespace faultline::libmpi
