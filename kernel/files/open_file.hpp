// open_file.hpp: the description of a regular file, a folder or a device, or of anything that O_PATH has opened.
#pragma once
#include "kernel/files/tree.hpp"

namespace faultline::kernel {

/// A description that has an inode.
class OpenInode : public Description {
 public:
  explicit OpenInode(InodePtr opened) : inode(std::move(opened)) { ++inode->openings; }
  ~OpenInode() override;
  OpenInode(const OpenInode&) = delete;
  OpenInode& operator=(const OpenInode&) = delete;

  void describe(struct stat&) const override;
  std::string name() const override;
  void closed_by(int process) override;
  /// The name under which it was opened, or only the inode if that name is gone.
  PathEnd location() const;

  const InodePtr inode;
  /// Where it was opened, because the inode may have other names too.
  std::weak_ptr<Inode> folder;
  std::string entry;
};

class OpenFile : public OpenInode {
 public:
  OpenFile(Kernel&, InodePtr opened, int open_flags);
  ~OpenFile() override;

  unsigned events() const override { return POLLIN | POLLOUT | POLLRDNORM | POLLWRNORM; }
  bool is_pollable() const override { return false; }
  long control(Call&, unsigned long request, Address argument) override;
  long read(std::string& out, std::size_t most) override;
  long write(std::string_view bytes) override;
  long after_write(Call&, long written) override;
  std::size_t unread() const override;

  /// These are like read() and write(), and do not move the position. write_at() ignores O_APPEND.
  long read_at(std::uint64_t offset, std::string& out, std::size_t most);
  long write_at(std::uint64_t offset, std::string_view bytes);
  /// Where a write begins. Without `given`, that is the position. `appends` has the effect of O_APPEND.
  std::uint64_t start_of_write(std::optional<std::uint64_t> given = {}, bool appends = false) const;
  /// As after_write(), with O_SYNC or O_DSYNC of `sync_flags` in place of those of the description.
  long sync_written(Call&, long written, int sync_flags);
  std::uint64_t size() const { return inode->bytes ? inode->bytes->size() : 0; }

  std::uint64_t position = 0;      ///< in a folder it is an index of `names`
  std::vector<std::string> names;  ///< of a folder, as they were when the program began to read it

 private:
  bool is_misaligned(std::uint64_t offset, std::size_t count) const;

  Kernel& kernel_;
  std::uint64_t end_of_last_write_ = 0;
  std::optional<std::string> text_;  ///< of a file in /proc, as it was when the program read its beginning
};

dev_t device_number(const Inode&);  ///< st_rdev
/// Fills in all that stat tells.
void describe_inode(const Inode&, struct stat&);
/// The end of a path that names a descriptor.
PathEnd end_at(const std::shared_ptr<Description>&);

}  // namespace faultline::kernel
