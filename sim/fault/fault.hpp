// fault.hpp: one line of the plan of faults. Each kind of fault has a file of its own in sim/fault/kinds/. The build
// finds these files and makes sim/fault/kinds.hpp of them, which defines the variant AnyFault.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/fault/field.hpp"
#include "sim/fault/kinds.hpp"
#include "sim/fault/trigger.hpp"

namespace faultline {

struct Fault {
  Time at{};                      ///< it begins then; with `when`, events count from then on
  std::optional<Duration> lasts;  ///< then its effect ends; without, it lasts until the run ends
  CompiledOnce<AnyFault> what;
  std::optional<FaultTrigger> when{};   ///< it begins at this event, if the event comes
  std::optional<FaultTrigger> until{};  ///< it ends at this event, or after `lasts` if that is earlier
  std::string name{};                   ///< by which triggers refer to it; no other line of the plan has this name
  bool operator==(const Fault&) const = default;
};

/// Calls `use.template operator()<F>()` for each kind F of fault, in the order of AnyFault.
template <class Use> void for_each_fault_kind(Use&& use) {
  [&]<class... F>(const std::variant<F...>*) {
    (use.template operator()<F>(), ...);
  }(static_cast<const AnyFault*>(nullptr));
}

/// Calls `use(target, name of its field)` for each target of the fault, in the order of its fields.
void for_each_target(Fault&, const std::function<void(Target&, std::string_view)>& use);
void for_each_target(const Fault&, const std::function<void(const Target&, std::string_view)>& use);

/// The groups of processes that the fault has, as a partition does; null if its kind has none.
std::vector<Target>* groups_of(Fault&);

const FaultAbout& about(const Fault&);
/// What the fault does, such as "process 2 crashes".
std::string sentence(const Fault&);
/// The same with its events, such as "process 2 crashes when process 2 stores".
std::string sentence_with_events(const Fault&);

inline bool has_trigger(const Fault& fault) { return fault.when || fault.until; }
/// Whether both faults begin at the same time or event.
inline bool begin_alike(const Fault& a, const Fault& b) { return a.at == b.at && a.when == b.when; }
/// The latest time at which the fault can begin, in a scenario that ends at `end`.
Time latest_beginning(const Fault&, Time end);
/// Removes each line that waits for a line that the plan does not have, and then those that wait for it. If only its
/// end waits, the line stays and loses `until`. Call this after lines were removed.
void remove_orphans(std::vector<Fault>& plan);

}  // namespace faultline
