// sdk_output.hpp: the device at path_of_sdk_output, to which the SDKs of Antithesis write their lines.
#pragma once
#include "kernel/core/kernel.hpp"
#include "kernel/files/open_file.hpp"
#include "sim/core/json_nesting.hpp"

namespace faultline::kernel {

/// It hands over the lines of each thread apart, because an SDK may write a line in many calls and without a lock.
/// The end of an object of JSON also ends a line, because the line break may never come.
class SdkOutput final : public OpenInode {
 public:
  SdkOutput(Kernel&, InodePtr device, int command, int open_flags);
  ~SdkOutput() override;
  SdkOutput(const SdkOutput&) = delete;
  SdkOutput& operator=(const SdkOutput&) = delete;

  bool is_pollable() const override { return false; }
  unsigned events() const override { return POLLIN | POLLOUT; }
  long read(std::string& out, std::size_t most) override;
  long write(std::string_view bytes) override;

 private:
  struct Line {
    std::string text{};
    JsonNesting nesting{};
  };

  void hand_over(std::string line, bool is_cut);

  Kernel& kernel_;
  int command_;
  std::map<int, Line> unfinished_;  // by thread
};

}  // namespace faultline::kernel
