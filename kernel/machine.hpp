// machine.hpp: one simulated computer that runs unmodified programs of Linux (docs/guide/machines.md).
//
// A machine knows nothing of other machines or of the engine. All that it does is a function of its setup, of the calls
// of its functions, and of the files and the processor of the host. This is the only header of kernel/ that other
// folders include. One thread must make all calls to a machine, and destroy it, because ptrace belongs to a thread.
#pragma once
#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

#include "kernel/net/open_port.hpp"
#include "sim/core/random.hpp"
#include "sim/core/types.hpp"
#include "sim/machines/fork_result.hpp"
#include "sim/machines/packet.hpp"
#include "sim/scenario/machine_options.hpp"

namespace faultline {
class CoverageMeter;
struct StackEvent;
struct SyscallEvent;
struct SyscallFault;
}  // namespace faultline

namespace faultline::kernel {

/// A file of each machine whose lines become MachineOutput::texts. Programs may truncate it, and that does nothing.
inline constexpr std::string_view path_of_sdk_output = "/dev/antithesis";
/// ANTITHESIS_OUTPUT_DIR: a writable directory in memory, whose sdk.jsonl is a link to path_of_sdk_output.
inline constexpr std::string_view sdk_output_directory = "/run/antithesis";

/// A value for PATH that searches MachineSetup::search_path without naming its directories, then the standard ones.
inline constexpr std::string_view default_search_path = "/.path/0:/usr/local/bin:/usr/bin:/bin";

struct MachineSetup {
  struct Host {
    std::string name;
    std::uint32_t address;
  };
  /// A file or a folder that is on the disk at the first start, and after the disk was wiped.
  struct File {
    std::string path;    ///< absolute; with a final slash, a directory that must exist
    std::string from{};  ///< an absolute path of the host, which is never changed; empty: the file has `text`
    std::string text{};
  };
  std::string name{};
  std::uint32_t address = 0;
  std::vector<Host> hosts{};  ///< all machines, this one too. A machine sends packets only to these
  std::uint64_t seed = 1;     ///< of the order of threads, of random numbers, and of what a disk loses
  std::uint32_t cpus = 2;     ///< that programs see
  std::vector<File> files{};
  /// Programs can read the files of the host, but for /tmp, /run and the like. They see these folders even there.
  std::vector<std::string> visible{};
  Duration sync = std::chrono::milliseconds(1);  ///< the time that fsync takes
  /// A thread that uses so much real CPU time without a call is ended, and that is a gap.
  Duration longest_computation = std::chrono::seconds(5);
  /// Between these times, a thread stands still at about one in so many calls and looks at the clock. 0: never.
  std::uint32_t stalls_one_in = 0;
  Duration longest_stall{};
  Time stalls_from{}, stalls_to = Time::max();
  bool stops_at_events = false;                  ///< see MachineOutput::events
  std::vector<std::string> accepted_syscalls{};  ///< unsupported uses of these are not among Machine::gaps()
  /// By program name, up to four code addresses at which a thread yields, for busy loops that make no syscall.
  std::map<std::string, std::vector<std::uint64_t>> preemption_points{};
  std::string root = "/";  ///< the host directory that is the root file system
  std::string
      here{};  ///< a host directory that programs also see at a fixed path (sim/scenario/machines/project_paths.hpp)
  std::vector<std::string> search_path{};  ///< the machine's directories that `default_search_path` searches first
  std::string snapshot{};                  ///< if set, all host paths above are resolved inside this directory
  /// The budget of single steps and breakpoint hits for stalls between syscalls. 0: threads stall only at syscalls.
  std::uint32_t preemption_steps = 0;
  DiskModel disk_model = DiskModel::Journal;
  std::optional<std::uint64_t>
      directory_order{};  ///< the key of the hash that orders listings; without it, they are sorted
  int first_pid = 100;
  Duration clock_offset{};   ///< added to the wall clock
  bool has_channel = false;  ///< the device of kernel/channel.hpp
  /// The names that only DNS resolves, even if they are among `hosts`. The lookup of one without addresses fails.
  std::map<std::string, std::vector<std::uint32_t>> dns_names{};
  std::optional<std::uint32_t> uid{}, gid{};             ///< of all programs; nothing: those of an ordinary user
  std::vector<std::string> tmpfs{};                      ///< directories in memory, which hide what the root has there
  std::optional<Duration> boot_time{};                   ///< on the wall clock, since 1970; nothing: 14 November 2023
  bool preempts_processes = false;                       ///< see ThreadStalls::between_processes
  bool counts_for_coverage = false;                      ///< see Machine::measure_coverage()
  bool refuses_connections = false;                      ///< from other machines, whatever listens
  bool may_move = false;                                 ///< `address` may change, so /etc/hosts lacks its own name too
  std::map<std::uint32_t, std::uint32_t> moved_hosts{};  ///< the present address, by that in `hosts`
  struct Forward {
    std::uint32_t address;  ///< as in `hosts`
    std::uint16_t port;
  };
  std::map<std::uint16_t, Forward> forwards{};  ///< where TCP to a port of 127.0.0.1 leads, unless a program uses it
  /// Reading a file whose name matches the pattern, in any directory and even if it is missing, reads this path.
  std::map<std::string, std::string> substitutes{};

  std::uint32_t present_address(std::uint32_t of_host) const {
    return moved_hosts.contains(of_host) ? moved_hosts.at(of_host) : of_host;
  }
};

struct Command {
  /// The first one is the program: a path, or a name that PATH of `environment` finds. It may be a script with "#!".
  std::vector<std::string> arguments{};
  std::vector<std::string> environment{};  ///< "NAME=value"
  std::string folder = "/data";
  /// Its standard input is a pipe that give_input() fills, and its standard output is not cut into lines. Otherwise it
  /// reads from /dev/null.
  bool has_input = false;
  bool is_main = false;  ///< only these commands count for Machine::watch_syscalls() and measure_coverage()
  std::string input{};   ///< unless it is empty, the standard input is a pipe that begins with these bytes
};

/// The program of a command is missing on the machine, cannot be run, or the like. The text is a sentence for users.
struct CannotStart : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct DiskCondition {
  std::uint32_t slow = 1;    ///< times as long as usual
  bool is_full = false;      ///< whatever needs more space fails with ENOSPC
  std::uint64_t errors = 0;  ///< a write or a sync fails with EIO; a threshold for Draws::chance
  Duration forgets{};        ///< a sync returns so long before its data are safe
};

/// What a process got shortly before its end (kernel/core/stop_causes.hpp).
enum class StopCause : std::uint8_t {
  Own,
  InjectedError,  ///< an error or a kill of Machine::disturb_syscall()
  DiskError,      ///< an error of the DiskCondition
};

/// What a machine has done since the last call of go_on(). Commands have the numbers that start() returned.
struct MachineOutput {
  struct Text {
    int command;
    bool is_error;           ///< of the standard error
    std::string text;        ///< a line without its end; but see Command::has_input
    bool is_cut = false;     ///< kill_programs() or lose_power() came before the end of the line
    bool is_of_sdk = false;  ///< it was written to path_of_sdk_output
    bool goes_on = false;    ///< it is 64 KiB of a longer line, and the next text of its stream is the next part
  };
  /// The first process of a command has ended, and neither kill_programs() nor lose_power() did that.
  struct End {
    int command;
    int status;                  ///< as wait4 gives it
    bool leaves_others = false;  ///< other processes of the command still run
    StopCause cause = StopCause::Own;
  };
  /// Another process of a command was ended by a signal that means a bug, such as SIGSEGV or SIGABRT.
  struct Crash {
    int command;
    int status;
    std::string program;
    StopCause cause = StopCause::Own;
  };
  struct SanitizerReport {
    std::string program;
    std::string summary;  ///< such as "ThreadSanitizer: data race main.c:7 in add"
  };
  /// What has happened to a connection of Machine::connect(). After Refused or Closed, its number means nothing.
  struct Transfer {
    enum class Kind : std::uint8_t { Connected, Refused, Received, Closed };
    int connection;
    Kind kind;
    std::string bytes{};    ///< that were received
    bool is_reset = false;  ///< it was closed by an error, and not by a Fin of the peer
  };
  struct Event {
    enum class Kind : std::uint8_t {
      Syncs,
      Synced,
      Renames,
      Accepts,
      Stalls,
      Writes,
      Truncates,
      Creates,
      Unlinks,
      Calls,
      Returns,
      Syscall
    };
    Kind kind;
    std::string text;  ///< as in sim/fault/machine_event.hpp; for a stall, a sentence
  };
  std::vector<Packet> packets{};
  std::vector<Text> texts{};
  std::vector<End> ends{};
  std::vector<std::string> gaps{};  ///< the new ones among Machine::gaps()
  std::optional<Time> wakes{};      ///< call go_on() again at this time, which may be now; nothing: only after an input
  std::vector<Crash> crashes{};
  std::vector<int> emptied{};        ///< the commands whose last process has ended, after their first one
  std::set<int> emptied_by_error{};  ///< those of them that have stopped for StopCause::InjectedError
  /// Copies of the lines that have grown and still lack their end, each from the beginning of its last part. Such a
  /// line is also among later `texts`, when it ends or its stream is closed.
  std::vector<Text> unfinished{};
  std::vector<Transfer> transfers{};
  std::vector<Event> events{};  ///< only with MachineSetup::stops_at_events. No thread has run since the last one
  std::vector<SanitizerReport> sanitizer_reports{};
  /// The unsupported syscalls and the missing paths in /proc, /sys and /dev that programs asked for the first time.
  std::vector<std::string> missing_features{};
  struct ChannelData {
    std::string bytes;
    std::string caller;  ///< such as "race.c:11", if the program has passed its address
  };
  std::vector<ChannelData> channel{};
};

/// News of a TCP connection that this machine has opened to another machine.
struct StreamData {
  enum class Kind : std::uint8_t { Sent, Received, Closed };
  int connection;
  std::uint32_t peer;  ///< its address
  Kind kind;
  std::string_view bytes;  ///< the next ones of the stream, valid only during the call
};
using StreamWatch = std::function<std::vector<MachineOutput::Event>(const StreamData&)>;

/// One stop of a thread, for the search for a difference between two runs.
struct CallRecord {
  Time at{};
  int thread = 0;
  long number = 0;  ///< of the system call; negative for other stops
  long result = 0;
  std::uint64_t instruction = 0, stack = 0;
  std::uint64_t digest = 0;  ///< of the machine, after the call
  std::string text{};        ///< such as: etcd, thread 104: write(7, "abc", 3) = 3
};

class Machine {
 public:
  /// One sentence if this computer cannot run machines, such as because it forbids ptrace.
  static std::optional<std::string> why_impossible();
  /// Whether programs see a fixed CPU profile. If the host cannot trap cpuid, they see the host's CPU.
  static bool has_fixed_cpu();

  /// Throws std::runtime_error if machines are impossible, or if a file of the setup is missing.
  explicit Machine(MachineSetup);
  ~Machine();
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;

  /// Call this before each input. `monotonic` never goes back. The wall clock shows the boot time plus both arguments.
  void set_time(Time monotonic, Duration wall_ahead);
  /// Fast mode answers trivial syscalls without a stop, and lengthens repeated short sleeps. It changes the digest.
  void set_fast_mode(bool);
  /// Lets the threads run until all wait, until there is output, or until the machine is 200 us ahead of set_time().
  MachineOutput go_on();
  /// The monotonic clock, which may be ahead of set_time().
  Time now() const;
  /// Replaces MachineSetup::seed for all later draws. What the machine has drawn at its creation stays.
  void reseed(std::uint64_t seed);
  /// Changes settings that have had no effect yet, such as stalls that begin after now().
  void amend(const std::function<void(MachineSetup&)>& change);

  // ---- inputs. No thread runs before the next go_on()
  /// Returns the number of the command. Throws CannotStart, or another std::runtime_error if the host fails.
  int start(const Command&);
  void give_input(int command, std::string_view bytes);
  void receive(const Packet&);
  void write_to_channel(std::string_view bytes);
  /// Ends all processes as SIGKILL does. Their connections close, and the disk loses nothing.
  void kill_programs();
  /// Peers see nothing, and the disk loses a part of what is not durable. Returns a sentence about that, or "".
  std::string lose_power();
  /// Sends the signal to all processes of the command.
  void signal_command(int command, int signal);

  // ---- connections of TCP that belong to no process. kill_programs() and lose_power() end them without a Transfer
  /// Returns the number of the connection. The address is that of another machine in MachineSetup::hosts.
  int connect(std::uint32_t address, std::uint16_t port);
  /// Accepts connections at the port, each with a Transfer of the kind Connected. Port 0 closes it, and all
  /// connections.
  void listen(std::uint16_t port);
  /// The bytes wait until the connection can take them.
  void send(int connection, std::string_view bytes);
  /// As a program closes a socket: what TCP has taken may still arrive.
  void close(int connection);

  // ---- faults of connections. Unknown numbers are ignored
  /// If `watch` returns events, the machine stops with them and holds that direction of the connection: TCP does not
  /// send, or the program cannot read, until release_stream() was called once for each such time.
  void watch_streams(StreamWatch watch);
  void release_stream(int connection);
  /// Discards unsent and unread data, and resets the connection. The program reads `last_bytes` and the end of the
  /// stream, or gets ECONNRESET if there are none.
  void break_stream(int connection, std::string_view last_bytes);
  /// The same, but the program reads only the end of the stream.
  void close_stream(int connection);
  /// Resets or closes all open connections with the chosen addresses of other machines, and returns their number.
  std::size_t end_connections(const std::function<bool(std::uint32_t)>& is_chosen, bool is_orderly);

  // ---- faults of syscalls
  /// If `watch` returns true, the machine stops with an event, and holds the thread until release_syscalls().
  void watch_syscalls(std::function<bool(SyscallEvent&)> watch);
  /// Applies the fault to the held syscall. Returns false if there is none, or if Linux cannot do that there.
  bool disturb_syscall(const SyscallFault&, Duration delay);
  void release_syscalls();

  // ---- the disk
  /// `watch` is called for each write, truncation, creation and unlink on the disk. Only if it returns true does the
  /// change become one of MachineOutput::events.
  void watch_file_changes(std::function<bool(const MachineOutput::Event&)> watch);
  /// The rule by which default ext4 prevents the result of the last lose_power(), such as "commits directory changes in
  /// order". If it is empty, DiskModel::Ext4 allows the same result.
  std::string ext4_objection() const;
  void set_disk(const DiskCondition&);
  void sync_disk();                                          ///< makes everything durable at once
  void finish_late_syncs();                                  ///< those of DiskCondition::forgets
  std::uint32_t flip_disk_bits(std::uint32_t count, Draws);  ///< returns how many bits it flipped
  bool wipe_disk();                                          ///< returns false if programs had written nothing
  std::uint64_t take_disk_effects();  ///< what the condition made slow, fail or get lost, since the last call
  /// Has a fault ever made an operation fail, flipped a bit, or lost what was synced? wipe_disk() does not count.
  bool has_disk_failed() const;
  /// The sorted names of the faults that did so, among "errors", "forgets", "full" and "rot".
  std::vector<std::string> disk_failures() const;
  /// Resets the directories of MachineSetup::tmpfs to their first content.
  void empty_tmpfs();
  /// Copies the files that the machine has, and the host has not, into a folder of the host.
  void save_files(const std::string& folder) const;
  /// The content of a file that a program has written. The path must contain no symbolic link.
  std::optional<std::string> read_file(const std::string& path) const;

  // ---- what has happened
  /// Has a program read any of the last Command::input?
  bool has_read_input() const;
  /// Does a program listen on a port of TCP?
  bool is_listening() const;
  /// Those that wait for peers, except for ephemeral ports.
  std::set<OpenPort> open_ports() const;
  ListenerLoad load_of_tcp_port(std::uint16_t) const;
  /// Has a program tried to reach a machine by IPv6, without using IPv4 afterwards?
  bool needs_ipv6() const;
  /// For each thread of the commands that have not exited, where it is blocked, or "". If threads of a command wait on
  /// the channel, only they count.
  std::vector<std::string> activities_of_threads() const;
  /// Of the time, thread, result, instruction and stack pointer of each stop, and of each byte that was written.
  std::uint64_t digest() const;
  std::uint64_t recorded_stops() const;  ///< the number of stops in the digest
  /// Where the simulation may differ from Linux, such as "etcd made the call ptrace, which Faultline lacks".
  const std::vector<std::string>& gaps() const;
  /// The sorted names of the calls that gave ENOSYS as on an older kernel, such as "inotify_init". They are no gaps.
  /// Those that only the C library tries, such as clone3, are left out.
  std::vector<std::string> absent_calls() const;
  /// The regular files of the host that programs have opened or run, and the folders whose names were read.
  std::vector<std::string> host_files() const;
  /// Those of the mapped or executed files that have changed on the host since.
  std::vector<std::string> changed_host_files() const;
  /// By program name: an address in the first busy loop for which it was killed, as MachineSetup::preemption_points
  /// takes it.
  std::map<std::string, std::uint64_t> killed_loops() const;
  /// Whether the latest turn of a thread has ended at one of MachineSetup::preemption_points.
  bool is_at_preemption_point() const;
  /// Each executed binary or script that comes from the host: its path on the machine, and the host file behind it.
  std::set<std::pair<std::string, std::string>> programs() const;
  /// From now on, each stop is appended to `records`. Null ends that.
  void record_calls(std::vector<CallRecord>* records);

  // ---- snapshots (kernel/snapshot/snapshot.hpp)
  /// Forks this process together with these machines. The child must neither use nor destroy any other machine.
  static ForkResult fork(const std::vector<Machine*>&);
  /// The proportional set size of this process and of the machines' programs, plus the files that it has stored itself.
  static std::uint64_t memory_bytes(const std::vector<Machine*>&);
  /// Why this machine of a branch may have behaved differently than without fork(), or "".
  const std::string& why_inexact() const;

  // ---- debugging
  /// Measures which functions the machines with MachineSetup::counts_for_coverage enter, without changing their runs.
  static std::unique_ptr<CoverageMeter> measure_coverage();
  void watch_stacks(std::function<void(StackEvent)> watch);
  struct StoppedProcess {
    std::string program;  ///< a path of the host, for gdb
    int id;               ///< as programs see it
    int real_id;
    std::string core{};  ///< the path of its core file
  };
  /// Writes a core file of each process into the folder. The machine can go on afterwards.
  std::vector<StoppedProcess> write_cores(const std::string& folder);
  /// Leaves all processes stopped, so that a debugger can attach. Afterwards the machine can only be destroyed.
  std::vector<StoppedProcess> detach();

  struct Parts;

 private:
  std::unique_ptr<Parts> parts_;
};

}  // namespace faultline::kernel
