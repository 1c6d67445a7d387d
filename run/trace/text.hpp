// text.hpp: describes the records of a trace in words, for exports, comparisons and reports.
#pragma once
#include <string>

#include "run/trace/machine_words.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/trace/trace_file.hpp"

namespace faultline {

/// Shortens the names in a text: `Deliver` for `Port::Deliver`, and `item 1.2` for an Item without a text.
std::string readable(const std::string& text);
/// A value as a reader would say it: "Add amount 2" for {"Counter::Add":{"amount":2}}, and "item 0.3" for an Item
/// without a text. Returns a text that is no JSON as it is.
std::string value_in_words(const std::string& text);
std::string capitalized(std::string text);
/// The beginning of the text, at most `width` bytes, without half a character.
std::string shortened(std::string text, std::size_t width);
/// Exact, in the largest unit of ns, us, ms, s that leaves at least 1: "12.345ms", "0ns", "-1.5s".
std::string time_text(Duration span);
std::string time_text(Time at);
/// The text with control characters escaped, because a terminal would obey them.
std::string printable(const std::string& text);
/// "process 3"; "the copy of process 0" for a process that exists twice; "client 7" for a remote client.
std::string process_in_words(const Processes&, ProcessId);
/// "p3"; "nobody".
std::string process_text(ProcessId process);
/// The text as one word of a shell command, quoted if necessary.
std::string quoted(const std::string& word);
/// 16 digits, as digests are written everywhere: "00ff00ff00ff00ff".
std::string digest_text(std::uint64_t digest);
/// A JSON string, with what is not UTF-8 replaced by U+FFFD.
std::string json_string(std::string_view text);
/// Is the text JSON that is nested at most 200 deep? The parser is recursive, so more could overflow the stack.
bool is_json(std::string_view text);

/// Type and fields of the content of a record, at most `width` characters: Data{origin:1, text:"he...
/// Empty if the record has no content.
std::string label_text(const Names& names, const Record& record, std::size_t width = 60);
/// The event without time and process. `about` is the text for its message or timer.
std::string event_text(const Record& record, const std::string& about);
/// The same, with this name for the peer.
std::string event_text(const Record& record, const std::string& about, const std::string& peer);

/// Describes the records of a trace. Names come from the trace. Message contents are decoded if `live` (the
/// protocols of this build) has a type of the same name, and are hexadecimal otherwise. Trace and `live` must
/// outlive this object.
class TraceText {
 public:
  explicit TraceText(const Trace& trace, const Names& live);

  /// "Data"; "type 7" if the trace has no name for it; empty for 0.
  std::string type(std::uint32_t type) const;
  /// "EagerReliable"; empty if unknown.
  std::string module(std::string_view path) const;
  /// The content as JSON: an object, a string if it is text, or null if there is none.
  std::string body_json(const Record& record) const;
  /// The record with the content that `record` is about: the record itself, or its Send or SetTimer.
  const Record& content(const Record& record) const;
  /// Type and fields of its content, at most `width` characters: Data{origin:1, text:"he...
  std::string label(const Record& record, std::size_t width = 60) const;
  /// The event without time and process: send #3 to p1: Data{origin:1}
  std::string event(const Record& record, std::size_t width = 60) const;
  /// All of the record on one line: #17 12.345ms p0 send #3 to p1: Data{origin:1} (in rb.beb, after #16)
  std::string line(std::size_t number) const;
  const MachineNames& machines() const { return machines_; }

 private:
  const Trace& trace_;
  const Names& live_;
  MachineNames machines_;
};

}  // namespace faultline
