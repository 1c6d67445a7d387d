// trace_file.hpp: writes the trace of a run to a file, and reads it. A reader does not need the protocols of the run,
// because the file has the names of all types and modules.
//
// A file begins with "FAULTLIN" and the number of the format (u32). Then come the chunks: first HEAD, then any number
// of RECS with the records, and in the end TAIL. If there is no TAIL, the run was interrupted. trace_format.hpp
// describes the chunks.
#pragma once
#include <cstdio>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/trace/names.hpp"
#include "sim/trace/record_index.hpp"

namespace faultline {

/// The format that this build writes. It also reads all earlier ones, and migrates their records (trace_migration.hpp).
inline constexpr std::uint32_t trace_format = 2;

/// The run of which this is the trace. The header has all that is needed to run it again.
struct TraceHeader {
  std::string scenario;    ///< the scenario as JSON
  std::uint64_t seed = 0;  ///< the seed that was used; the scenario may have another one
  std::string tool;        ///< the version of Faultline that wrote the trace
  bool operator==(const TraceHeader&) const = default;
};

/// The values that are known only at the end of a run.
struct TraceTrailer {
  std::uint64_t records = 0;
  std::uint64_t digest = 0;
  std::string plan;  ///< the plan of faults with its resolved targets, as JSON
  bool operator==(const TraceTrailer&) const = default;
};

/// Writes a trace while the run goes on. Each full chunk goes to the operating system at once. So if the program is
/// killed, the file can be read up to its last full chunk.
class TraceWriter {
 public:
  /// Opens `path`, and replaces the file if there is one. `names` must live longer than the writer. A chunk ends when
  /// it has at least `chunk_bytes` bytes. With smaller chunks, a killed program loses fewer records, but the file is
  /// larger.
  TraceWriter(const std::filesystem::path& path, const TraceHeader& header, const Names& names,
              std::size_t chunk_bytes = 64 * 1024);
  /// Writes the records that were added. The file has no TAIL, unless finish() was called.
  ~TraceWriter();
  TraceWriter(TraceWriter&&) noexcept;
  TraceWriter& operator=(TraceWriter&&) noexcept;

  /// Adds the next record. Does nothing after an error; see problem().
  void add(const Record& record);
  /// Gives all records so far to the operating system. Call it before something that may kill the program.
  void flush();
  /// Closes the file. Returns the first error since the beginning, or nothing.
  [[nodiscard]] std::optional<std::string> finish(std::uint64_t digest, const std::string& plan);
  /// The first error so far, such as a full disk, or nothing.
  const std::optional<std::string>& problem() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// A trace in memory. If the file is damaged, it has the part before the damage. Copies share the bytes to which
/// `records` point.
struct Trace {
  TraceHeader header;
  std::vector<Record> records;
  std::uint64_t digest = 0;                                 ///< of `records`, as `format` defines it
  std::map<std::uint32_t, std::string> types;               ///< the names of types, by id
  std::map<std::string, std::string, std::less<>> modules;  ///< the names of algorithms, by path
  std::optional<TraceTrailer> trailer;                      ///< missing if the run or the file is not complete
  std::optional<std::string> problem;                       ///< the error message if the trace is not complete
  std::shared_ptr<const std::string> bytes;                 ///< the file

  /// The position in `records` of the cause of a record; nothing if it has none.
  std::optional<std::size_t> cause_of(const Record& r) const { return index.find(r.cause); }
  RecordIndex index;  ///< of `records`

  std::uint32_t format = trace_format;  ///< of the file; `records` always have the form of today
  /// Only if the trace was made of recordings: sentences that say which events of the run it does not have.
  std::optional<std::string> missing{};
  /// The file ends after a whole chunk, as it does if the run was killed or still goes on. `problem` says so.
  bool is_unfinished = false;
};

/// Reads a file. If a part cannot be read, the trace has all records before it, and `problem` says why. In the result,
/// the cause of a record is always an earlier record. This takes memory for the file and about 100 bytes a record.
Trace read_trace(const std::filesystem::path& path);
/// The same for bytes in memory. `name` is their name in error messages.
Trace decode_trace(std::string bytes, const std::string& name);

}  // namespace faultline
