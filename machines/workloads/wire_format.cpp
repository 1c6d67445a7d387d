#include "machines/workloads/wire_format.hpp"

#include <stdexcept>

#include "machines/workloads/adapter_protocol.hpp"
#include "machines/workloads/http_format.hpp"
#include "machines/workloads/resp_format.hpp"

namespace faultline::workloads {

std::shared_ptr<const WireFormat> make_wire_format(const MachineWorkload& workload) {
  if (workload.is_adapter_remote) return make_adapter_format(workload);
  std::vector<TemplateProblem> problems;
  const bool is_resp = workload.http.empty();
  auto format = is_resp ? make_resp_format(workload.kind, read_resp_templates(workload, problems))
                        : make_http_format(workload.kind, read_http_templates(workload, problems));
  if (problems.empty()) return format;
  throw std::invalid_argument((is_resp ? "resp" : "http") + problems[0].pointer + ": " + problems[0].message);
}

}  // namespace faultline::workloads
