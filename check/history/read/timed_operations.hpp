// timed_operations.hpp: records that tell a whole operation, as Go writes a porcupine.Operation:
//
//     {"ClientId": 0, "Input": {"Op": "put", "Key": "x", "Value": "a"}, "Call": 10, "Output": {}, "Return": 25}
//
// Porcupine leaves Input and Output to its user. timed_operations.cpp reads the usual shapes, and etcd_reports.cpp
// those of etcd's robustness tests. Case, _ and - in the names of members do not matter.
#pragma once
#include <initializer_list>
#include <stdexcept>

#include "check/history/read/records.hpp"

namespace faultline::history {

/// What is wrong with a part of a record. The reader tells the user and goes on with the next record.
struct UnfitRecord : std::runtime_error {
  UnfitRecord(const edn::Form& part, const std::string& message) : std::runtime_error(message), offset(part.offset) {}
  std::size_t offset;
};

struct TimedOperation {
  Time call{}, returned{};
  std::string function{};
  std::optional<edn::Form> key{};
  edn::Form argument{};
  std::optional<edn::Form> result{};  ///< nothing: the client got no answer
  bool has_bare_text = false;         ///< its Output is only a text, which may be the message of an error
};

/// `is_among_events`: then a type such as ok makes it an event, whatever else it has.
bool is_timed_operation(const edn::Form& record, bool is_among_events);
/// Null if the record names no client.
const edn::Form* client_member(const edn::Form& record);
/// Returns nothing for an operation that is skipped, and counts it. Throws UnfitRecord.
std::optional<TimedOperation> read_timed_operation(const edn::Form& record, const Model&, Findings&);

bool is_etcd_request(const edn::Form& input);
/// The same without the times. `output` is null if the operation has no answer.
std::optional<TimedOperation> read_etcd_operation(const edn::Form& input, const edn::Form* output, const Model&,
                                                  Findings&);

/// Whether `spelling` is this name, but for case, _ and -.
bool is_spelling_of(std::string_view name, std::string_view spelling);
/// The member with one of the names, which are in lower case and without _ and -. Null if it is missing or nil.
const edn::Form* member_named(const edn::Form& map, std::initializer_list<std::string_view> names);
std::optional<std::int64_t> whole_number(const edn::Form&);
/// For messages.
std::string shown(const edn::Form&);

}  // namespace faultline::history
