// basics.hpp: the few words that all parts of the simulated kernel share. docs/internals/architecture.md describes the
// parts.
#pragma once
#include <array>
#include <cerrno>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kernel/machine.hpp"

namespace faultline::kernel {

using namespace std::chrono_literals;

using Address = std::uint64_t;  ///< in the memory of a program
using Arguments = std::array<std::uint64_t, 6>;

/// Thrown to end a system call with this error number.
struct Errno {
  int number;
};

constexpr std::chrono::seconds first_boot{1'700'000'000};  ///< on the wall clock: 14 November 2023
constexpr int user_id = 1000;                              ///< the default of MachineSetup::uid and gid

template <class T> std::string_view bytes_of(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

inline std::string random_bytes(Draws& draws, std::size_t size) {
  std::string bytes;
  while (bytes.size() < size) bytes += bytes_of(draws.next());
  bytes.resize(size);
  return bytes;
}

inline void keep_earliest(std::optional<Time>& earliest, std::optional<Time> other) {
  if (other && (!earliest || *other < *earliest)) earliest = other;
}

}  // namespace faultline::kernel
