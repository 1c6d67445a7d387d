// vocabulary.hpp: the words from which the history reader guesses what a file outside a schema means.
//
// The lists are frozen, and a test pins them: a new word changes the verdict on files that users have already checked,
// and no list is ever complete. A file that is misread needs a field mapping (field_mapping.hpp) instead.
#pragma once
#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::history::vocabulary {

/// The last word in the name of a field that may contain the key.
inline constexpr std::string_view keys[] = {
    "k",       "key",   "keys",   "reg",       "register", "obj",  "object", "item",     "entity",   "resource",
    "path",    "file",  "var",    "variable",  "cell",     "slot", "row",    "doc",      "document", "record",
    "account", "user",  "addr",   "address",   "location", "name", "queue",  "topic",    "lock",     "counter",
    "set",     "table", "bucket", "partition", "shard",    "pk",   "tenant", "namespace"};
/// The same for a field that says who ran the operation, where or how.
inline constexpr std::string_view annotations[] = {
    "node",    "host",   "server",  "replica",  "leader",  "via",     "src",     "dest",     "client",
    "process", "thread", "worker",  "index",    "seq",     "op",      "req",     "request",  "msg",
    "trace",   "error",  "debug",   "retry",    "retries", "attempt", "latency", "duration", "lag",
    "timeout", "term",   "version", "revision", "size",    "count"};
/// Skipped at the end of a name, as in "nodeId" or "latency_ms".
inline constexpr std::string_view suffixes[] = {"id", "name", "no", "num", "s", "sec", "ms", "us", "ns", "bytes"};
/// Other names of the field `time`.
inline constexpr std::string_view timestamps[] = {"timestamp", "ts",        "timens",   "timeus",
                                                  "timems",    "timenanos", "walltime", "@timestamp"};
/// Substrings of the process or function of a fault injector.
inline constexpr std::string_view faults[] = {"nemesis", "fault", "partition", "heal",  "kill",
                                              "crash",   "start", "stop",      "pause", "resume"};
/// Substrings of an output that may be an error message.
inline constexpr std::string_view errors[] = {"timeout", "timedout", "deadline",    "error",         "exception",
                                              "fail",    "unknown",  "unavailable", "unreachable",   "refused",
                                              "cancel",  "abort",    "connection",  "indeterminate", "notfound",
                                              "nokey",   "leader",   "noresponse",  "noreply"};

/// Where a word means success.
enum SuccessUse : std::uint8_t {
  NoError = 1,          ///< as the whole value of an error field
  Acknowledgement = 2,  ///< as a whole response, or as the name of a boolean field
  Status = 4,           ///< inside a longer message
};
struct SuccessWord {
  std::string_view word;
  unsigned uses;
};
inline constexpr SuccessWord successes[] = {{"ok", NoError | Acknowledgement | Status},
                                            {"okay", NoError | Acknowledgement},
                                            {"success", NoError | Acknowledgement},
                                            {"successful", NoError | Acknowledgement},
                                            {"succeeded", NoError | Acknowledgement},
                                            {"done", NoError | Acknowledgement},
                                            {"stored", Acknowledgement},
                                            {"created", Acknowledgement},
                                            {"written", Acknowledgement},
                                            {"committed", Acknowledgement},
                                            {"deleted", Acknowledgement},
                                            {"accepted", Acknowledgement},
                                            {"applied", Acknowledgement},
                                            {"acknowledged", Acknowledgement},
                                            {"200ok", NoError},
                                            {"http200", NoError},
                                            {"http200ok", NoError},
                                            {"0x0", NoError},
                                            {"statusok", NoError},
                                            {"errok", NoError},
                                            {"nil", NoError},
                                            {"null", NoError},
                                            {"none", NoError},
                                            {"errnone", NoError},
                                            {"0", NoError},
                                            {"false", NoError},
                                            {"noerr", NoError},
                                            {"noerror", NoError},
                                            {"noerrors", NoError},
                                            {"na", NoError},
                                            {"undefined", NoError},
                                            {"zok", Status}};
/// Each word that begins with this is a Status too.
inline constexpr std::string_view success_stem = "succe";

inline bool contains(std::span<const std::string_view> list, std::string_view word) {
  return std::ranges::find(list, word) != list.end();
}

/// Splits at ASCII characters other than letters and digits, and converts to lower case.
std::vector<std::string> split_words(std::string_view text);
/// The words without separators: "noerror" for "No error.".
std::string joined_words(std::string_view text);
/// Whether the text is a success word with one of these SuccessUse bits.
bool is_success(std::string_view text, unsigned uses);

}  // namespace faultline::history::vocabulary
