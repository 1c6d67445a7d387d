// recording.hpp: everything that came to one process from outside, in a file. With the scenario and the seed, it is
// enough to repeat what the process did, step by step.
//
// A file begins with "FAULTREC" and a format number (u32). Entries follow. Each one has the length of its payload
// (u32), a checksum (u32), and the payload, which is an encoded Entry. The checksum is the low half of the XXH3 of the
// payload, with the number of the entry as its seed. The first entry is a RecordingHead. The last one is a Finished,
// unless the process was killed or still runs. Zeros may follow.
//
// A rank that runs several processes has one file. A further RecordingHead, with only the number of a process as `rank`
// and the number of processes as `ranks`, then says whose entries follow, and each process has its own Finished.
//
// The writer maps the file into memory. So the operating system keeps an entry even if the process is killed
// immediately after `add`.
#pragma once
#include <filesystem>
#include <variant>

#include "sim/engine/environment.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/trace/digest.hpp"

namespace faultline {

/// The format that this build writes and replays.
inline constexpr std::uint32_t recording_format = 3;
/// The oldest format that it reads. The entries of format 2 have the bytes of the entries below. But their digests and
/// their `Envelope::order` are those of another simulator, so no replay can use them.
inline constexpr std::uint32_t oldest_recording_format = 2;

// ---- entries ------------------------------------------------------------------------------------

struct RecordingHead {
  std::string scenario;  ///< the text of the file
  std::uint64_t seed = 0;
  std::uint32_t rank = 0, ranks = 0;
  std::string tool;         ///< the version of Faultline
  std::uint64_t build = 0;  ///< a hash of the program
  bool operator==(const RecordingHead&) const = default;
};

/// The events that a process handled together: these messages and faults, and its own events that were due at `at`.
struct Batch {
  Time at{};
  std::uint64_t digest = 0;  ///< of everything that the process did before
  std::vector<Envelope> envelopes;
  std::vector<ResolvedTargets> resolved_targets;  ///< of faults that begin now
  bool operator==(const Batch&) const = default;
};
/// A write to stable storage failed during the batch before this entry.
struct StoreFailed {
  std::uint8_t none = 0;
  bool operator==(const StoreFailed&) const = default;
};
/// The process restarted during the batch before this entry, and read its stable storage.
struct DiskRead {
  DiskSnapshot contents;
  bool operator==(const DiskRead&) const = default;
};
/// The state of the process between two batches. A replay compares it.
struct Snapshot {
  std::string state;
  bool operator==(const Snapshot&) const = default;
};
struct Finished {
  EndReason ended{};
  std::uint64_t digest = 0;  ///< of everything that the process did
  bool operator==(const Finished&) const = default;
};
using Entry = std::variant<RecordingHead, Batch, StoreFailed, DiskRead, Snapshot, Finished>;

/// Brings the events of a batch into the order in which a process handles them. It does not depend on the order in
/// which they arrived.
void sort_events(Batch&);
/// Lets the process handle a batch. Real runs and replays both call this.
void run_batch(Simulator&, const Batch&);

// ---- files --------------------------------------------------------------------------------------

class RecordingWriter {
 public:
  /// Replaces an existing file.
  RecordingWriter(const std::filesystem::path&, const RecordingHead&);
  ~RecordingWriter();
  RecordingWriter(const RecordingWriter&) = delete;
  RecordingWriter& operator=(const RecordingWriter&) = delete;

  /// Writes an entry. Does nothing after a problem.
  void add(const Entry&);
  /// Returns a sentence if the file could not be written.
  const std::optional<std::string>& problem() const { return problem_; }

 private:
  void write(const char* bytes, std::size_t size);
  bool map_next_window();

  const std::filesystem::path path_;
  int file_ = -1;
  char* window_ = nullptr;        // the part of the file that is mapped
  std::size_t window_begin_ = 0;  // its position in the file
  std::size_t window_used_ = 0;   // the number of bytes in it that are written
  std::uint64_t entries_ = 0;
  std::string buffer_;
  std::optional<std::string> problem_;
};

struct Recording {
  RecordingHead head;
  std::vector<Entry> entries;  ///< without the head
  /// Why the recording has no end, as a sentence. All entries before that are valid.
  std::optional<std::string> cut_short;
  /// Why the file is no recording at all, as a sentence.
  std::optional<std::string> problem;
  std::uint32_t format = recording_format;  ///< of the file
  bool is_damaged = false;                  ///< it is cut short, and the death of its process does not explain that
};

/// The rank that runs a process.
inline std::uint32_t rank_of_process(ProcessId p, std::uint32_t ranks) { return index(p) % ranks; }
/// Turns the recordings of all ranks into one for each process. Returns nothing if a rank has entries of a process that
/// it does not run.
std::optional<std::vector<Recording>> split_by_process(std::vector<Recording> of_ranks, std::uint32_t processes);

/// Returns why no replay can execute the recording, whatever its protocol is. It follows "because" in a sentence.
std::optional<std::string> why_no_replay(const Recording&);

/// Reads a file. If that fails, the result says why.
Recording read_recording(const std::filesystem::path&);
/// Decodes the bytes of a file. `name` is the name of the file in problems.
Recording decode_recording(std::string_view bytes, const std::string& name);

}  // namespace faultline
