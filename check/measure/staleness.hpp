// staleness.hpp: finds out how old the texts are that clients get from a key-value store.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/trace/record.hpp"

namespace faultline {

/// Compares each KeyValue::Get with the puts before it, for all stores that take these commands.
///
/// A get has missed a put if the put ended before the get began, and began after the put of each text that the get
/// returns had ended. So a get that returns one of several puts at the same time has missed none of them. Other
/// commands, such as KeyValue::Append, make texts that no put has. So gets do not count if their key had such a command
/// before.
class StalenessRecorder {
 public:
  void add(const Record&);
  /// By get: the number of puts that it has missed. Must be called once.
  std::vector<std::uint64_t> finish() { return std::move(missed_); }

 private:
  struct Put {
    Time began{}, ended = Time::max();
  };
  struct Texts {
    std::vector<Put> puts;                    // in the order in which they began
    std::map<std::string, std::size_t> last;  // the last put of each text
    bool has_only_puts = true;
  };
  /// A request without an answer.
  struct Open {
    std::string key;
    std::optional<std::size_t> put{};  // among the puts of the key; nothing: it is a get
    Time began{};
  };
  void request(const Record&);
  void answer(const Record&);
  static std::uint64_t count_missed(const Texts&, const std::set<std::string>& got, Time began);

  std::map<std::string, Texts> keys_;
  std::map<ProcessId, Open> open_;  // by client
  std::vector<std::uint64_t> missed_;
};

}  // namespace faultline
