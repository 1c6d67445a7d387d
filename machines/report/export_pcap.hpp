// export_pcap.hpp: writes the packets between machines for Wireshark and tcpdump.
#pragma once
#include <iosfwd>

#include "sim/trace/trace_file.hpp"

namespace faultline {

/// Writes each packet at the time of its sending, even if the network then lost it. Returns a sentence and writes
/// nothing if the scenario has no machines.
std::optional<std::string> export_pcap(const Trace& trace, std::ostream& out);

}  // namespace faultline
