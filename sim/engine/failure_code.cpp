#include "sim/engine/failure_code.hpp"

#include <cxxabi.h>

#include <cstdlib>
#include <memory>
#include <new>
#include <typeinfo>

#include "sim/process/handler_call.hpp"

namespace faultline {

std::string name_of(const FailureCode& code) {
  switch (code.kind) {
    case FailureKind::None:
      return "";
    case FailureKind::Exception:
      return "exception-" + code.exception;
    case FailureKind::OutOfMemory:
      return "out-of-memory";
    case FailureKind::Nondeterminism:
      return "nondeterminism";
    case FailureKind::TooManyEvents:
      return "too-many-events";
    case FailureKind::TimeStandsStill:
      return "time-stands-still";
    case FailureKind::WrongSchedule:
      return "wrong-schedule";
    case FailureKind::Crash:
      return "crash";
  }
  throw std::logic_error("no such kind of failure");
}

static std::string type_name(const std::exception& e) {
  const char* mangled = typeid(e).name();
  int status = 0;
  const std::unique_ptr<char, decltype(&std::free)> name(abi::__cxa_demangle(mangled, nullptr, nullptr, &status),
                                                         &std::free);
  return status == 0 ? name.get() : mangled;
}

FailureCode code_of(const std::exception& e) {
  if (dynamic_cast<const std::bad_alloc*>(&e)) return {FailureKind::OutOfMemory};
  if (dynamic_cast<const NondeterminismError*>(&e)) return {FailureKind::Nondeterminism};
  if (dynamic_cast<const HandlerCrash*>(&e)) return {FailureKind::Crash};
  return {FailureKind::Exception, type_name(e)};
}

}  // namespace faultline
