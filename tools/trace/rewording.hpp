// rewording.hpp: adapts sentences that reach a report only as text.
//
// Released interfaces return these sentences as strings: sentence(Fault), the failure of a run, and the explanation of
// a history. A stored trace has the first two as text, too. Add nothing here: pass values, and word them last.
#pragma once
#include <functional>
#include <string>
#include <string_view>

#include "sim/core/types.hpp"

namespace faultline {

/// Replaces "process 2" and "processes 0 and 1" with names. Text in quotes stays.
std::string with_process_names(const std::string& sentence,
                               const std::function<std::string(ProcessId)>& name_of_process);
/// Turns "sends IpPacket::Data" into "sends data". Text in quotes stays.
std::string with_packets_in_words(std::string sentence);
/// Rewrites the times of each operation of a history, such as "(from 1.3s to 1.319400944s)".
std::string with_operation_times(const std::string& text, std::string (*text_of_time)(Time));
/// Writes "1ns" as "1 ns". Text in quotes stays.
std::string with_spaced_units(std::string_view text);

}  // namespace faultline
