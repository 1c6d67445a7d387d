#include "sim/core/build_id.hpp"

#include <xxhash.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <memory>
#include <new>
#include <stdexcept>

namespace faultline {

std::uint64_t hash_of_file(const std::string& file, std::uint64_t most_bytes) {
  const auto release = [](XXH3_state_t* state) { XXH3_freeState(state); };
  const std::unique_ptr<XXH3_state_t, decltype(release)> state(XXH3_createState(), release);
  if (!state) throw std::bad_alloc();
  XXH3_64bits_reset(state.get());
  std::string piece(1 << 16, '\0');
  std::ifstream in(file, std::ios::binary);
  while (in && most_bytes > 0) {
    in.read(piece.data(), static_cast<std::streamsize>(std::min<std::uint64_t>(piece.size(), most_bytes)));
    const auto count = static_cast<std::size_t>(in.gcount());
    XXH3_64bits_update(state.get(), piece.data(), count);
    most_bytes -= count;
  }
  if (!in.is_open() || in.bad()) throw std::runtime_error("cannot read the file " + file + ": " + std::strerror(errno));
  return XXH3_64bits_digest(state.get());
}

std::uint64_t build_id() {
  static const std::uint64_t hash = hash_of_file("/proc/self/exe");
  return hash;
}

}  // namespace faultline
