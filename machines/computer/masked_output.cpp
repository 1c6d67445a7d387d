#include "machines/computer/masked_output.hpp"

namespace faultline {

void mask_events(kernel::MachineOutput& output, const SecretFilter& secrets) {
  if (secrets.empty()) return;
  for (auto& event : output.events) event.text = secrets.masked(event.text);
  for (std::string& gap : output.gaps) gap = secrets.masked(gap);
  for (auto& report : output.sanitizer_reports) report.summary = secrets.masked(report.summary);
  for (auto& transfer : output.transfers) transfer.bytes = secrets.starred(transfer.bytes);
}

kernel::MachineOutput::Text masked_line(kernel::MachineOutput::Text line, const SecretFilter& secrets) {
  if (!secrets.empty()) line.text = secrets.masked(line.text);
  return line;
}

}  // namespace faultline
