// pieces.cpp: moves bytes between the supervisor and the buffers of a program.
#include <cstring>

#include "kernel/calls/call.hpp"

namespace faultline::kernel {
namespace {

constexpr std::size_t most_bytes_of_a_call = 0x7ffff000;  // Linux cuts longer reads and writes

}  // namespace

Pieces pieces_at(const Call& call, Address list, std::size_t count) {
  if (count > IOV_MAX) throw Errno{EINVAL};
  if (count == 0) return {};
  Pieces pieces(count);
  const std::string bytes = call.tracee.read(list, count * sizeof(Piece));
  std::memcpy(pieces.data(), bytes.data(), bytes.size());
  std::size_t left = most_bytes_of_a_call;
  for (Piece& piece : pieces) {
    if (piece.size > SSIZE_MAX) throw Errno{EINVAL};
    piece.size = std::min(piece.size, left);
    left -= piece.size;
  }
  return pieces;
}

std::size_t size_of(const Pieces& pieces) {
  std::size_t size = 0;
  for (const Piece& piece : pieces) size += std::min(piece.size, most_bytes_of_a_call - size);
  return size;
}

std::string gather(const Call& call, const Pieces& pieces, std::size_t skipped, std::size_t most) {
  std::string bytes;
  most = std::min(most, most_bytes_of_a_call);
  for (const Piece& piece : pieces) {
    const std::size_t start = std::min(skipped, piece.size), size = std::min(piece.size - start, most - bytes.size());
    skipped -= start;
    if (size == 0) continue;
    if (bytes.empty()) bytes = call.tracee.read(piece.address + start, size);
    else bytes += call.tracee.read(piece.address + start, size);
  }
  call.kernel.add_to_digest(bytes);
  return bytes;
}

void scatter(const Call& call, const Pieces& pieces, std::string_view bytes, std::size_t skipped) {
  for (const Piece& piece : pieces) {
    const std::size_t start = std::min(skipped, piece.size), size = std::min(piece.size - start, bytes.size());
    skipped -= start;
    if (size > 0) call.tracee.write(piece.address + start, bytes.substr(0, size));
    bytes.remove_prefix(size);
  }
}

}  // namespace faultline::kernel
