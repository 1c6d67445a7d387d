#include "nodes/wasm/wasi.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

namespace faultline::nodes {
namespace {

using Arguments = const std::uint64_t*;

/// Programs see this time at the beginning of a run: 14 November 2023.
constexpr std::int64_t epoch = 1'700'000'000'000'000'000;
/// WASI has the wall clock, the monotonic clock, and two clocks for CPU time. The last two are the monotonic clock too.
constexpr std::uint32_t wall_clock = 0, clock_count = 4;
constexpr std::uint16_t flag_does_not_block = 4;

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

// ---- programs that poll -------------------------------------------------------------------------

constexpr Duration shortest_rest = std::chrono::microseconds(250), longest_rest = std::chrono::milliseconds(5);

/// Counts a call that has found nothing to do. Returns for how long the program must rest now, which is mostly 0. Rests
/// get longer while nothing happens, because each one is an event of the run.
Duration count_idle_call(System& s) {
  constexpr std::uint32_t before_first_rest = 100, between_rests = 4;
  if (++s.idle_calls < (s.rest == Duration{} ? before_first_rest : between_rests)) return {};
  s.idle_calls = 0;
  s.rest = std::clamp(2 * s.rest, shortest_rest, longest_rest);
  return s.rest;
}
void note_work(System& s) {
  s.idle_calls = 0;
  s.rest = std::min(s.rest, shortest_rest / 2);
}
void note_wait(System& s) {
  s.idle_calls = 0;
  s.rest = {};
}
/// Must this idle call wait? It does so at most once, until input comes or the rest is over.
bool must_rest(System& s) {
  s.wakes.reset();
  if (std::exchange(s.is_waiting, false)) return false;
  const Duration rest = count_idle_call(s);
  s.is_waiting = rest > Duration{};
  if (s.is_waiting) s.wakes = s.now + rest;
  return s.is_waiting;
}

// ---- time and chance ----------------------------------------------------------------------------

Result clock_time(System& s, const Memory& m, Arguments a) {
  if (a[0] >= clock_count) return Result::BadArgument;
  s.now += Duration(50);
  const Time shown = a[0] == wall_clock ? s.now + s.wall_ahead : s.now;
  m.put<std::int64_t>(a[2], epoch + shown.time_since_epoch().count());
  return Result::Done;
}
Result clock_resolution(System&, const Memory& m, Arguments a) {
  if (a[0] >= clock_count) return Result::BadArgument;
  m.put<std::uint64_t>(a[1], 1);
  return Result::Done;
}
Result random_bytes(System& s, const Memory& m, Arguments a) {
  for (std::uint8_t& byte : m.at(a[0], a[1])) byte = static_cast<std::uint8_t>(s.random.next() >> 56);
  return Result::Done;
}
Result yield(System& s, const Memory&, Arguments) {
  if (must_rest(s)) return Result::MustWait;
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
  if (s.input.empty() && s.has_poller) return must_rest(s) ? Result::MustWait : Result::Again;
  s.wakes.reset();
  s.is_waiting = s.input.empty();
  if (s.is_waiting) {
    note_wait(s);
    return Result::MustWait;
  }
  note_work(s);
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
  if (a[0] == standard_output) note_work(s);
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
  std::ranges::fill(m.at(a[1], 24), std::uint8_t{0});
  m.put(a[1], character_device);
  m.put<std::uint16_t>(a[1] + 2, a[0] == standard_input && s.has_poller ? flag_does_not_block : 0);
  m.put(a[1] + 8, ~std::uint64_t{0});  // it may do everything
  return Result::Done;
}
Result set_file_flags(System& s, const Memory&, Arguments a) {
  if (a[0] > standard_error) return Result::BadFile;
  if (a[0] == standard_input) s.has_poller = a[1] & flag_does_not_block;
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
  std::uint32_t source;  ///< the number of the file or of the clock
  std::int64_t time;
  bool is_absolute;

  Subscription(const Memory& m, std::uint64_t at)
      : user_data(m.get<std::uint64_t>(at)),
        kind(m.get<std::uint8_t>(at + 8)),
        source(m.get<std::uint32_t>(at + 16)),
        time(m.get<std::int64_t>(at + 24)),
        is_absolute(m.get<std::uint16_t>(at + 40) & 1) {}

  Result error() const {
    if (kind > Output || (kind == Clock && source >= clock_count)) return Result::BadArgument;
    return kind != Clock && source > standard_error ? Result::BadFile : Result::Done;
  }
  bool is_timer() const { return kind == Clock && error() == Result::Done; }
  bool is_input() const { return kind == Input && source == standard_input; }
  /// Of a timer, on the monotonic clock.
  Time due(const System& s) const {
    if (time < 0) return Time::max();  // it is above 2^63
    if (is_absolute) return Time(Duration(time - epoch)) - (source == wall_clock ? s.wall_ahead : Duration{});
    return s.waits_since + std::min(Duration(time), Time::max() - std::max(s.waits_since, Time{}));
  }
  /// When its event comes if no more input arrives. Output is always possible, and an error comes at once.
  std::optional<Time> comes(const System& s) const {
    if (is_timer()) return due(s);
    return is_input() && s.input.empty() ? std::nullopt : std::optional(s.now);
  }
};

/// The program says here until when it has nothing to do.
Result poll(System& s, const Memory& m, Arguments a) {
  constexpr Duration shortest_wait = std::chrono::microseconds(50);  // a program that waits less only polls
  std::vector<Subscription> all;
  if (a[2] == 0 || a[2] > 10'000) return Result::BadArgument;
  for (std::uint64_t i = 0; i < a[2]; ++i) all.emplace_back(m, a[0] + Subscription::size * i);
  const bool is_new = !std::exchange(s.is_waiting, false);
  if (is_new) s.waits_since = s.rests_until = s.now;
  std::optional<Time> first;
  for (const Subscription& one : all)
    if (const auto at = one.comes(s)) first = std::min(first.value_or(*at), *at);
  if (s.input.empty() || std::ranges::none_of(all, &Subscription::is_input)) {
    if (is_new && first && *first < s.now + shortest_wait) s.rests_until += count_idle_call(s);
    else if (is_new) note_wait(s);
    s.wakes = first ? std::optional(std::max(*first, s.rests_until)) : std::nullopt;
    s.is_waiting = !s.wakes || *s.wakes > s.now;
    if (s.is_waiting) return Result::MustWait;
  }
  s.wakes.reset();
  std::uint32_t events = 0;
  for (const Subscription& one : all) {
    if (one.comes(s).value_or(Time::max()) > s.now) continue;
    const std::uint64_t to = a[1] + Subscription::event_size * events++;
    std::ranges::fill(m.at(to, Subscription::event_size), std::uint8_t{0});
    m.put(to, one.user_data);
    m.put(to + 8, static_cast<std::uint16_t>(one.error()));
    m.put(to + 10, one.kind);
    if (one.kind != Subscription::Clock) m.put<std::uint64_t>(to + 16, one.is_input() ? s.input.size() : 1);
  }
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
  if (a[0] != root || !s.has_root) return Result::BadFile;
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
    {"fd_fdstat_set_flags", "ii", set_file_flags},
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
    {"sched_yield", "", yield, true},
    {"sock_accept", "iii", no_file},
    {"sock_recv", "iiiiii", no_file},
    {"sock_send", "iiiii", no_file},
    {"sock_shutdown", "ii", no_file},
};

}  // namespace

std::span<const SystemCall> system_calls() { return calls; }

}  // namespace faultline::nodes
