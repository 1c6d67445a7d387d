// fifo.hpp: named pipes.
#pragma once
#include "kernel/files/open_file.hpp"

namespace faultline::kernel {

class OpenFifo : public OpenInode {
 public:
  /// Throws Errno{ENXIO} for a writer that does not block and finds no reader.
  OpenFifo(InodePtr opened, int open_flags);
  ~OpenFifo() override;

  /// A blocking open() waits for this.
  bool has_met_other_end() const;

  unsigned events() const override;
  Edges edges(unsigned wanted) const override;
  long read(std::string& out, std::size_t most) override;
  long write(std::string_view bytes) override;
  std::size_t unread() const override;

 private:
  std::shared_ptr<FifoBuffer> buffer_;
  std::uint64_t gone_readers_, gone_writers_;  ///< before it was opened
};

}  // namespace faultline::kernel
