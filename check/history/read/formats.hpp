// formats.hpp: histories as text. docs/reference/history-formats.md explains them with examples. read_history.hpp reads
// a stream, and tells what it has skipped.
//
// etcd-log: lines of the log of a Jepsen test, or of its history.txt. Blanks and tabs part the fields; other lines are
// skipped:
//     INFO  jepsen.util - 3	:invoke	:cas	[1 2]
// edn: Jepsen's maps, one after the other or in one list, with :process, :type, :f, :value, :key and :time (ns):
//     {:process 3, :type :ok, :f :get, :key "k", :value "v"}
// jsonl: JSON objects with the same members, one after the other or in one array:
//     {"process": 3, "type": "ok", "f": "get", "key": "k", "value": "v", "time": 1500000}
//
// An event is of type invoke (value: the argument), ok (value: the result; of a write its argument), fail or info
// (nobody knows whether it took effect). A fail with the value timed-out is an info. The process :nemesis is not a
// client and is skipped. A history may leave out f where all operations are transactions, and
// process where it is clear which invocation an answer belongs to. Values [key value] of jepsen.independent are taken
// apart if all invocations have that form.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "check/history/model.hpp"
#include "sim/scenario/problem.hpp"

namespace faultline::history {

enum class Format : std::uint8_t { EtcdLog, Edn, Jsonl };
inline constexpr std::string_view format_names[] = {"etcd-log", "edn", "jsonl"};
std::optional<Format> format_named(std::string_view);
/// By what the text looks like, and where it looks like nothing by the file's ending; nothing: neither tells.
std::optional<Format> guess_format(std::string_view text, std::string_view file);

/// What `fail` says of a function that can be refused, such as cas. A failed write never took effect in either case.
enum class Fail : std::uint8_t {
  Absent,   ///< the operation did not take place, for whatever reason: Jepsen's rule
  Refused,  ///< it took place and was refused, as the register held another value
};
inline constexpr std::string_view fail_names[] = {"absent", "refused"};
std::optional<Fail> fail_named(std::string_view);
/// Refused in an etcd-log, because those logs are known to mean it; else Absent.
Fail usual_fail(Format);

/// The history, or what is wrong with the text: at most 20 problems, with line and column, in the order of the
/// lines. Never throws but for want of memory, whatever the bytes. At most a million operations.
std::variant<History, std::vector<Problem>> read_history(std::string_view text, const std::string& file, Format,
                                                         const Model&, std::optional<Fail> = {});

/// A text from which read_history makes the same operations in the same order of events, with times where they are
/// known. Throws std::invalid_argument if the format has no place for a key (etcd-log).
std::string write_history(const History&, Format);

}  // namespace faultline::history
