// transfer.hpp: what the calls that write to any description have in common.
#pragma once
#include "kernel/calls/call.hpp"

namespace faultline::kernel {

/// The supervisor holds so many bytes of a call at a time. It is more than the longest datagram, which is never cut.
constexpr std::size_t transfer_chunk = std::size_t{256} << 10;

/// Returns the result of a write that cannot go on because of `error`, after Thread::progress bytes. It sends SIGPIPE.
long end_write(Call&, Description& target, long error);

}  // namespace faultline::kernel
