#include "kernel/files/sdk_output.hpp"

#include <utility>

#include "kernel/core/scheduler.hpp"

namespace faultline::kernel {

SdkOutput::SdkOutput(Kernel& kernel, InodePtr device, int command, int open_flags)
    : OpenInode(std::move(device)),
      kernel_(kernel),
      command_(command) {
  flags = open_flags;
}

SdkOutput::~SdkOutput() {
  // A process may end while another of its threads is within a line.
  for (auto& [_, line] : unfinished_) hand_over(std::move(line.text), true);
}

long SdkOutput::read(std::string& out, std::size_t /*most*/) {
  out.clear();
  return 0;
}

long SdkOutput::write(std::string_view bytes) {
  constexpr std::size_t longest_line = 16 << 20;
  const Thread* const writer = kernel_.scheduler->caller();
  const int thread = writer ? writer->id : 0;
  Line& line = unfinished_[thread];
  for (const char byte : bytes) {
    if (byte != '\n') line.text += byte;
    line.nesting.see(byte);
    const bool ends_object = byte == '}' && line.nesting.depth() == 0 && line.text.starts_with('{');
    if (byte != '\n' && !ends_object && line.text.size() < longest_line) continue;
    if (!line.text.empty()) hand_over(std::move(line.text), false);
    line = {};
  }
  if (line.text.empty()) unfinished_.erase(thread);
  return std::ssize(bytes);
}

void SdkOutput::hand_over(std::string line, bool is_cut) {
  kernel_.output.texts.push_back(
      {.command = command_, .is_error = false, .text = std::move(line), .is_cut = is_cut, .is_of_sdk = true});
}

}  // namespace faultline::kernel
