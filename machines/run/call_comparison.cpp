#include "machines/run/call_comparison.hpp"

#include "machines/computer/computer.hpp"
#include "run/trace/text.hpp"

namespace faultline {
namespace {

/// Returns "" if the calls are the same.
std::string difference_of_calls(const kernel::CallRecord& a, const kernel::CallRecord& b) {
  if (a.thread != b.thread) return "another thread runs";
  if (a.number != b.number) return "the thread makes a different syscall";
  if (a.instruction != b.instruction || a.stack != b.stack) return "the syscall comes from a different code location";
  if (a.result != b.result) return "the result differs";
  if (a.at != b.at) return "the time differs";
  return a.digest == b.digest ? "" : "the data differ";
}

}  // namespace

bool CallComparison::record(const std::function<bool()>& step, std::vector<kernel::CallRecord> Calls::* side) {
  const ComputerWatch watch(
      [&](Computer& computer) { computer.machine().record_calls(&(machines_[computer.name()].*side)); });
  return step();
}

CallDivergence CallComparison::after_same_calls(const std::string& machine, const Simulator& one) const {
  const Calls& calls = machines_.at(machine);
  CallDivergence found{.machine = machine,
                       .number = calls.same + 1,
                       .at = one.now(),
                       .before = {calls.last_same.begin(), calls.last_same.end()}};
  for (std::string& call : found.before) call = one.equipment().secrets().masked(call);
  for (const std::string& file : one.facts().host_files) {
    std::error_code error;
    if (std::filesystem::last_write_time(file, error) >= began_ || error) found.changed_files.push_back(file);
  }
  return found;
}

std::optional<CallDivergence> CallComparison::compare(const Simulator& one) {
  constexpr std::size_t most_before = 5;
  for (auto& [machine, calls] : machines_) {
    for (std::size_t i = 0; i < std::max(calls.a.size(), calls.b.size()); ++i) {
      const bool has_a = i < calls.a.size(), has_b = i < calls.b.size();
      const std::string what = has_a && has_b ? difference_of_calls(calls.a[i], calls.b[i]) : "only one run makes it";
      if (!what.empty()) {
        CallDivergence found = after_same_calls(machine, one);
        found.at = (has_a ? calls.a : calls.b)[i].at;
        found.a = has_a ? one.equipment().secrets().masked(calls.a[i].text) : "no call";
        found.b = has_b ? one.equipment().secrets().masked(calls.b[i].text) : "no call";
        found.what = what;
        return found;
      }
      ++calls.same;
      calls.last_same.push_back(std::move(calls.a[i].text));
      if (calls.last_same.size() > most_before) calls.last_same.pop_front();
    }
    calls.a.clear();
    calls.b.clear();
  }
  return {};
}

std::optional<CallDivergence> CallComparison::compare_digests(const Simulator& one, const Simulator& other) const {
  for (const auto& [p, _] : one.equipment().all()) {
    Computer* const a = Computer::find(one.equipment(), p);
    Computer* const b = Computer::find(other.equipment(), p);
    if (!a || !b || a->machine().digest() == b->machine().digest()) continue;
    CallDivergence found = after_same_calls(a->name(), one);
    found.a = "the end of the run, with digest " + digest_text(a->machine().digest());
    found.b = "the end of the run, with digest " + digest_text(b->machine().digest());
    found.what = "the machines differ after their last syscall";
    return found;
  }
  return {};
}

}  // namespace faultline
