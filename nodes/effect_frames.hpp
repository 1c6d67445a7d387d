// effect_frames.hpp: reads the effects that a program writes with faultline.h.
#pragma once
#include <cstring>
#include <string_view>

#include "nodes/faultline.h"
#include "nodes/wasm/wasi.hpp"

namespace faultline::nodes {

struct EffectFrame {
  enum class Is : std::uint8_t { Whole, Unfinished, Garbage };
  Is is = Is::Unfinished;
  fl_frame head{};
  std::string_view bytes{};  ///< points into the output

  std::size_t size() const { return sizeof head + bytes.size(); }
};

/// Reads the frame at the beginning of the output of a program.
inline EffectFrame first_effect_frame(std::string_view output) {
  fl_frame head{};
  if (output.size() < sizeof head) return {};
  std::memcpy(&head, output.data(), sizeof head);
  if (head.kind < FL_SEND || head.kind > FL_LEADER || head.size > System::most_output)
    return {EffectFrame::Is::Garbage};
  if (output.size() - sizeof head < head.size) return {};
  return {EffectFrame::Is::Whole, head, output.substr(sizeof head, head.size)};
}

}  // namespace faultline::nodes
