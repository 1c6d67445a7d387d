// Machines on a simple network, without the engine.
#pragma once
#include <functional>
#include <map>

#include "kernel/machine.hpp"

namespace faultline::linux_test {

using namespace std::chrono_literals;
using kernel::Machine;
using kernel::MachineSetup;

/// The path of the program that has the cases of tests/linux/cases/.
std::string cases_program();

/// Machine 0 has the name "m0" and the address 10.0.0.1, and so on.
class Cluster {
 public:
  explicit Cluster(std::size_t count, std::uint64_t seed = 1, const std::function<void(MachineSetup&)>& change = {});

  /// The machine, after set_time(). What it does after an input is collected by the next run_for().
  Machine& operator[](std::size_t machine);
  int start(std::size_t machine, std::vector<std::string> arguments);
  /// Starts a case of tests/linux/cases/, with arguments if it has some.
  int start_case(std::size_t machine, std::vector<std::string> name_and_arguments);
  /// Returns earlier if nothing is left to do. Then the time still passes.
  void run_for(Duration);
  std::vector<Machine*> machines() const;

  Time now{};
  Duration wall_ahead{};
  std::function<void()> before_event = [] {};
  /// The delay of a packet. Nothing: it is lost.
  std::function<std::optional<Duration>(const Packet&)> delay = [](const Packet&) { return 1ms; };
  std::vector<std::string> output, errors;  ///< by machine: all lines of the standard output, and of the standard error
  std::vector<std::vector<int>> statuses;   ///< by machine: of the commands that have ended

 private:
  void go_on(std::size_t machine);

  std::vector<std::unique_ptr<Machine>> machines_;
  std::vector<std::optional<Time>> wakes_;
  std::multimap<Time, Packet> packets_;
};

}  // namespace faultline::linux_test
