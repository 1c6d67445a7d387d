#include "run/system/modules.hpp"

#include <stdexcept>

namespace faultline {

Modules& modules() {
  static Modules registry;
  return registry;
}

const RunExtensions& run_extensions() {
  const Modules& all = modules();
  if (all.on_demand) all.on_demand->for_extensions();
  if (!all.run_extensions) throw std::logic_error("this program is not linked with faultline::faultline");
  return *all.run_extensions;
}

}  // namespace faultline
