// stale_values.hpp: lies that are made of true values from earlier messages, such as an old certificate.
//
// A value is a struct in a message of a protocol, or that message itself. It is replaced as a whole by another one of
// its type, so the signatures in it stay valid. The fields of links stay as they are, because a link would drop a
// message with an old number. Wherever a function takes the `name` of a struct, an empty name means all structs.
#pragma once
#include <deque>
#include <map>
#include <set>

#include "sim/core/random.hpp"
#include "sim/process/type.hpp"

namespace faultline {

class LieEditor;

/// For each liar and type, the bytes of one value. The order of the keys depends on addresses, so nothing may use it.
using ValuesKnownToLiars = std::map<std::pair<ProcessId, const Type*>, std::string>;

/// The values that liars have sent and received. Of each type, a liar keeps the first one and the last 15.
class LiarsMemory {
 public:
  /// From now on, add() keeps the values with that name for this process.
  void watch(ProcessId p, const std::string& name) { names_[p].insert(name); }
  bool is_idle() const { return names_.empty(); }
  bool is_watched(ProcessId p) const { return names_.contains(p); }
  void add(ProcessId liar, Payload message);
  /// The value of each type that each liar has learned last.
  ValuesKnownToLiars newest() const;

  /// Replaces one value of the message by another one that the liar knows, if there is one. The choice depends on the
  /// key and on the message, but not on its receiver. So the liar tells the same story to all.
  void put_earlier(const LieEditor& common, ProcessId liar, std::string_view name, Key, Payload& message) const;

 private:
  std::map<ProcessId, std::set<std::string>> names_;
  std::map<ValuesKnownToLiars::key_type, std::deque<std::string>> values_;  // the oldest one first
};

/// Replaces each value with that name by the one in `known`, in a message that the liar receives. A value whose type is
/// not in `known` stays, and is added.
void put_known_values(const LieEditor& common, ProcessId liar, std::string_view name, ValuesKnownToLiars& known,
                      Payload& message);

}  // namespace faultline
