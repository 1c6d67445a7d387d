// wasi.hpp: the operating system that a WebAssembly program sees. All of it is simulated.
//
// A program reaches everything outside its memory by system calls of WASI ("wasi_snapshot_preview1"): the clock, random
// numbers, its standard input and output, and waiting. So a run of a program is a function of what these calls return.
// This file knows no engine: program.hpp connects it with one.
#pragma once
#include <cstdint>
#include <cstring>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/random.hpp"
#include "sim/core/types.hpp"

namespace faultline::nodes {

/// The memory of a program. A program may name any address, so each access is checked.
class Memory {
 public:
  struct BadAddress {};
  Memory(std::uint8_t* data, std::size_t size) : bytes_(data, size) {}
  /// Throws BadAddress if the program does not have that memory.
  std::span<std::uint8_t> at(std::uint64_t address, std::uint64_t size) const {
    if (address > bytes_.size() || size > bytes_.size() - address) throw BadAddress();
    return bytes_.subspan(address, size);
  }
  template <class T> T get(std::uint64_t address) const {
    T value;
    std::memcpy(&value, at(address, sizeof value).data(), sizeof value);
    return value;
  }
  template <class T> void put(std::uint64_t address, T value) const {
    std::memcpy(at(address, sizeof value).data(), &value, sizeof value);
  }

 private:
  std::span<std::uint8_t> bytes_;
};

/// The operating system of one program.
struct System {
  Time now{};    ///< the monotonic clock. Each look at a clock takes 50 ns, so that a loop that waits for a time ends
  Draws random;  ///< all random numbers that the program gets
  std::vector<std::string> arguments{};  ///< of its main function
  std::string input{};                   ///< the standard input that the program has not read yet; it never ends
  std::string output{}, log{};           ///< what the program has written to its standard output and standard error
  bool is_waiting = false;               ///< the program waits for input, or until `wakes`
  std::optional<Time> wakes{};
  bool has_poller = false;  ///< a read of the empty standard input returns an error
  std::optional<std::uint32_t> exit_code{};
  std::string problem{};  ///< why the program must end, such as too much output; empty: it need not
  Duration wall_ahead{};  ///< the wall clock shows `now` plus this, which may be negative
  Time waits_since{};     ///< in poll_oneoff; its relative timers count from here
  bool has_root = false;  ///< the program sees an empty root folder
  // A program that polls never says that it waits. So it must rest after many calls that have found nothing.
  std::uint32_t idle_calls = 0;  ///< since its last work or rest
  Duration rest{};               ///< the length of its last rest; 0: it does not poll
  Time rests_until{};

  static constexpr std::size_t most_output = std::size_t{64} << 20;  ///< between two waits
};

/// The result of a system call. All others are error numbers of WASI.
enum class Result : std::uint32_t {
  Done = 0,
  Again = 6,
  BadFile = 8,
  BadAddress = 21,
  BadArgument = 28,
  NoEntry = 44,
  NotSeekable = 70,
  MustWait = 0xffff'fffe,  ///< no result yet: the call must be made again when there is input, or at `wakes`
  MustEnd = 0xffff'ffff,   ///< the program ends: see `exit_code` and `problem`
};

struct SystemCall {
  std::string_view name;
  std::string_view parameters;  ///< "i" for each number of 32 bits, and "I" for each one of 64 bits
  Result (*run)(System&, const Memory&, const std::uint64_t* arguments);
  bool may_wait = false;
};
std::span<const SystemCall> system_calls();

}  // namespace faultline::nodes
