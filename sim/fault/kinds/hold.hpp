// hold.hpp: single messages wait until the fault ends.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/draws.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct HoldFault {
  Target from, to;
  std::string type;                    ///< of the message, or of one that it carries; empty: any
  std::uint64_t first = 1, count = 0;  ///< on each link, the `first` such message and so many; count 0: all that follow
  bool operator==(const HoldFault&) const = default;

  static constexpr FaultAbout about{
      .name = "hold",
      .summary =
          "Messages that are sent during the fault wait until it ends, and then arrive all at once, in order. Those "
          "already in flight arrive as usual.",
      .counts = "messages held",
      .lasts = true,
      .afterwards = "After this time the messages arrive, all at once.",
      .needs_match = true};

  static void fields(auto&& field) {
    field("from", &HoldFault::from, {.about = "Messages from these processes. Default: all."});
    field("to", &HoldFault::to, {.about = "Messages to these processes. Default: all."});
    field("type", &HoldFault::type,
          {.about = "Messages that have or contain this type. The algorithm name in front of the type is optional. "
                    "Default: all."});
    field("first", &HoldFault::first,
          {.about = "The first message affected on each link, counted from 1 since the fault began. Default: 1.",
           .least = 1});
    field("count", &HoldFault::count,
          {.about = "The number of messages affected on each link. Default: all that follow.", .least = 1});
  }

  std::string sentence() const { return messages_in_words(type, from, to, first, count) + " held back"; }

  static constexpr std::array breaks{Breaks::Timing};
  static HoldFault draw(FaultDraws& draws, Breaks) {
    if (draws.half()) return {draws.target(), draws.processes(), {}, 1, 0};
    draws.set_length(draws.up_to(8 * draws.unit()));
    return draw_message(draws);
  }
  /// One message on each of some links. Often all of its type, because a protocol that repeats a message would not miss
  /// the first one.
  static HoldFault draw_message(FaultDraws& draws) {
    const std::uint64_t most = draws.half() ? 1 : draws.count_processes();
    HoldFault hold{draws.target(most), draws.processes(most), draws.below(4) > 0 ? draws.message_type() : ""};
    if (!hold.type.empty() && draws.half()) return hold;
    hold.first = draws.below(4) > 0 ? 1 : 2 + draws.below(4);
    hold.count = 1;
    return hold;
  }
};

}  // namespace faultline
