#include "explain/export/export.hpp"

#include <algorithm>
#include <ostream>

#include "run/trace/text.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::explain {
namespace {

using VectorClock = std::map<std::string, std::uint64_t>;

std::string host_of(const Record& r, const MachineNames& machines) {
  const std::string name = machines.of(r.process);
  switch (r.kind) {
    case Kind::Drop:
    case Kind::Duplicate:
      return "network";
    case Kind::Fault:
    case Kind::Heal:
      return "plan";
    case Kind::End:
      return "run";
    default:
      return r.process == nobody                                    ? "run"
             : name == "network" || name == "plan" || name == "run" ? "machine-" + name
                                                                    : name;
  }
}

void merge(VectorClock& into, const VectorClock& other) {
  for (const auto& [host, ticks] : other) {
    std::uint64_t& mine = into[host];
    mine = std::max(mine, ticks);
  }
}

/// For each record, the last record that it causes. After that one, its clock is not needed any more.
std::vector<std::size_t> last_effects(const Trace& trace) {
  std::vector<std::size_t> last(trace.records.size(), 0);
  for (std::size_t i = 0; i < trace.records.size(); ++i)
    if (const auto cause = trace.cause_of(trace.records[i])) last[*cause] = i;
  return last;
}

}  // namespace

void export_shiviz(const Trace& trace, const Names& live, std::ostream& out) {
  const TraceText text(trace, live);
  const std::vector<std::size_t> last = last_effects(trace);
  std::map<std::string, VectorClock> clocks;    // of each host
  std::map<std::uint64_t, VectorClock> causes;  // of each record that is the cause of a later one
  out << R"((?<host>\S*) (?<clock>{.*})\n(?<time>\S*) (?<event>.*))" << "\n\n";
  for (std::size_t i = 0; i < trace.records.size(); ++i) {
    const Record& r = trace.records[i];
    const std::string host = host_of(r, text.machines());
    VectorClock& clock = clocks[host];
    if (const auto cause = trace.cause_of(r)) {
      merge(clock, causes.at(*cause));
      if (last[*cause] == i) causes.erase(*cause);
    }
    ++clock[host];
    if (last[i] > 0) causes.emplace(i, clock);
    out << host << " {";
    const char* comma = "";
    for (const auto& [other, ticks] : clock) {
      out << comma << '"' << other << "\":" << ticks;
      comma = ",";
    }
    out << "}\n" << time_text(r.at) << ' ' << text.event(r, 120) << '\n';
  }
}

}  // namespace faultline::explain
