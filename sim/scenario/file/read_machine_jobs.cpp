// read_machine_jobs.cpp: reads the machines whose programs must finish, such as the ranks of an MPI job.
#include "sim/scenario/file/reader.hpp"

namespace faultline {

/// Without a server that could be late, a client that hangs is at fault.
void ScenarioReader::read_as_batch_job(Value machines) {
  for (MachineGroup& group : out_.machines) {
    if (group.workload) return problem(machines, "found only clients; add a machine that is not a client");
    if (const auto written = machines.find(group.name); written && written->is(json_text::JsonType::Object))
      group.must_finish = group.must_finish || !written->find("must_finish");
  }
}

void ScenarioReader::finish_mpi_group(Value v, MachineGroup& out) {
  if (!v.find("must_finish")) out.must_finish = true;
  for (const std::string_view key : {"client", "commands", "finally", "history", "restart", "upgrade", "workload"})
    if (const auto found = v.find(key))
      problem(found->key(), "found " + json_text::quote(key) + R"( beside "mpi", but a rank runs one command once)");
}

}  // namespace faultline
