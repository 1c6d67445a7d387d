// channel_device.hpp: the kernel's side of kernel/channel.hpp.
#pragma once
#include "kernel/files/inode.hpp"

namespace faultline::kernel {

std::shared_ptr<Description> open_channel(InodePtr device);

}  // namespace faultline::kernel
