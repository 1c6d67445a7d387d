// read_history.hpp: reads a history from a stream, in any format of formats.hpp, and tells what it did not judge.
#pragma once
#include <functional>
#include <iosfwd>
#include <map>

#include "check/history/read/formats.hpp"

namespace faultline::history {

/// What says which of two events came first.
enum class EventOrder : std::uint8_t { Lines, Times };
inline constexpr std::string_view event_order_names[] = {"lines", "times"};
std::optional<EventOrder> event_order_named(std::string_view);

/// Says that no member of the events is the key, or the time.
inline constexpr std::string_view no_field = "none";

/// What is not set follows from the text.
struct ReadingOptions {
  std::optional<Format> format{};
  std::optional<Fail> fail{};
  std::optional<EventOrder> order{};
  std::optional<std::string> initial{};  ///< in EDN; History::initial gets it, spelt as the values of the history are
  std::optional<std::string> key_field{}, time_field{};  ///< names of members of the events, or no_field
  std::optional<std::string> process_field{}, type_field{}, f_field{}, value_field{}, index_field{};  ///< likewise
  std::optional<std::string> result_field{};  ///< replaces the value in completions
};

/// What a user must know beside the verdict.
struct Remarks {
  std::map<std::string, std::uint64_t, std::less<>> skipped{};  ///< events, by the reason
  std::uint64_t skipped_lines = 0;                              ///< lines of a log that are no events
  std::vector<std::string> notes{};                             ///< such as that the events were sorted
};

/// Another history that the text may mean.
struct Doubt {
  /// Doubts of different topics may hold together. They are applied in this order.
  enum class Topic : std::uint8_t { Key, Value, Order };
  Topic topic;
  std::string question;                 ///< such as "whether the member k is the key; say ..."
  std::function<void(History&)> apply;  ///< makes it of a copy of the history that was read
  bool spares_ok = false;               ///< it is so unlikely that it counts only against a violation
};

struct Reading {
  History history{};
  Remarks remarks{};
  /// The events were sorted, and the order of some with equal times is a guess. A violation is then certain only if
  /// with_open_ties(history) has one too.
  bool has_guessed_ties = false;
  std::vector<Doubt> doubts{};  ///< a verdict is certain only if all these histories have it too
};

/// Returns the history, or at most 20 problems. `bytes` has any encoding of sim/core/text_file.hpp, and any length.
/// It may be gzipped. Memory grows with the operations and their values, and not with the other members of events.
std::variant<Reading, std::vector<Problem>> read_history(std::istream& bytes, const std::string& file, const Model&,
                                                         const ReadingOptions& = {});

/// The history in which no operation precedes another that begins at the time of its return. All events need times.
History with_open_ties(History);

}  // namespace faultline::history
