#include "sim/recording/recording.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <bit>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <iterator>
#include <tuple>

#define XXH_INLINE_ALL
#include <xxhash.h>

namespace faultline {
namespace {

static_assert(std::endian::native == std::endian::little, "numbers are written as they are in memory");

constexpr std::string_view magic = "FAULTREC";
constexpr std::size_t most_bytes = std::size_t{1} << 30;   // of one entry
constexpr std::size_t window_size = std::size_t{1} << 20;  // bytes of the file that are mapped at one time

struct EntryHead {
  std::uint32_t length, checksum;
};
std::uint32_t checksum_of(std::string_view payload, std::uint64_t entry_number) {
  return static_cast<std::uint32_t>(XXH3_64bits_withSeed(payload.data(), payload.size(), entry_number));
}

}  // namespace

// ---- batches ------------------------------------------------------------------------------------

void sort_events(Batch& batch) {
  std::ranges::sort(batch.envelopes, {}, [](const Envelope& e) { return std::tuple(e.due, e.from, e.number); });
  std::ranges::sort(batch.resolved_targets, {}, &ResolvedTargets::line);
}

void run_batch(Simulator& process, const Batch& batch) {
  for (const Envelope& envelope : batch.envelopes) process.receive(envelope);
  for (const ResolvedTargets& resolved : batch.resolved_targets) process.begin_fault(batch.at, resolved);
  process.run_until(batch.at);
}

// ---- writing ------------------------------------------------------------------------------------

RecordingWriter::RecordingWriter(const std::filesystem::path& path, const RecordingHead& head) : path_(path) {
  file_ = ::open(path.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
  if (file_ < 0) {
    problem_ = "Cannot write the recording '" + path.string() + "': " + std::strerror(errno) +
               ". Choose a directory that exists and is writable.";
    return;
  }
  write(magic.data(), magic.size());
  write(reinterpret_cast<const char*>(&recording_format), sizeof recording_format);
  add(head);
}

RecordingWriter::~RecordingWriter() {
  if (window_) ::munmap(window_, window_size);
  if (file_ < 0) return;
  // If this fails, zeros remain at the end. Readers ignore them.
  [[maybe_unused]] const int result = ::ftruncate(file_, static_cast<off_t>(window_begin_ + window_used_));
  ::close(file_);
}

/// Maps the next part of the file. Returns false and sets errno if the disk is full. The space is allocated first,
/// because a write to a mapped page without space on the disk would kill the process.
bool RecordingWriter::map_next_window() {
  if (window_) {
    ::munmap(window_, window_size);
    window_ = nullptr;
    window_begin_ += window_size;
    window_used_ = 0;
  }
  const auto begin = static_cast<off_t>(window_begin_);
  if (const int error = ::posix_fallocate(file_, begin, window_size)) {
    errno = error;
    return false;
  }
  void* const mapped = ::mmap(nullptr, window_size, PROT_READ | PROT_WRITE, MAP_SHARED, file_, begin);
  if (mapped == MAP_FAILED) return false;
  window_ = static_cast<char*>(mapped);
  return true;
}

void RecordingWriter::write(const char* bytes, std::size_t size) {
  while (!problem_ && size > 0) {
    const bool has_space = window_ && window_used_ < window_size;
    if (!has_space && !map_next_window()) {
      problem_ = "The recording '" + path_.string() + "' is incomplete: writing failed after " +
                 std::to_string(entries_) + " entries (" + std::strerror(errno) +
                 "). Free some space or choose another directory, and run again.";
      return;
    }
    const auto count = std::min(size, window_size - window_used_);
    std::memcpy(window_ + window_used_, bytes, count);
    window_used_ += count;
    bytes += count;
    size -= count;
  }
}

void RecordingWriter::add(const Entry& entry) {
  if (problem_) return;
  EntryHead head{static_cast<std::uint32_t>(codec::size(entry)), 0};
  buffer_.resize(sizeof head + head.length);
  codec::Filler out{buffer_.data() + sizeof head};
  codec::put(out, entry);
  head.checksum = checksum_of(std::string_view(buffer_).substr(sizeof head), entries_++);
  std::memcpy(buffer_.data(), &head, sizeof head);
  write(buffer_.data(), buffer_.size());
}

// ---- reading ------------------------------------------------------------------------------------

namespace {

bool are_zeros(std::string_view bytes) { return bytes.find_first_not_of('\0') == std::string_view::npos; }

/// Takes the bytes after the last good entry. A process that was killed leaves at most a part of one more entry there,
/// and then the zeros of the mapped part of the file.
bool is_end_of_killed_writer(std::string_view bytes) {
  if (bytes.empty()) return true;
  EntryHead head{};
  if (bytes.size() < sizeof head) return are_zeros(bytes);
  std::memcpy(&head, bytes.data(), sizeof head);
  const std::size_t size = sizeof head + head.length;
  return size <= bytes.size() && are_zeros(bytes.substr(size - 1)) && (size < bytes.size() || head.length == 0);
}

/// Decodes the entry at the beginning of `bytes`. Returns the entry and its size, or why there is none.
std::variant<std::pair<Entry, std::size_t>, std::string> decode_entry(std::string_view bytes, std::uint64_t number) {
  constexpr const char* no_last_entry = "it has no last entry, so the process was killed";
  EntryHead head{};
  if (bytes.empty()) return no_last_entry;
  if (bytes.size() < sizeof head) return "an entry is truncated";
  std::memcpy(&head, bytes.data(), sizeof head);
  if (head.length == 0) return are_zeros(bytes) ? no_last_entry : "an entry has the length 0";
  const auto payload = bytes.substr(sizeof head, head.length);
  if (head.length > most_bytes || payload.size() < head.length) return "an entry is truncated";
  if (checksum_of(payload, number) != head.checksum) return "the checksum of an entry is wrong";
  auto entry = codec::decode<Entry>(payload);
  if (!entry) return "an entry cannot be read";
  return std::pair(std::move(*entry), sizeof head + payload.size());
}

}  // namespace

Recording decode_recording(std::string_view bytes, const std::string& name) {
  Recording recording;
  const auto no_recording = [&](const std::string& reason) {
    recording.problem = "'" + name + "' is not a recording: " + reason;
    return recording;
  };
  std::uint32_t format = 0;
  std::size_t at = magic.size() + sizeof format;
  if (!bytes.starts_with(magic) || bytes.size() < at)
    return no_recording("it does not begin with \"" + std::string(magic) + "\" and a format number");
  std::memcpy(&format, bytes.data() + magic.size(), sizeof format);
  if (format < oldest_recording_format || format > recording_format) {
    const bool is_later = format > recording_format;
    recording.problem = "The recording '" + name + "' has format " + std::to_string(format) +
                        (is_later ? ", so a later release of Faultline wrote it" : ", which no release uses") +
                        ". This program reads formats " + std::to_string(oldest_recording_format) + " to " +
                        std::to_string(recording_format) + "." + (is_later ? " Use the later release." : "");
    return recording;
  }
  recording.format = format;

  bool is_finished = false;
  std::uint64_t hosted = 1, finished = 0;  // processes
  for (std::uint64_t number = 0; !is_finished; ++number) {
    auto decoded = decode_entry(bytes.substr(at), number);
    if (const auto* reason = std::get_if<std::string>(&decoded)) {
      recording.cut_short = "'" + name + "' ends at byte " + std::to_string(at) + ": " + *reason;
      recording.is_damaged = !is_end_of_killed_writer(bytes.substr(at));
      break;
    }
    auto& [entry, size] = std::get<0>(decoded);
    at += size;
    if (number == 0) {
      auto* head = std::get_if<RecordingHead>(&entry);
      if (!head) break;
      recording.head = std::move(*head);
      continue;
    }
    if (const auto* process = std::get_if<RecordingHead>(&entry); process && recording.head.ranks > 0)
      hosted = (std::uint64_t{process->ranks} + recording.head.ranks - 1 - recording.head.rank) / recording.head.ranks;
    is_finished = std::holds_alternative<Finished>(entry) && ++finished == hosted;
    recording.entries.push_back(std::move(entry));
  }
  if (is_finished && !are_zeros(bytes.substr(at))) {
    recording.cut_short = "'" + name + "' ends at byte " + std::to_string(at) + ": other bytes follow its last entry";
    recording.is_damaged = true;
  }
  if (recording.head.ranks == 0)
    return no_recording("its first entry does not name the run" +
                        (recording.is_damaged ? ", because " + *recording.cut_short : ""));
  return recording;
}

std::optional<std::vector<Recording>> split_by_process(std::vector<Recording> of_ranks, std::uint32_t processes) {
  const auto ranks = static_cast<std::uint32_t>(of_ranks.size());
  std::vector<Recording> all;
  for (std::uint32_t p = 0; p < processes; ++p) {
    const Recording& file = of_ranks[rank_of_process(ProcessId{p}, ranks)];
    Recording& own = all.emplace_back(Recording{file.head, {}, file.cut_short, {}, file.format, file.is_damaged});
    own.head.rank = p;
    own.head.ranks = processes;
  }
  for (std::uint32_t rank = 0; rank < ranks; ++rank) {
    std::uint32_t p = rank;
    for (Entry& entry : std::exchange(of_ranks[rank].entries, {})) {
      const auto* process = std::get_if<RecordingHead>(&entry);
      if (process) p = process->rank;
      if (p >= processes || rank_of_process(ProcessId{p}, ranks) != rank) return {};
      if (!process) all[p].entries.push_back(std::move(entry));
    }
  }
  return all;
}

std::optional<std::string> why_no_replay(const Recording& recording) {
  if (recording.format == recording_format) return {};
  return "the recordings have format " + std::to_string(recording.format) +
         ", and only the simulator of that format can repeat their random numbers and digests";
}

Recording read_recording(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  if (!in) {
    Recording none;
    none.problem = "Cannot read the recording '" + path.string() + "': " + std::strerror(errno);
    return none;
  }
  const std::string bytes{std::istreambuf_iterator<char>(in), {}};
  return decode_recording(bytes, path.string());
}

}  // namespace faultline
