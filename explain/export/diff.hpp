// diff.hpp: finds the first event in which two traces differ.
#pragma once
#include <array>
#include <iosfwd>

#include "sim/trace/trace_file.hpp"

namespace faultline::explain {

/// The differences between two traces, `a` and `b`.
struct TraceDiff {
  std::vector<std::string> header;  ///< sentences about the seed, the version and the scenario
  std::uint64_t same = 0;           ///< how many records at the beginning are equal
  std::vector<std::string> fields;  ///< sentences about the first different record; empty if a trace ends there
  std::uint64_t records_a = 0, records_b = 0;
  std::array<std::uint64_t, kinds> kinds_a{}, kinds_b{};
  std::uint64_t digest_a = 0, digest_b = 0;
  bool whole = true;  ///< neither trace is cut short or damaged

  bool same_records() const { return same == records_a && same == records_b; }
  bool same_header() const { return header.empty(); }
};

/// Compares the records and the headers.
TraceDiff compare(const Trace& a, const Trace& b, const Names& live);

/// Prints the differences: headers, the number of equal records, the last `context` of these, the first different
/// record field by field in both versions, and how many records of each kind there are.
void print(const TraceDiff& diff, const Trace& a, const Trace& b, const Names& live, std::ostream& out,
           std::size_t context = 5);

}  // namespace faultline::explain
