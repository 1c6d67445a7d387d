// served_ports.hpp: the ports that a server must open again after the last fault.
//
// A port is required once it has been open while a fault began. A port that has accepted connections must also accept
// those that wait. The checker blames a server only for a port that serves until the end of a run without faults.
#pragma once
#include <map>
#include <optional>
#include <set>

#include "kernel/machine.hpp"

namespace faultline {

class ServedPorts {
 public:
  struct History {
    Time since{};              ///< when it was last opened or closed
    std::uint64_t faults = 0;  ///< that had begun when it was last opened
    bool is_required = false;
    bool is_late = false;  ///< a running server first opened it after a fault, as a new leader does
    bool has_accepted = false;
    std::uint64_t accepted = 0;          ///< as in the last ListenerLoad
    std::optional<Time> queued_since{};  ///< connections have waited since then, and none was accepted
  };

  const std::set<kernel::OpenPort>& open() const { return open_; }
  const std::map<kernel::OpenPort, History>& all() const { return all_; }
  /// Replaces open(). `faults` have begun so far.
  void change(std::set<kernel::OpenPort>, Time now, std::uint64_t faults);
  /// For a port of open().
  void see_load(const kernel::OpenPort&, const kernel::ListenerLoad&, Time now);

 private:
  std::set<kernel::OpenPort> open_;
  std::map<kernel::OpenPort, History> all_;
};

}  // namespace faultline
