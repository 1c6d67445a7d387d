// trace_format.hpp: the format of trace files. Only the writer and the reader include this.
//
// A chunk is a ChunkHead and a payload. Numbers of fixed size are little-endian. A varint has 7 bits in each byte, the
// low ones first, and the top bit is set in all bytes but the last. A text is its length (varint) and its bytes. The
// payloads:
//   HEAD  tool (text), seed (u64), scenario (text)
//   RECS  records, one after the other: kind (byte), parts (byte), zigzag of the time since the record
//         before it, in nanoseconds (varint), process (varint), then those of these fields that are set in `parts`:
//           cause   the process of the cause (varint): 0 if it is `nobody`, else 1 + its id. Then a varint: how many
//                   records of that process there are from the cause on; if it is `nobody`, the number of the cause
//           peer    (varint)
//           number  (varint)
//           path    the number of the path in this file, counted from 0 (varint). The first time, the path (text) and
//                   the name of the algorithm there (text) follow
//           type    the number of the type in this file, likewise. The first time, the id (varint) and the name (text)
//                   of the type follow
//           body    (text)
//   TAIL  count of records (u64), digest (u64), resolved plan of faults (text)
#pragma once
#include <bit>
#include <cstring>
#include <string_view>

#include "sim/trace/record.hpp"

namespace faultline::trace_file {

static_assert(std::endian::native == std::endian::little, "numbers of fixed size are written as they are in memory");

inline constexpr std::string_view magic = "FAULTLIN";

/// The beginning of each chunk. `kind` has letters that one can read in a hex dump.
struct ChunkHead {
  char kind[4];
  std::uint32_t length;  ///< of the payload, in bytes
  std::uint32_t records;
  std::uint32_t reserved;  ///< 0
  std::uint64_t hash;      ///< XXH3 of the payload, with chunk_seed() as seed
};
static_assert(sizeof(ChunkHead) == 24, "it has no padding, because it is written as it is in memory");

inline constexpr std::string_view head_chunk = "HEAD", records_chunk = "RECS", tail_chunk = "TAIL";

/// The seed for the hash of a chunk. It contains the head, so that the hash also finds damage there.
inline std::uint64_t chunk_seed(const ChunkHead& head) {
  std::uint32_t kind;
  std::memcpy(&kind, head.kind, sizeof kind);
  return std::uint64_t{kind} << 32 | head.records;
}

/// The fields of a record that are in the file. All others have the values of a new Record.
enum Part : std::uint8_t { Cause = 1, Peer = 2, Number = 4, Path = 8, Type = 16, Body = 32 };
inline constexpr std::uint8_t all_parts = 63;

/// The smallest record has one byte each for kind, parts, time and process.
inline constexpr std::size_t smallest_record = 4;
inline constexpr std::size_t longest_varint = 10;

/// Makes a small number of a small difference, whether it is positive or negative.
constexpr std::uint64_t zigzag(std::uint64_t difference) {
  return (difference << 1) ^ (difference >> 63 ? ~std::uint64_t{0} : 0);
}
constexpr std::uint64_t unzigzag(std::uint64_t coded) { return (coded >> 1) ^ (coded & 1 ? ~std::uint64_t{0} : 0); }

}  // namespace faultline::trace_file
