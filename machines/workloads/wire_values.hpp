// wire_values.hpp: what all clients share: the arguments of an operation, and the result that a stored value means.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "machines/workloads/wire_format.hpp"
#include "sim/scenario/machines/request_text.hpp"

namespace faultline::workloads {

/// A longer answer is Unknown, so that a server cannot fill the memory.
inline constexpr std::size_t most_bytes_of_answer = 4 << 20;

/// A value in an answer.
struct StoredValue {
  enum class Kind : std::uint8_t { Missing, Text, List };
  Kind kind = Kind::Missing;
  std::string text{};
  std::vector<StoredValue> items{};
};

/// A string, a number or an object is one value. Nothing is lost, so a wrong value stays visible.
StoredValue stored_value_of_json(json_text::Value);

struct TransactionStep {
  bool is_append = false;
  request_text::Values values{};  ///< "key", and "value" of an append
};

/// The values of the placeholders of an operation that is no transaction.
request_text::Values placeholders_of_operation(MachineWorkload::Kind, const WireOperation&);
std::vector<TransactionStep> steps_of_transaction(const WireOperation&);
/// May the operation change the state? A dequeue does.
bool is_writing_operation(const WireOperation&);
/// Does its result come from the answer? Otherwise it is the argument.
bool needs_stored_value(MachineWorkload::Kind, const WireOperation&);

/// Ok with the result, or Unknown if the value has the wrong shape. A transaction has a list with one item for each
/// step, or for each read. `is_reusable` is not set.
WireAnswer answer_with_value(MachineWorkload::Kind, const WireOperation&, const StoredValue&);

/// Each makes one short line of ASCII of `error`.
WireAnswer failed_answer(std::string_view error);
WireAnswer unknown_answer(std::string_view error);
/// For an answer of more than `most_bytes_of_answer`.
WireAnswer too_long_answer();
/// For bytes that are only the beginning of an answer: Incomplete, or Unknown if no more can be taken.
WireAnswer partial_answer(std::string_view received, bool is_closed);

/// `authority` is such as "db0:80" or ":80". Returns nothing if it has no valid port.
std::optional<WireFollowUp> follow_up_at(WireOperation, const std::string& authority);

bool has_one_of_texts(std::string_view text, const std::vector<std::string>& parts);

}  // namespace faultline::workloads
