// Packs, unpacks and describes the data of a buffer.
#include <algorithm>
#include <cstring>

#include "machines/mpi/library/communicator.hpp"
#include "machines/mpi/library/datatype.hpp"
#include "machines/mpi/library/pickle_text.hpp"

namespace faultline::libmpi {
namespace {

constexpr std::size_t longest_description = 60;  // the label of an arrow

bool is_dense(const Datatype& type) { return type.blocks.size() == 1 && static_cast<Aint>(type.size) == type.extent(); }

/// Calls `visit` with each block of the buffer, until it returns false.
template <class Visit> void for_each_block(const Buffer& buffer, const Visit& visit) {
  if (buffer.size() == 0) return;
  const Datatype& type = *buffer.type;
  if (is_dense(type)) {
    visit({type.blocks[0].offset, buffer.size(), type.blocks[0].element});
    return;
  }
  for (std::size_t item = 0; item < buffer.count; ++item)
    for (const Datatype::Block& block : type.blocks)
      if (!visit({static_cast<Aint>(item) * type.extent() + block.offset, block.size, block.element})) return;
}

/// Empty unless the bytes are a string, after whose terminator anything may follow.
std::string as_quoted_string(std::string_view bytes) {
  bytes = bytes.substr(0, std::min(bytes.find('\0'), longest_description));
  if (!std::ranges::all_of(bytes, [](char c) { return (c >= ' ' && c <= '~') || c == '\n'; })) return {};
  std::string text = "\"";
  for (const char c : bytes) text += c == '\n' ? "\\n" : std::string(1, c);
  return text + '"';
}

std::string describe_block(const Element* element, std::string_view bytes) {
  constexpr std::size_t shortest_text = 4;  // fewer printable bytes are probably the beginning of a number
  std::string text = is_byte(element) ? pickle_text(bytes) : "";
  if (is_character(element) || (text.empty() && is_byte(element) && bytes.find('\0') >= shortest_text))
    text = as_quoted_string(bytes);
  if (!text.empty()) return text;
  for (; bytes.size() >= element->size && text.size() <= longest_description; bytes.remove_prefix(element->size))
    text +=
        (text.empty() ? "" : ", ") + element->text(bytes.data());  // NOLINT(bugprone-suspicious-stringview-data-usage)
  return text;
}

}  // namespace

Buffer::Buffer(const void* first, int items, Type handle)
    : address(static_cast<char*>(const_cast<void*>(first))),
      count(items),
      type(handle.get()) {
  if (items < 0) fail(ErrCount, "the count is " + std::to_string(items));
  require(type->is_committed, ErrType, "the datatype is not committed");
  require(size() == 0 || first || type->true_lower != 0, ErrBuffer, "the buffer is a null pointer");
  require(size() == 0 || !is_in_place(first), ErrArg, "this buffer cannot be MPI_IN_PLACE");
}

std::string Buffer::pack() const {
  std::string bytes;
  bytes.reserve(size());
  for_each_block(*this, [&](const Datatype::Block& block) {
    bytes.append(address + block.offset, block.size);
    return true;
  });
  return bytes;
}

void Buffer::unpack(std::string_view bytes) const {
  const std::size_t given = bytes.size();
  for_each_block(*this, [&](const Datatype::Block& block) {
    bytes.remove_prefix(bytes.copy(address + block.offset, block.size));
    return !bytes.empty();
  });
  if (given > size())
    fail(ErrTruncate, std::to_string(given) + " bytes arrived for a buffer of " + std::to_string(size()));
}

std::string Buffer::describe(std::string_view bytes) const {
  std::string text;
  for_each_block(*this, [&](const Datatype::Block& block) {
    text += (text.empty() ? "" : ", ") + describe_block(block.element, bytes.substr(0, block.size));
    bytes.remove_prefix(std::min(block.size, bytes.size()));
    return text.size() <= longest_description && !bytes.empty();
  });
  if (text.size() <= longest_description) return text;
  return text.substr(0, longest_description) + "... (" + std::to_string(size()) + " bytes)";
}

std::vector<Datatype::Block> Buffer::ranges() const {
  std::vector<Datatype::Block> all;
  for_each_block(*this, [&](const Datatype::Block& block) {
    all.push_back(block);
    return true;
  });
  return all;
}

/// The part of a packed buffer that `size` bytes at `position` take. It advances the position.
static char* advance_in_packed(const void* packed, int capacity, int* position, std::size_t size) {
  require(out(position) >= 0 && *position + static_cast<Aint>(size) <= capacity, ErrTruncate,
          "the packed buffer is too small");
  return static_cast<char*>(const_cast<void*>(packed)) + std::exchange(*position, *position + static_cast<int>(size));
}

extern "C" {

int MPI_Pack(const void* data, int count, Type type, void* packed, int capacity, int* position, Comm comm) {
  return call([&] {
    comm.get();
    const std::string bytes = Buffer(data, count, type).pack();
    bytes.copy(advance_in_packed(packed, capacity, position, bytes.size()), bytes.size());
  });
}
int MPI_Unpack(const void* packed, int capacity, int* position, void* data, int count, Type type, Comm comm) {
  return call([&] {
    comm.get();
    const Buffer buffer(data, count, type);
    buffer.unpack({advance_in_packed(packed, capacity, position, buffer.size()), buffer.size()});
  });
}
int MPI_Pack_size(int count, Type type, Comm comm, int* size) {
  return call([&] {
    comm.get();
    out(size) = count * static_cast<int>(type->size);
  });
}
}

}  // namespace faultline::libmpi
