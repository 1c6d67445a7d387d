// request_templates.hpp: the keys "resp" and "http" of a workload, which say how its functions are sent to a server
// (docs/guide/real_clients.md).
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/machine_group.hpp"

namespace faultline {

struct TemplateProblem {
  std::string pointer{};  ///< from the value of "resp" or "http", such as "/read/result"; empty for the whole
  std::string message{};
  bool operator==(const TemplateProblem&) const = default;
};

/// All functions of a workload, such as "read", "write" and "cas".
std::vector<std::string> functions_of_workload(MachineWorkload::Kind);
/// Whether a request of this function has a value.
bool takes_argument(std::string_view function);
/// The functions that have a template, or all for an adapter, in the same order. The templates must have no problems.
std::vector<std::string> functions_with_template(const MachineWorkload&);
/// Checks `http`, or `resp` if `http` is empty.
std::vector<TemplateProblem> check_request_templates(const MachineWorkload&);
/// Returns why `value`, which is JSON text or empty, cannot be the argument of `function`, or else the empty text.
/// Servers store texts, so only values that come back as they were written are allowed.
std::string check_request_value(MachineWorkload::Kind, std::string_view function, std::string_view value);

/// The words of a command, which may have placeholders.
using RespCommand = std::vector<std::string>;

struct RespTemplates {
  std::map<std::string, RespCommand> functions{};  ///< the command of "txn" is empty
  RespCommand append_step{}, read_step{};          ///< of "txn"
  std::vector<RespCommand> on_connect{};
  std::vector<RespCommand> confirmations{};  ///< WAIT or WAITAOF, sent behind each write
  std::string sentinel{};                    ///< the name of the master; empty: the workload talks to servers directly
  std::vector<std::string> failed{};         ///< more texts of errors after which nothing has happened
};

/// An answer matches if it has one of the statuses, or if its body has one of the texts.
struct HttpAnswerPattern {
  std::vector<std::uint32_t> statuses{};
  std::vector<std::string> texts{};
};

struct HttpTemplate {
  std::string method{}, path{};
  std::map<std::string, std::string> headers{};
  std::string body{};                      ///< as JSON text; empty: there is none
  std::optional<std::string> text{};       ///< a body that is not JSON
  std::string append_step{}, read_step{};  ///< of "txn", as JSON text
  std::optional<std::string> result{};     ///< a JSON pointer, in which "*" means each element of a list
  bool is_result_text = false;             ///< the whole body of the answer is the value
  bool is_base64 = false;                  ///< of the result
  std::optional<std::string> error{};      ///< a JSON pointer: an answer that has a value there is an error
  HttpAnswerPattern missing{}, mismatch{}, failed{};
  /// Of "cas": placeholders that a preceding read supplies. Each has a JSON pointer or a header name.
  std::map<std::string, std::string> from_read{};
};

/// By function.
using HttpTemplates = std::map<std::string, HttpTemplate>;

/// Each adds what is wrong with its key of the workload to `problems`. The result is usable only if nothing was added.
RespTemplates read_resp_templates(const MachineWorkload&, std::vector<TemplateProblem>& problems);
HttpTemplates read_http_templates(const MachineWorkload&, std::vector<TemplateProblem>& problems);

}  // namespace faultline
