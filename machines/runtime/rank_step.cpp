// Carries the frames of libmpi between the ranks, and ends the job when one of them fails, as mpirun does.
#include <csignal>
#include <utility>

#include "machines/computer/ports.hpp"
#include "machines/runtime/machine_step.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

void pass_to_library(kernel::Machine& machine, std::string_view payload) {
  const std::uint64_t size = payload.size();
  machine.write_to_channel({reinterpret_cast<const char*>(&size), sizeof size});
  machine.write_to_channel(payload);
}

const std::vector<ProcessId>& ranks_of_job(MpiEndpoint& endpoint, const Scenario& scenario) {
  if (endpoint.ranks.empty()) endpoint.ranks = mpi_ranks_of(scenario);
  return endpoint.ranks;
}

}  // namespace

void MachineStep::receive(ProcessId from, const MpiFrame& frame) {
  if (computer_.has_lost_programs || computer_.mpi.has_left) return;
  for (const std::string& payload : computer_.mpi.receive(from, frame)) pass_to_library(computer_.at(ctx_), payload);
}

void MachineStep::take_frame(const kernel::MachineOutput::ChannelData& data) {
  using enum nodes::FrameKind;
  nodes::FrameHeader header;
  std::string_view rest = data.bytes;
  rest.remove_prefix(rest.copy(reinterpret_cast<char*>(&header), sizeof header));
  std::string text(rest.substr(0, header.text_size));
  rest.remove_prefix(text.size());
  if (header.kind < Initialized) return send_frame(header, std::move(text), rest);

  if (header.kind > Unsupported && group_.mpi->allows_unreceived) return;
  const std::string place = rest.empty() ? data.caller : std::string(rest);
  if (header.kind == SentInAll || header.kind == ReceivedInAll) {  // the checker knows processes, and no ranks
    const std::vector<ProcessId>& ranks = ranks_of_job(computer_.mpi, scenario());
    if (header.rank < 0 || header.rank >= std::ssize(ranks)) return;
    header.rank = static_cast<std::int32_t>(index(ranks[header.rank]));
  }
  ctx_.report(MpiReport::Called{header.kind, text, place, header.stream, header.number, header.rank});
  if (header.kind == Initialized || header.kind == Finalized) computer_.mpi.is_initialized = header.kind == Initialized;
  if (header.kind == Initialized) computer_.mpi.was_initialized = true;
  if (header.kind == Misused || header.kind == Aborted) {
    ctx_.note("[the job ends because of " + text + "]");
    abort_job();
  } else if (header.kind == Unsupported) {
    computer_.give_up(ctx_, "called " + text + ", which Faultline does not support");
    abort_job();
  }
}

void MachineStep::send_frame(const nodes::FrameHeader& header, std::string text, std::string_view payload) {
  const std::vector<ProcessId>& ranks = ranks_of_job(computer_.mpi, scenario());
  if (header.rank < 0 || header.rank >= std::ssize(ranks)) return;  // the program has overwritten the library's memory
  const ProcessId to = ranks[header.rank];
  if (to == ctx_.self()) {
    has_new_input_ = true;
    return pass_to_library(computer_.at(ctx_), payload);
  }
  state_.sender.count(ctx_, computer_, to);
  MpiFrame frame = computer_.mpi.make_frame(to, header.stream, std::move(text), payload);
  if (header.kind == nodes::FrameKind::Message) ctx_.send(to, Mpi::Message{std::move(frame)});
  else if (header.kind == nodes::FrameKind::Collective) ctx_.send(to, Mpi::Collective{std::move(frame)});
  else if (header.kind == nodes::FrameKind::Window) ctx_.send(to, Mpi::Window{std::move(frame)});
  else ctx_.send(to, Mpi::Acknowledgement{std::move(frame)});
}

void MachineStep::abort_job() {
  if (computer_.mpi.has_left) return;
  for (const ProcessId rank : ranks_of_job(computer_.mpi, scenario()))
    if (rank != ctx_.self()) ctx_.send(rank, Mpi::Abort{});
  leave_job();
}

void MachineStep::leave_job() {
  if (std::exchange(computer_.mpi.has_left, true)) return;
  ctx_.report(MachineReport::JobAborted{});
  signal_main_commands(SIGKILL);
}

}  // namespace faultline
