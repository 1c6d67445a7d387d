#include "nodes/wasm/wasi.hpp"

#include <algorithm>
#include <cstring>

namespace faultline::nodes {
namespace {

using Arguments = const std::uint64_t*;

/// Programs see this time at the beginning of a run: 14 November 2023. Both clocks of WASI show it.
constexpr std::int64_t epoch = 1'700'000'000'000'000'000;

constexpr std::uint32_t standard_input = 0, standard_output = 1, standard_error = 2;

Result arguments_sizes(System& s, const Memory& m, Arguments a) {
  std::size_t size = 0;
  for (const std::string& argument : s.arguments) size += argument.size() + 1;
  m.put(a[0], static_cast<std::uint32_t>(s.arguments.size()));
  m.put(a[1], static_cast<std::uint32_t>(size));
  return Result::Done;
}
Result arguments(System& s, const Memory& m, Arguments a) {
  for (std::uint64_t pointer = a[0], text = a[1]; const std::string& argument : s.arguments) {
    m.put(pointer, static_cast<std::uint32_t>(text));
    std::memcpy(m.at(text, argument.size() + 1).data(), argument.c_str(), argument.size() + 1);
    pointer += sizeof(std::uint32_t);
    text += argument.size() + 1;
  }
  return Result::Done;
}
Result environment_sizes(System&, const Memory& m, Arguments a) {
  m.put<std::uint32_t>(a[0], 0);
  m.put<std::uint32_t>(a[1], 0);
  return Result::Done;
}

// ---- time and chance ----------------------------------------------------------------------------

Result clock_time(System& s, const Memory& m, Arguments a) {
  s.now += Duration(50);
  m.put<std::int64_t>(a[2], epoch + s.now.time_since_epoch().count());
  return Result::Done;
}
Result clock_resolution(System&, const Memory& m, Arguments a) {
  m.put<std::uint64_t>(a[1], 1);
  return Result::Done;
}
Result random_bytes(System& s, const Memory& m, Arguments a) {
  for (std::uint8_t& byte : m.at(a[0], a[1])) byte = static_cast<std::uint8_t>(s.random.next() >> 56);
  return Result::Done;
}
Result yield(System& s, const Memory&, Arguments) {
  s.now += Duration(1000);
  return Result::Done;
}

// ---- standard input and output ------------------------------------------------------------------

/// Calls `visit` with each piece of memory that a list of WASI names.
template <class Visit> void each_piece(const Memory& m, std::uint64_t list, std::uint64_t count, const Visit& visit) {
  for (std::uint64_t i = 0; i < count; ++i)
    visit(m.at(m.get<std::uint32_t>(list + 8 * i), m.get<std::uint32_t>(list + 8 * i + 4)));
}

Result read(System& s, const Memory& m, Arguments a) {
  if (a[0] != standard_input) return Result::BadFile;
  if (s.input.empty() && s.has_poller) return Result::Again;
  s.is_waiting = s.input.empty();
  if (s.is_waiting) return Result::MustWait;
  std::uint32_t total = 0;
  each_piece(m, a[1], a[2], [&](std::span<std::uint8_t> to) {
    const std::size_t size = std::min(to.size(), s.input.size() - total);
    std::memcpy(to.data(), s.input.data() + total, size);
    total += static_cast<std::uint32_t>(size);
  });
  s.input.erase(0, total);
  m.put(a[3], total);
  return Result::Done;
}

Result write(System& s, const Memory& m, Arguments a) {
  if (a[0] != standard_output && a[0] != standard_error) return Result::BadFile;
  std::string& to = a[0] == standard_output ? s.output : s.log;
  std::uint32_t total = 0;
  bool fits = true;
  each_piece(m, a[1], a[2], [&](std::span<const std::uint8_t> from) {
    fits = fits && to.size() + from.size() <= System::most_output;
    if (!fits) return;
    to.append(reinterpret_cast<const char*>(from.data()), from.size());
    total += static_cast<std::uint32_t>(from.size());
  });
  if (!fits) {
    s.problem = "it wrote over 64 MiB without waiting for anything";
    return Result::MustEnd;
  }
  m.put(a[3], total);
  return Result::Done;
}

Result file_status(System& s, const Memory& m, Arguments a) {
  if (a[0] > standard_error) return Result::BadFile;
  constexpr std::uint8_t character_device = 2;
  constexpr std::uint16_t does_not_block = 4;
  std::ranges::fill(m.at(a[1], 24), std::uint8_t{0});
  m.put(a[1], character_device);
  m.put<std::uint16_t>(a[1] + 2, a[0] == standard_input && s.has_poller ? does_not_block : 0);
  m.put(a[1] + 8, ~std::uint64_t{0});  // it may do everything
  return Result::Done;
}
Result file_attributes(System&, const Memory& m, Arguments a) {
  if (a[0] > standard_error) return Result::BadFile;
  std::ranges::fill(m.at(a[1], 64), std::uint8_t{0});
  return Result::Done;
}

// ---- waiting ------------------------------------------------------------------------------------

/// One thing that a program waits for.
struct Subscription {
  enum Kind : std::uint8_t { Clock, Input, Output };
  static constexpr std::uint64_t size = 48, event_size = 32;
  std::uint64_t user_data;
  std::uint8_t kind;
  std::uint32_t file;
  std::int64_t time;
  bool is_absolute;

  Subscription(const Memory& m, std::uint64_t at)
      : user_data(m.get<std::uint64_t>(at)),
        kind(m.get<std::uint8_t>(at + 8)),
        file(m.get<std::uint32_t>(at + 16)),
        time(m.get<std::int64_t>(at + 24)),
        is_absolute(m.get<std::uint16_t>(at + 40) & 1) {}

  Time due(Time now) const {
    if (is_absolute) return Time(Duration(time - epoch));
    const Duration longest = Time::max() - std::max(now, Time{});
    return now + (time < 0 ? longest : std::min(Duration(time), longest));  // a negative time is one above 2^63
  }
};

/// The program says here until when it has nothing to do.
Result poll(System& s, const Memory& m, Arguments a) {
  std::vector<Subscription> all;
  if (a[2] == 0 || a[2] > 10'000) return Result::BadArgument;
  for (std::uint64_t i = 0; i < a[2]; ++i) all.emplace_back(m, a[0] + Subscription::size * i);
  if (!s.is_waiting) {
    s.wakes.reset();
    for (const Subscription& one : all)
      if (one.kind == Subscription::Clock) s.wakes = std::min(s.wakes.value_or(Time::max()), one.due(s.now));
  }
  std::uint32_t events = 0;
  const auto tell = [&](const Subscription& one, std::uint64_t bytes) {
    const std::uint64_t to = a[1] + Subscription::event_size * events++;
    std::ranges::fill(m.at(to, Subscription::event_size), std::uint8_t{0});
    m.put(to, one.user_data);
    m.put(to + 10, one.kind);
    m.put(to + 16, bytes);
  };
  for (const Subscription& one : all) {
    const bool is_input = one.kind == Subscription::Input && one.file == standard_input;
    if (is_input && !s.input.empty()) tell(one, s.input.size());
    else if (!is_input && one.kind != Subscription::Clock) tell(one, 1);  // output is always possible
  }
  if (events == 0 && s.wakes && *s.wakes <= s.now) {
    const auto clock = std::ranges::find(all, std::uint8_t{Subscription::Clock}, &Subscription::kind);
    for (const Subscription& one : all)
      if (one.kind == Subscription::Clock && one.due(s.now) <= std::max(s.now, *s.wakes)) tell(one, 0);
    if (events == 0) tell(*clock, 0);
  }
  s.is_waiting = events == 0;
  if (s.is_waiting) return Result::MustWait;
  s.wakes.reset();
  m.put(a[3], events);
  return Result::Done;
}

// ---- the rest -----------------------------------------------------------------------------------

Result exit(System& s, const Memory&, Arguments a) {
  s.exit_code = static_cast<std::uint32_t>(a[0]);
  return Result::MustEnd;
}
Result nothing(System&, const Memory&, Arguments) { return Result::Done; }
Result no_seek(System&, const Memory&, Arguments) { return Result::NotSeekable; }
/// There are no files and no sockets.
Result no_file(System&, const Memory&, Arguments) { return Result::BadFile; }

// Many nodes in Go write their log to a file. They get an empty root folder, and a file that they create there is their
// standard error.
Result root_status(System& s, const Memory& m, Arguments a) {
  constexpr std::uint32_t root = 3;
  if (a[0] != root || !s.has_poller) return Result::BadFile;
  m.put<std::uint32_t>(a[1], 0);      // a folder
  m.put<std::uint32_t>(a[1] + 4, 1);  // the length of its name
  return Result::Done;
}
Result root_name(System&, const Memory& m, Arguments a) {
  m.put(a[1], '/');
  return Result::Done;
}
Result no_entry(System&, const Memory&, Arguments) { return Result::NoEntry; }
Result open_file(System&, const Memory& m, Arguments a) {
  constexpr std::uint64_t create = 1;
  if ((a[4] & create) == 0) return Result::NoEntry;
  m.put(a[8], standard_error);
  return Result::Done;
}

constexpr SystemCall calls[] = {
    {"args_get", "ii", arguments},
    {"args_sizes_get", "ii", arguments_sizes},
    {"clock_res_get", "ii", clock_resolution},
    {"clock_time_get", "iIi", clock_time},
    {"environ_get", "ii", nothing},
    {"environ_sizes_get", "ii", environment_sizes},
    {"fd_advise", "iIIi", no_file},
    {"fd_allocate", "iII", no_file},
    {"fd_close", "i", nothing},
    {"fd_datasync", "i", no_file},
    {"fd_fdstat_get", "ii", file_status},
    {"fd_fdstat_set_flags", "ii", nothing},
    {"fd_fdstat_set_rights", "iII", no_file},
    {"fd_filestat_get", "ii", file_attributes},
    {"fd_filestat_set_size", "iI", no_file},
    {"fd_filestat_set_times", "iIIi", no_file},
    {"fd_pread", "iiiIi", no_file},
    {"fd_prestat_dir_name", "iii", root_name},
    {"fd_prestat_get", "ii", root_status},
    {"fd_pwrite", "iiiIi", no_file},
    {"fd_read", "iiii", read, true},
    {"fd_readdir", "iiiIi", no_file},
    {"fd_renumber", "ii", no_file},
    {"fd_seek", "iIii", no_seek},
    {"fd_sync", "i", no_file},
    {"fd_tell", "ii", no_seek},
    {"fd_write", "iiii", write},
    {"path_create_directory", "iii", no_file},
    {"path_filestat_get", "iiiii", no_entry},
    {"path_filestat_set_times", "iiiiIIi", no_file},
    {"path_link", "iiiiiii", no_file},
    {"path_open", "iiiiiIIii", open_file},
    {"path_readlink", "iiiiii", no_file},
    {"path_remove_directory", "iii", no_file},
    {"path_rename", "iiiiii", no_file},
    {"path_symlink", "iiiii", no_file},
    {"path_unlink_file", "iii", no_file},
    {"poll_oneoff", "iiii", poll, true},
    {"proc_exit", "i", exit},
    {"proc_raise", "i", nothing},
    {"random_get", "ii", random_bytes},
    {"sched_yield", "", yield},
    {"sock_accept", "iii", no_file},
    {"sock_recv", "iiiiii", no_file},
    {"sock_send", "iiiii", no_file},
    {"sock_shutdown", "ii", no_file},
};

}  // namespace

std::span<const SystemCall> system_calls() { return calls; }

}  // namespace faultline::nodes
