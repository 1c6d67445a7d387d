// sweep_report.hpp: the results of a sweep as a table and as a picture.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "cli/sweep/plot.hpp"
#include "run/console/console.hpp"
#include "run/sweep/sweep_results.hpp"

namespace faultline::cli {

/// Returns the places of the values in values_of() that the report shows: those of `wanted`, or else the first three
/// that differ between runs. The values include the numbers of `messages`.
std::vector<std::size_t> values_to_show(const std::vector<std::string>& wanted,
                                        const std::vector<std::string>& messages, const std::vector<SweepRow>&);
/// Returns the names of `wanted` that are types of messages, or latencies such as "latency.Put.p99". Throws Misuse if
/// one is neither that nor a value.
std::vector<std::string> messages_to_count(const std::vector<std::string>& wanted);
/// Throws Misuse if Sweep::messages has the latency of an operation that no client makes.
void check_shown_operations(const Sweep&);

/// What a cell of the table says of the runs of its combination.
enum class SweepStatistic : std::uint8_t { Median, Maximum };

/// Prints a line for each combination: its verdicts, and the median and the quartiles of each value.
void print_sweep(const Sweep&, const std::vector<SweepRow>&, const std::vector<std::size_t>& shown, const Console&);
/// The same if the rows are only some of the runs that the tallies count.
void print_sweep(const Sweep&, const std::vector<SweepRow>&, const std::vector<SweepTally>&,
                 const std::vector<std::size_t>& shown, const Console&, SweepStatistic = SweepStatistic::Median);

/// A JSON document with the verdicts and all values of each combination.
std::string sweep_json(const Sweep&, const std::vector<SweepRow>&, const std::vector<SweepTally>&, int exit_code);

/// The first variation is the x axis, and each combination of the others is a line.
Plot plot_of(const Sweep&, const std::vector<SweepRow>&, const std::vector<std::size_t>& shown);

}  // namespace faultline::cli
