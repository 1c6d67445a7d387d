#include "faults/assumption.hpp"

#include <algorithm>
#include <stdexcept>

#include "check/judge/judge.hpp"
#include "faults/fault_model.hpp"

namespace faultline {

std::string_view name_of(Assumption a) {
  switch (a) {
    case Assumption::Faults:
      return "faults";
    case Assumption::Synchrony:
      return "synchrony";
    case Assumption::Gst:
      return "gst";
    case Assumption::Links:
      return "links";
    case Assumption::Lossless:
      return "lossless";
    case Assumption::Stop:
      return "stop";
    case Assumption::Storage:
      return "storage";
    case Assumption::Honesty:
      return "honesty";
  }
  throw std::logic_error("no such assumption");
}

std::string_view text_of(Assumption a) {
  switch (a) {
    case Assumption::Faults:
      return "One more process crashes than is tolerated: usually half of them.";
    case Assumption::Synchrony:
      return "Processes stall, or messages take too long: no detector is perfect.";
    case Assumption::Gst:
      return "The network is permanently partitioned in two.";
    case Assumption::Links:
      return "Some links permanently lose all messages.";
    case Assumption::Lossless:
      return "Links lose and duplicate messages, and nothing is retransmitted.";
    case Assumption::Stop:
      return "Processes restart after a crash without their volatile state.";
    case Assumption::Storage:
      return "Processes restart after a crash with an empty disk.";
    case Assumption::Honesty:
      return "One more process is Byzantine than is tolerated. Only for Byzantine fault-tolerant algorithms.";
  }
  throw std::logic_error("no such assumption");
}

bool is_for_liars(const Layer& root) {
  const auto below = [](const Layer* part) { return part && is_for_liars(*part); };
  return root.algorithm->about.model == Model::FailArbitrary || std::ranges::any_of(root.parts, below);
}

bool rests_on(const Layer& root, Assumption a) {
  const Needs needs = needs_of(root);
  switch (a) {
    case Assumption::Faults:
      return tolerated_by(root, 7) + 1 < 7;  // otherwise no process would be left
    case Assumption::Synchrony:
      return has(needs, Needs::Synchrony);
    case Assumption::Gst:
      return has(needs, Needs::Gst);
    case Assumption::Links:
      return has(needs, Needs::Fair);
    case Assumption::Lossless:
      return has(needs, Needs::Lossless);
    case Assumption::Stop:
      return !may_recover(root);
    case Assumption::Storage:
      return may_recover(root);
    case Assumption::Honesty:
      return is_for_liars(root) && liars_tolerated_by(root, 7) + 1 < 7;  // likewise
  }
  throw std::logic_error("no such assumption");
}

std::vector<Assumption> assumptions_of(const Layer& root) {
  std::vector<Assumption> all;
  for (Assumption a : all_assumptions)
    if (rests_on(root, a)) all.push_back(a);
  return all;
}
std::vector<Assumption> assumptions_of(const Algorithm& algorithm) {
  return assumptions_of(Stack::make({std::string(algorithm.name), {}, {}})->root());
}

}  // namespace faultline
