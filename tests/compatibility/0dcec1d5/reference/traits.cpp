// The declarations of docs/reference/traits.md. They are parts of algorithms and ports, so they compile but do not run.
#include <faultline/protocol.hpp>

using namespace faultline;
using namespace std::chrono_literals;

namespace trait_examples {

struct Council {
  static constexpr About about{
      .title = "Council",
      .source = "mine",
      .model = Model::FailArbitrary,
      .tolerates = "(N - 1) / 3",
      .liars = "(N - 1) / 3",
      .messages = "2 * N^2",
      .steps = "3",
      .needs = Needs::Fair | Needs::Gst | Needs::Tolerated,
      .outside = {{.without = {Assumption::Storage},
                   .breaks = "LOG-AGREE",
                   .why = "a voter without its disk votes twice",
                   .scenario = "council-forgets.json"}},
      .summary = "The voters agree on each command in three steps.",
      .parameters = {{.name = "batch", .tries = {"1", "2", "64"}},
                     {.name = "voters", .role = ParameterRole::Group},
                     {.name = "lease", .tries = {"0s", "140ms"}, .relies_on_clocks = true, .is_never_for_liars = true},
                     {.name = "audit", .tries = {"true", "false"}, .is_only_for_liars = true}},
      .hooks = {.voting_members = true},
      .known_as = "three-step voting, TSV"};

  Param<std::uint64_t> batch{64};
  Param<std::vector<ProcessId>> voters;
  Param<Duration> lease{0s};
  Param<bool> audit{false};

  std::vector<VotingMembers> voting_members() const { return {{.since = 0, .committed = true, .members = *voters}}; }
};

struct SlidingWindow {
  static constexpr About about{.title = "Sliding Window", .sends_windows = true};
};
struct Lease {
  static constexpr About about{.title = "Lease", .relies_on_clocks = true};
};
struct OwnCoin {
  static constexpr About about{.title = "Own Coin", .unfit_for_liars = "(N - 1) / 3"};
};
struct OwnTable {
  static constexpr About about{.title = "Own Table", .adopts_properties_of = "Kademlia"};
};
struct SelfRepair {
  static constexpr About about{.title = "Self-Repair", .is_self_stabilizing = true};
};
struct Diskless {
  static constexpr About about{.hooks = {.is_recovering = true}, .down_at_once = "(N - 1) / 2"};
  bool has_state = true;  // false from Recover until a majority has responded
  bool is_recovering() const { return !has_state; }
};
struct Reduction {
  static constexpr About about{.title = "Reduction", .is_only_outermost = true};
};

struct Pipe {
  static constexpr PortTraits traits{.carries_messages = true, .has_window = true, .on_reliable_network = "PlainPipe"};
};
struct Beacon {
  static constexpr PortTraits traits{.repeats_for_ever = true};
};
struct Vote {
  static constexpr PortTraits traits{.needs_all_up = true, .rival_values = {"yes", "no"}};
};
struct Directory {
  static constexpr PortTraits traits{.late_common_value = "home"};
};
struct Ledger {
  static constexpr ParameterTraits usual[] = {{.name = "batch", .tries = {"1", "64"}}};
  static constexpr PortTraits traits{
      .has_leader = true, .sends_much = true, .executes_commands = true, .usual_parameters = usual};
};

struct HandOver {
  ProcessId to;
  static constexpr EventTraits traits{.means = EventMeaning::ChangesLeader};
};
struct Rename {
  std::string account, old, name;
  static constexpr EventTraits traits{.keys = {"account"}, .left_empty = {"old"}};
};
struct Submit {
  Payload order;
  static constexpr EventTraits traits{.command_field = "order"};
};
struct Routed {
  std::uint64_t hops;
  static constexpr EventTraits traits{.metrics = {"hops"}};
};

}  // namespace trait_examples
