// node_clients.hpp: the part of the clients of a program that is the same in all workloads.
#pragma once
#include "nodes/node_program.hpp"

namespace faultline {

/// The lines that the clients of one process write. As in Maelstrom, a client makes one request at a time. So requests
/// that overlap come from different clients.
///
/// A remote client is a process without a program. Process 8 uses node 3 of 5, and has the name c8. Its requests that
/// overlap come from c5008, c10008 and so on. So each name belongs to the node, and tells it the process.
struct NodeClients {
  struct Client {
    std::uint64_t request = 0;  ///< for which it waits; 0: none
    Time since{};
    /// A node keeps only the number of the last request of a remote client.
    bool is_remote() const { return since == Time::max(); }
  };
  std::map<std::uint64_t, std::string> types;  ///< of the requests that have not ended
  std::vector<Client> clients;

  /// Reports a new request. `body` has the members of its body.
  void begin(Context&, std::uint64_t request, const std::string& body, NodeReport::Asked::Purpose,
             std::vector<std::string> keys = {});
  /// Takes the first of the `unsent` bodies, and returns its line. Nothing if `most_clients` clients wait for answers.
  std::optional<std::string> take_line(const Context&, std::map<std::uint64_t, std::string>& unsent, Time now,
                                       Duration timeout, std::uint32_t most_clients);
  /// Returns the type of the request, or nothing if it has ended before.
  std::optional<std::string> end(std::uint64_t request);

  /// Is it a request of a remote client that the program must get? The network may repeat a request, but a client of
  /// Maelstrom never does.
  bool admit(Context&, ProcessId from, const std::string& line);
  /// If the answer is for a remote client of this node, sends it there and returns true.
  bool relay(Context&, const std::string& line) const;
};

bool is_remote_client(const Context&);
/// The node of a remote client.
ProcessId node_of_client(const Context&);
/// Has a remote client written this line, and no node or service?
bool is_from_remote_client(const Context&, ProcessId from, const std::string& line);

/// Of a client that reads again and again.
struct LastReadOfNode {
  std::uint64_t number = 0;
  Time at{};
  bool is_served = false;
};
/// Maelstrom waits for 10 s after the last request of all clients. A client here knows only its own requests.
inline constexpr Duration silence_before_final_read = std::chrono::seconds(15);

/// Of a client that makes one request of the workload at a time.
struct LastRequestOfNode {
  std::uint64_t number = 0;
  Duration time_left{};     ///< after its timer
  bool has_failed = false;  ///< and no probe was served since
};

std::string body_of_init(const Context&);
/// What Maelstrom would refuse in the type and the names of the fields of an answer. Empty: nothing.
std::string problem_of_answer(const std::string& request_type, const JsonBody& answer, std::string_view field_of_read);

}  // namespace faultline
