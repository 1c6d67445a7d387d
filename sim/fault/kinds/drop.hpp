// drop.hpp: single messages are lost.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/draws.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct DropFault {
  Target from, to;
  std::string type;                    ///< of the message, or of one that it carries; empty: any
  std::uint64_t first = 1, count = 0;  ///< on each link, the `first` such message and so many; count 0: all that follow
  bool operator==(const DropFault&) const = default;

  static constexpr FaultAbout about{.name = "drop",
                                    .summary =
                                        "Messages from the processes in \"from\" to those in \"to\" are dropped: on "
                                        "each link, \"count\" messages, starting with message number \"first\".",
                                    .counts = "messages dropped",
                                    .lasts = true,
                                    .afterwards = "After this time no more messages are lost.",
                                    .needs_match = true};

  static void fields(auto&& field) {
    field("from", &DropFault::from, {.about = "Messages from these processes. Default: all."});
    field("to", &DropFault::to, {.about = "Messages to these processes. Default: all."});
    field("type", &DropFault::type,
          {.about = "Messages that have or contain this type. The algorithm name in front of the type is optional. "
                    "Default: all."});
    field("first", &DropFault::first,
          {.about = "The first message affected on each link, counted from 1 since the fault began. Default: 1.",
           .least = 1});
    field("count", &DropFault::count,
          {.about = "The number of messages affected on each link. Default: all that follow.", .least = 1});
  }

  std::string sentence() const { return messages_in_words(type, from, to, first, count) + " lost"; }

  static constexpr std::array breaks{Breaks::Links};
  static DropFault draw(FaultDraws& draws, Breaks) {
    return {draws.target(), draws.processes(), {}, 1 + draws.below(8), 1 + draws.below(4)};
  }
};

}  // namespace faultline
