#include "sim/engine/determinism_check.hpp"

#include <stdexcept>

namespace faultline {
namespace {

[[noreturn]] void throw_difference(const std::string& what) {
  throw NondeterminismError("two copies of one process, given the same events, differ in " + what);
}

}  // namespace

Process& DeterminismCheck::copy_of(ProcessId p, const Process& process) {
  auto& copy = copies_[index(p)];
  if (!copy) copy.emplace(process, 0);
  return copy->process;
}

void DeterminismCheck::compare(ProcessId p, const Process& process, const Step& a, const Step& b) {
  if (a.effects.size() != b.effects.size() || a.bytes != b.bytes) throw_difference("what they send and ask");
  for (std::size_t i = 0; i < a.effects.size(); ++i) {
    const Effect &x = a.effects[i], &y = b.effects[i];
    if (x.kind != y.kind || x.to != y.to || x.after != y.after || x.type != y.type) throw_difference("what they do");
    if (x.type && x.type->bytes_of(x.value) != y.type->bytes_of(y.value)) throw_difference("what they indicate");
  }
  if (copies_[index(p)]->steps_left-- == 0) compare_state(p, process);
}

void DeterminismCheck::compare_state(ProcessId p, const Process& process) {
  constexpr std::size_t bytes_a_step = 32;
  auto& copy = copies_[index(p)];
  const std::string state = process.bytes();
  if (copy->process.bytes() != state) throw_difference("their state");
  copy.emplace(process, state.size() / bytes_a_step);
}

}  // namespace faultline
