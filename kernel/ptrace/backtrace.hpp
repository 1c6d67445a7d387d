// backtrace.hpp: names the function in which a thread has stopped, and its callers.
//
// The text of describe() enters the trace, so it must be the same on every host. There, a word on the stack counts as
// a return address only if it follows a call of the function that was named last. This needs neither frame pointers nor
// unwind tables, and ends at the first call through a function pointer. stack_of() is complete, and uses libdw.
#pragma once
#include <map>

#include "kernel/elf/elf_file.hpp"
#include "kernel/elf/source_line.hpp"
#include "kernel/files/store.hpp"
#include "kernel/ptrace/regions.hpp"

namespace faultline::kernel {

class Backtracer {
 public:
  explicit Backtracer(Store& store) : store_(store) {}

  /// Source lines depend on the version of libdw, so they must not enter the trace.
  enum class Lines : std::uint8_t { No, Yes };
  /// Returns "in lock+0x1c, called from add+0x2a", or "at 0x7fffe1000a3c" without a symbol. With lines, it returns
  /// "at job.c:12" for the first caller that has one.
  std::string describe(const Tracee&, Lines = Lines::No);
  /// The call before a return address: "race.c:11", or "main+0x2a" without debug information.
  const std::string& describe_caller(const Tracee&, Address);
  std::vector<StackFrame> stack_of(const Tracee&);

 private:
  struct Symbol {
    std::uint64_t offset, size;
    std::string name;
  };
  struct Frame {
    Address function;
    std::string text, symbol{};
  };
  struct Sources {
    GoTable go;
    std::optional<SourceLines> dwarf{};                        ///< read only for code that is not Go
    std::map<std::uint64_t, std::vector<StackFrame>> known{};  ///< by offset
  };

  std::string host_path_of(const std::string& mapped_path) const;
  std::string line_of_call(Address return_address, const MemoryRegion*) const;
  const std::vector<Symbol>& symbols_of(const std::string& mapped_path);
  std::optional<Frame> frame_at(Address, const MemoryRegion*);
  Sources& sources_of(const MemoryRegion& code);
  const std::vector<StackFrame>& source_frames_at(Address, const MemoryRegion& code);

  Store& store_;
  std::map<std::string, std::vector<Symbol>> symbols_;  ///< by host path or name in the store; sorted by offset
  std::map<std::pair<pid_t, Address>, std::string> callers_;
  std::map<std::string, Sources> sources_;  ///< by host path
};

}  // namespace faultline::kernel
