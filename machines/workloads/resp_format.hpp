// resp_format.hpp: operations as commands of Redis.
#pragma once
#include <memory>

#include "machines/workloads/wire_format.hpp"
#include "sim/scenario/file/request_templates.hpp"

namespace faultline::workloads {

std::shared_ptr<const WireFormat> make_resp_format(MachineWorkload::Kind, RespTemplates);

}  // namespace faultline::workloads
