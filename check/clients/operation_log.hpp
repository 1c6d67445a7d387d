// operation_log.hpp: what the clients of any system under test attempted, and with which outcome.
//
// Adapters fill the log: ServiceProgress for actors, ProgramAnswers for Maelstrom nodes, and RecoveryLog for Linux
// binaries. It has no arguments or results, because only availability.hpp reads it. Operations are grouped into
// streams, so that successful reads cannot hide failing writes, nor one key or client another.
#pragma once
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

/// An index into OperationLog::streams().
using StreamId = std::uint32_t;
/// The stream of all operations. In a field of ClientAttempt it means "none".
inline constexpr StreamId whole_service = 0;

struct OperationStream {
  enum class Scope : std::uint8_t { Service, Kind, Part, Client };
  Scope scope{};
  std::string name{};  ///< by scope, such as "operation", "write", `write of the key "k0"` and "client0"
};

struct ClientAttempt {
  enum class Outcome : std::uint8_t { Succeeded, Failed, TimedOut, Pending };
  Outcome outcome = Outcome::Pending;
  bool is_conclusive = true;  ///< false if a healthy service may fail it too, such as a write to a replica
  StreamId kind = whole_service, client = whole_service;
  StreamId part = whole_service;       ///< a subset of its kind, such as one key
  std::vector<StreamId> more_parts{};  ///< apart from `part`, so that most operations allocate nothing
  Time invoked{}, ended{};             ///< if Pending, `ended` is the end of the observation, or Time::max() for never
  std::uint64_t record = 0;            ///< position in the trace
  std::uint64_t number = 0;            ///< how many operations were added before it

  bool has_succeeded() const { return outcome == Outcome::Succeeded; }
  bool has_failed() const { return outcome == Outcome::Failed || outcome == Outcome::TimedOut; }
  template <class Visit> void each_stream(const Visit& visit) const {
    visit(whole_service);
    for (const StreamId stream : {kind, client, part})
      if (stream != whole_service) visit(stream);
    for (const StreamId stream : more_parts) visit(stream);
  }
};

class OperationLog {
 public:
  StreamId add_stream(OperationStream::Scope, std::string name);
  /// The stream that `known` has for `key`. If there is none, it is added with the name that `make_name` returns.
  template <class Map, class MakeName>
  StreamId stream_for(Map& known, const typename Map::key_type& key, OperationStream::Scope scope,
                      const MakeName& make_name) {
    StreamId& stream = known[key];
    if (stream == whole_service) stream = add_stream(scope, make_name());
    return stream;
  }
  /// Takes the operations in the order of their invocations, or in that of their ends.
  void add(ClientAttempt);
  /// Drops successes that cannot change which streams are stalled, so that a healthy run needs constant memory. It
  /// takes amortized constant time, and requires operations in the order of their ends.
  void compact();

  const std::vector<OperationStream>& streams() const { return streams_; }
  const std::vector<ClientAttempt>& operations() const { return operations_; }

 private:
  std::vector<OperationStream> streams_{{OperationStream::Scope::Service, "operation"}};
  std::vector<ClientAttempt> operations_;
  std::uint64_t added_ = 0;
  std::size_t compact_at_ = 256;  // most fuzzing runs have fewer operations
};

}  // namespace faultline
