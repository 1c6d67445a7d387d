// node_program.hpp: the program that a process runs, and its messages. A program for Maelstrom reads and writes lines
// of JSON (docs/guide/any_language.md). A line for another process is a message of ours.
#pragma once
#include <set>

#include "nodes/json_line.hpp"
#include "nodes/running_program.hpp"
#include "sim/process/context.hpp"

namespace faultline {

/// A message from a program or a client to the program of another process, to a service, or to the client of another
/// process.
struct NodeMessage {
  JsonLine line;
  bool for_client;
};
struct NodeTimer {
  /// The program may go on.
  struct Wake {
    Time at;
  };
  /// The client gives up a request.
  struct GiveUp {
    std::uint64_t request;
  };
  /// The client reads again.
  struct Read {};
};

/// What a process reports about its program, to the checker of RUNS.
struct NodeReport {
  struct Started {};
  struct Ended {
    std::string why;  ///< such as "it ended with exit code 1"
    bool is_message;  ///< it wrote a line that is no message
  };
  struct Promised {
    std::string model, isolation;  ///< such as "list-append" and "serializable"
  };
  /// The client has read a set.
  struct Read {
    std::optional<std::int64_t> lost;  ///< an element that an earlier read had, and this one lacks
  };
  /// The program has written to this service for the first time.
  struct UsedService {
    std::string service;
  };
  /// A client has made a request.
  struct Asked {
    enum class Purpose : std::uint8_t { Greeting, Work, Probe };
    std::uint64_t request;
    std::string type;  ///< such as "read"
    Purpose purpose;
    std::vector<std::string> keys{};  ///< those that it needs, each once
  };
  struct Answered {
    enum class Outcome : std::uint8_t { Served, Refused, TimedOut };
    std::uint64_t request;
    Outcome outcome;
  };
  /// A probe has found these values in the program.
  struct Found {
    std::vector<std::int64_t> values;
  };
  /// The client has begun to make final reads (node.hpp).
  struct ReadsRarely {};
  /// The clients write the same value to several keys.
  struct RepeatsValues {};
  /// This process is a remote client, and runs no program.
  struct UsesNode {
    ProcessId node;
  };
  /// A node has got a request of a remote client, or has sent the answer.
  struct Relayed {
    ProcessId client;
    std::uint64_t request;
    bool is_answer;
  };
  static constexpr Property runs{
      "NODE1", "RUNS", PropertyKind::Safety,
      "The program never exits, does not loop forever, writes only messages, and does not flood the network."};
  static constexpr Property stays{"NODE2", "STAYS", PropertyKind::Liveness,
                                  "A process's last read contains all elements of its earlier reads."};
  static constexpr Property answers{
      "NODE3", "ANSWERS", PropertyKind::Liveness,
      "The program responds to init and serves every request type, including after the last fault."};
};

/// The program of a process.
struct NodeProgram {
  static constexpr bool runs_program = true;  ///< see Algorithm::runs_program
  /// The bodies of messages to clients.
  struct Answers : std::vector<json::Object> {
    using std::vector<json::Object>::vector;
    Answers(std::vector<json::Object> bodies) : std::vector<json::Object>(std::move(bodies)) {}
    std::vector<std::string> lines{};  ///< the whole messages; empty if they are not known
  };

  nodes::RunningProgram running;
  std::string unfinished;     ///< the beginning of a line that the program has not finished
  std::optional<Time> wakes;  ///< the earliest time at which a timer wakes the program
  bool has_ended = false, is_native = false;
  std::set<std::string> used_services;
  std::uint64_t messages_heard = 0;
  /// That it may send in one second, without those for the requests of this second.
  std::uint64_t most_messages = ~std::uint32_t{0};
  std::uint64_t sent = 0, requests = 0, heard = 0;  ///< in the second that began at `counted_since`
  Time counted_since{};

  // These let the program run until it waits. They return its standard output, and take care of its log and its timer.
  std::string start(Context&, const std::string& file, const std::string& arguments = {});
  std::string give(Context&, std::string_view input);
  std::string wake(Context&, const NodeTimer::Wake&);

  /// Sends the messages of Maelstrom in this output. Returns those for the client of this process.
  Answers route(Context&, const std::string& output);
  Answers hear(Context& ctx, const std::string& line) { return route(ctx, give(ctx, line + "\n")); }

  /// The same for a line of another node or of a service. Maelstrom's network gives each message an id.
  Answers hear_message(Context&, const std::string& line);
  /// The same for a line of a client.
  Answers hear_request(Context&, const std::string& line);
  /// The same for a line of a remote client, which has no id yet.
  Answers hear_remote_request(Context&, const std::string& line);

  /// The time of the process without the steps of its clock. A native program has the real clocks, so it needs none.
  Time monotonic_time(const Context&) const;
  static std::string name_of(ProcessId);  ///< "n3"

  // ---- for the functions above
  std::string react(Context&, const nodes::Reaction&);
  nodes::ProgramTime time(const Context&) const;
  void send(Context&, ProcessId to, std::string_view line, bool for_client);
  void begin_second_if_due(const Context&);
  void write(Context&, std::string_view line, Answers&);
  void end(Context&, const std::string& why, bool is_message);
};

/// Why the program cannot run. Returns nothing if it can.
std::optional<std::string> problem_of_program(const std::string& file);

}  // namespace faultline
