#include <array>
#include <cerrno>
#include <cstring>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "sim/trace/digest.hpp"
#include "sim/trace/trace_file.hpp"
#include "sim/trace/trace_format.hpp"

namespace faultline {
using namespace trace_file;

namespace {

/// Bytes to which a writer appends. Call reserve() before byte(), varint(), raw() and fixed(), because these do not
/// check whether there is room.
class Buffer {
 public:
  void reserve(std::size_t bytes) {
    if (bytes_.size() - used_ < bytes) bytes_.resize(2 * bytes_.size() + bytes);
  }
  void byte(std::uint8_t value) { bytes_[used_++] = static_cast<char>(value); }
  void varint(std::uint64_t value) {
    for (; value >= 0x80; value >>= 7) byte(static_cast<std::uint8_t>(value | 0x80));
    byte(static_cast<std::uint8_t>(value));
  }
  void raw(std::string_view text) {
    if (!text.empty()) std::memcpy(bytes_.data() + used_, text.data(), text.size());
    used_ += text.size();
  }
  void fixed(std::uint64_t value) { raw({reinterpret_cast<const char*>(&value), sizeof value}); }
  /// Needs no reserve() before.
  void text(std::string_view text) {
    reserve(longest_varint + text.size());
    varint(text.size());
    raw(text);
  }

  std::string_view view() const { return {bytes_.data(), used_}; }
  std::size_t size() const { return used_; }
  void clear() { used_ = 0; }

 private:
  std::vector<char> bytes_;
  std::size_t used_ = 0;
};

/// The longest record without its texts has two bytes and nine varints, and some of these are always short.
constexpr std::size_t longest_record_head = 96;
constexpr std::size_t longest_record = std::size_t{1} << 30;

}  // namespace

struct TraceWriter::State {
  State(const std::filesystem::path& path, const Names& names, std::size_t chunk_bytes)
      : path(path),
        names(&names),
        chunk_bytes(chunk_bytes) {}
  State(const State&) = delete;
  ~State() {
    if (!file) return;
    close_chunk();
    std::fclose(file);
  }

  void fail(const std::string& why) {
    if (!problem) problem = "The trace in '" + path.string() + "' is incomplete: " + why;
  }
  void fail_system(const char* what) {
    fail(std::string(what) + " failed after " + std::to_string(records) + " records (" + std::strerror(errno) +
         "). Free some space or choose another path, and run again.");
  }

  void write(std::string_view bytes) {
    if (!problem && std::fwrite(bytes.data(), 1, bytes.size(), file) != bytes.size()) fail_system("writing");
  }

  void write_chunk(std::string_view kind, std::uint32_t count, std::string_view payload) {
    ChunkHead head{};
    std::memcpy(head.kind, kind.data(), sizeof head.kind);
    head.length = static_cast<std::uint32_t>(payload.size());
    head.records = count;
    head.hash = XXH3_64bits_withSeed(payload.data(), payload.size(), chunk_seed(head));
    write({reinterpret_cast<const char*>(&head), sizeof head});
    write(payload);
  }

  void close_chunk() {
    if (in_chunk == 0) return;
    write_chunk(records_chunk, in_chunk, chunk.view());
    chunk.clear();
    in_chunk = 0;
  }

  /// Writes the number of the path in this file. If the path is new, also writes the path and the name of its module.
  void put_path(std::string_view path) {
    Recent& recent = recents[XXH3_64bits(path.data(), path.size()) % recents.size()];
    if (recent.path == path) return chunk.varint(recent.number);
    auto found = paths.find(path);
    const bool is_new = found == paths.end();
    if (is_new) found = paths.emplace(path, static_cast<std::uint32_t>(paths.size())).first;
    recent = {found->first, found->second};
    chunk.varint(recent.number);
    if (!is_new) return;
    chunk.text(path);
    chunk.text(names->module_name(path));
    chunk.reserve(longest_record_head);
  }

  void put_type(std::uint32_t type) {
    const auto [found, is_new] = types.try_emplace(type, static_cast<std::uint32_t>(types.size()));
    chunk.varint(found->second);
    if (!is_new) return;
    chunk.varint(type);
    chunk.text(names->type_name(type));
    chunk.reserve(longest_record_head);
  }

  void encode(const Record& r) {
    chunk.reserve(longest_record_head);
    std::uint8_t parts = 0;
    if (r.cause) parts |= Cause;
    if (r.peer != nobody) parts |= Peer;
    if (r.number != 0) parts |= Number;
    if (!r.path.empty()) parts |= Path;
    if (r.type != 0) parts |= Type;
    if (!r.body.empty()) parts |= Body;
    const auto at = static_cast<std::uint64_t>(r.at.time_since_epoch().count());
    chunk.byte(static_cast<std::uint8_t>(r.kind));
    chunk.byte(parts);
    chunk.varint(zigzag(at - last_at));
    last_at = at;
    chunk.varint(index(r.process));
    if (parts & Cause) {
      const bool is_plan = r.cause.process == nobody;
      chunk.varint(is_plan ? 0 : 1 + std::uint64_t{index(r.cause.process)});
      chunk.varint(is_plan ? r.cause.number : chains.count(r.cause.process) - r.cause.number);
    }
    if (parts & Peer) chunk.varint(index(r.peer));
    if (parts & Number) chunk.varint(r.number);
    if (parts & Path) put_path(r.path);
    if (parts & Type) put_type(r.type);
    if (parts & Body) chunk.text(r.body);
  }

  std::filesystem::path path;
  const Names* names;
  std::size_t chunk_bytes;
  std::FILE* file = nullptr;
  std::optional<std::string> problem;
  Buffer chunk;
  std::uint32_t in_chunk = 0;
  std::uint64_t records = 0;
  RecordChains chains;  // counts the records of each process
  std::uint64_t last_at = 0;
  /// An entry of a cache for `paths`. A run may have thousands of paths, but only few of them are in use at a time.
  struct Recent {
    std::string_view path;
    std::uint32_t number = 0;
  };
  std::array<Recent, 1024> recents{};
  std::map<std::string, std::uint32_t, std::less<>> paths;
  std::map<std::uint32_t, std::uint32_t> types;
};

TraceWriter::TraceWriter(const std::filesystem::path& path, const TraceHeader& header, const Names& names,
                         std::size_t chunk_bytes)
    : state_(std::make_unique<State>(path, names, chunk_bytes)) {
  State& s = *state_;
  s.file = std::fopen(path.c_str(), "wb");
  if (!s.file) {
    s.problem = "Cannot write the trace to '" + path.string() + "': " + std::strerror(errno) +
                ". Choose a directory that exists and is writable.";
    return;
  }
  std::setvbuf(s.file, nullptr, _IONBF, 0);  // needs no buffer, because it writes whole chunks
  Buffer start;
  start.reserve(header.scenario.size() + header.tool.size() + 4 * longest_varint);
  start.text(header.tool);
  start.fixed(header.seed);
  start.text(header.scenario);
  s.write(magic);
  s.write({reinterpret_cast<const char*>(&trace_format), sizeof trace_format});
  s.write_chunk(head_chunk, 0, start.view());
}

TraceWriter::~TraceWriter() = default;
TraceWriter::TraceWriter(TraceWriter&&) noexcept = default;
TraceWriter& TraceWriter::operator=(TraceWriter&&) noexcept = default;

void TraceWriter::add(const Record& record) {
  State& s = *state_;
  if (s.problem) return;
  if (!s.file) return s.fail("a record was added after its end. This is a bug in the simulator; please report it.");
  if (record.cause && record.cause.process != nobody && record.cause.number >= s.chains.count(record.cause.process)) {
    return s.fail("record " + std::to_string(s.records) + " names record " + std::to_string(record.cause.number) +
                  " of process " + std::to_string(index(record.cause.process)) +
                  " as its cause, which is not before it. This is a bug in the simulator; please report it.");
  }
  if (record.body.size() > longest_record || record.path.size() > longest_record) {
    return s.fail("record " + std::to_string(s.records) + " has a body of " + std::to_string(record.body.size()) +
                  " bytes, and the format allows 1 GiB. Use smaller messages, or run without a trace.");
  }
  s.encode(record);
  Record counted = record;
  s.chains.add(counted, false);
  ++s.records;
  ++s.in_chunk;
  if (s.chunk.size() >= s.chunk_bytes) s.close_chunk();
}

void TraceWriter::flush() {
  if (state_->file) state_->close_chunk();
}

std::optional<std::string> TraceWriter::finish(std::uint64_t digest, const std::string& plan) {
  State& s = *state_;
  if (!s.file) return s.problem;
  s.close_chunk();
  Buffer end;
  end.reserve(2 * sizeof(std::uint64_t));
  end.fixed(s.records);
  end.fixed(digest);
  end.text(plan);
  s.write_chunk(tail_chunk, 0, end.view());
  if (std::fclose(s.file) != 0) s.fail_system("closing");
  s.file = nullptr;
  return s.problem;
}

const std::optional<std::string>& TraceWriter::problem() const { return state_->problem; }

}  // namespace faultline
