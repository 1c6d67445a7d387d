// contact.hpp: how a process finds an overlay to join.
#pragma once
#include "protocols/overlays/ports.hpp"
#include "sim/process/context.hpp"

namespace faultline::peer_overlay {

/// A random other process through which to join, as from a list of known peers. It may be down.
template <class IsTried> std::optional<ProcessId> find_contact(Context& ctx, const IsTried& is_tried) {
  const std::uint64_t first = ctx.random(ctx.N());
  for (std::uint64_t i = 0; i < ctx.N(); ++i)
    if (const ProcessId p = ctx.processes()[(first + i) % ctx.N()]; p != ctx.self() && !is_tried(p)) return p;
  return {};
}

}  // namespace faultline::peer_overlay
