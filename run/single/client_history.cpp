#include "run/single/client_history.hpp"

#include <stdexcept>

#include "check/history/linearizability/explain.hpp"
#include "check/history/read/formats.hpp"
#include "check/history/workloads/workloads.hpp"
#include "run/files/checksum.hpp"
#include "run/load/load.hpp"

namespace faultline {
namespace {
bool is_picture(const std::string& path) { return path.ends_with(".svg"); }
}  // namespace

bool is_history_file(const std::string& path) { return is_picture(path) || history::guess_format("", path); }

std::optional<std::string> write_history_file(const std::optional<ClientHistory>& clients, const std::string& path) {
  if (!clients)
    return "there is no history to write to " + path +
           ": the outermost protocol is not a register or service whose checker keeps one, or it received no "
           "requests. Machines need a \"workload\", or a \"history\" whose events can be read. For a port of your own, "
           "add `std::optional<ClientHistory> history() const override` to its checker "
           "(docs/reference/api.md). Or let your algorithm provide a built-in port that has a history, such as "
           "ReplicatedStateMachine";
  const auto& [history, model] = *clients;
  if (is_picture(path) && judge_workload(*history, *model))
    return path + " cannot be written: an SVG shows an order of operations, and a " + std::string(model->name) +
           " has none";
  std::string text;
  try {
    text = is_picture(path) ? to_svg(*history, *model, linearizable(*history, *model, {}))
                            : with_checksum(write_history(*history, *history::guess_format("", path)), Writes::History);
  } catch (const std::invalid_argument& unfit) {  // the history has keys, and the format has no place for them
    return path + " cannot be written: " + unfit.what();
  }
  return write_file(path, text);
}

}  // namespace faultline
