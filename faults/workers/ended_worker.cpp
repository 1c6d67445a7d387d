#include "faults/workers/ended_worker.hpp"

#include <stdexcept>

namespace faultline {
namespace {

std::string check_for(Answer::How how) {
  switch (how) {
    case Answer::How::Hung:
      return "HANG";
    case Answer::How::OutOfMemory:
      return "MEMORY";
    case Answer::How::Died:
      return "CRASH";
    case Answer::How::Done:
      break;
  }
  throw std::logic_error("a completed task is not a failure");
}

}  // namespace

bool is_refused_by_system(const Answer& answer) {
  return answer.how == Answer::How::OutOfMemory && !answer.has_passed_limit;
}

Failure failure_of(const Answer& answer) {
  return {.module = {}, .check = check_for(answer.how), .code = answer.code, .text = answer.text};
}

}  // namespace faultline
