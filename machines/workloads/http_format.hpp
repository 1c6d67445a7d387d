// http_format.hpp: operations as requests in HTTP/1.1, with answers in JSON.
#pragma once
#include <memory>

#include "machines/workloads/wire_format.hpp"
#include "sim/scenario/file/request_templates.hpp"

namespace faultline::workloads {

std::shared_ptr<const WireFormat> make_http_format(MachineWorkload::Kind, HttpTemplates);

}  // namespace faultline::workloads
