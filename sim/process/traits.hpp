// traits.hpp: what ports, parameters, commands and events declare to the engine, the search and `explore`. These know
// no protocol by name. An algorithm declares its own traits in its About (algorithm_info.hpp).
#pragma once
#include <cstdint>
#include <span>
#include <string_view>

#include "sim/process/formula.hpp"

// The initializer of a member of class type that users may omit. g++ 16 crashes on `static constexpr About about{...}`
// in a class template if such a member has one. Without it, g++ would warn of each omitted member.
#if __GNUC__ == 16 && !defined(__clang__)
#define FAULTLINE_EMPTY
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"
#else
#define FAULTLINE_EMPTY \
  {}
#endif

namespace faultline {

/// What the value of a parameter means to the search or to the engine.
enum class ParameterRole : std::uint8_t {
  None,
  Group,             ///< a list of processes with a task, such as the voters; the search sometimes names only some
  EqualAnswers,      ///< of a remote client: the number of servers that must give the same answer
  NearestFirst,      ///< of a remote client: whether the engine may sort its `Servers` by their latency
  Servers,           ///< of a remote client: the list of servers that it asks, in this order
  PreferredServers,  ///< of a remote client: how many of the first `Servers` are equally near
};

/// An element of About::parameters, such as `{.name = "batch", .tries = {"1", "2", "64"}}`.
struct ParameterTraits {
  std::string_view name{};  ///< of a field of type Param
  /// The values that random scenarios give it, such as "64", "true" or "140ms". An empty text leaves the default. All
  /// must be safe. A value that is listed twice is drawn twice as often.
  ShortList<std::string_view, 8> tries{};
  ParameterRole role = ParameterRole::None;
  bool relies_on_clocks = false;    ///< unless it is 0 or false, no clock may run much faster than another
  bool is_only_for_liars = false;   ///< `tries` holds only if the model of the algorithm is fail-arbitrary
  bool is_never_for_liars = false;  ///< it keeps its default in a stack that tolerates liars
  constexpr bool operator==(const ParameterTraits&) const = default;
};

/// A port may have a member `static constexpr PortTraits traits{...}`.
struct PortTraits {
  bool has_leader = false;         ///< all its algorithms elect a leader, also those without the hook leader()
  bool carries_messages = false;   ///< it is a link: a liar changes what its messages carry, and not the messages
  bool repeats_for_ever = false;   ///< each message is sent again and again, so a long run has very many events
  bool sends_much = false;         ///< so a random stack rarely has a port below it that `repeats_for_ever`
  bool has_window = false;         ///< only some messages are under way at once, so clients also send bursts
  bool executes_commands = false;  ///< its request may carry commands that change the members or the leader
  bool needs_all_up = false;       ///< it serves nobody while a process is down, so fewer runs have a final crash
  /// The algorithm that `explore` chooses if the network neither loses nor repeats messages. It sends each message
  /// once, and has no timers.
  std::string_view on_reliable_network FAULTLINE_EMPTY;
  /// For a port with Usage::Once whose properties are about equal requests: two texts for the Payload of the request.
  /// Often all processes then request the first one.
  ShortList<std::string_view, 2> rival_values FAULTLINE_EMPTY;
  /// These hold for each algorithm of the port that has a parameter of such a name and has no About::parameters.
  std::span<const ParameterTraits> usual_parameters FAULTLINE_EMPTY;
  /// For a port whose properties compare equal requests after the last fault: a text for the Payload of the request.
  /// In a run that is long enough, each process then requests it.
  std::string_view late_common_value FAULTLINE_EMPTY;
};

/// What a command, a request, an indication or a report does. It is about the first field of the struct.
enum class EventMeaning : std::uint8_t {
  None,
  ChangesMembers,  ///< a command; the field is a std::vector<ProcessId>, the new members
  ChangesLeader,   ///< a command; the field is a ProcessId, the new leader
  ReleasesCoin,    ///< a request for a common random number; the field is a std::uint64_t, the number of its values
  ShowsCoin,       ///< an indication; the field is a std::uint64_t, the common random number
  BeginsRound,     ///< a report of a randomized algorithm; the field is a std::uint64_t, the round, counted from 1
};

/// A command, a request, an indication or a report may have a member `static constexpr EventTraits traits{...}`.
struct EventTraits {
  EventMeaning means = EventMeaning::None;
  /// Of a command: the texts among its fields that are drawn from the keys of the workload.
  ShortList<std::string_view, 4> keys{"key", "from", "to"};
  /// Of a command: the texts among its fields that stay empty. Each other text is unique.
  ShortList<std::string_view, 4> left_empty{"expected"};
  /// Of a request: the field that holds a command. A scenario that gives it a plain text is refused.
  std::string_view command_field = "command";
  /// Of an indication or a report: the numbers, flags and durations among its fields that are samples of a metric.
  ShortList<std::string_view, 4> metrics{};
};

/// The optional functions of an algorithm. algorithm.hpp describes them.
struct AlgorithmHooks {
  bool upon = false;
  bool leader = false;
  bool leader_term = false;
  bool voting_members = false;
  bool problem = false;
  bool synchrony_bound = false;
  bool is_recovering = false;
};

}  // namespace faultline
