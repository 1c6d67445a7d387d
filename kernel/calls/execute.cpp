// execute.cpp: execve and execveat.
#include "kernel/calls/call.hpp"
#include "kernel/core/loading.hpp"
#include "kernel/files/file_system.hpp"
#include "kernel/ptrace/tracer.hpp"

namespace faultline::kernel {
namespace {

/// Reads a list such as argv. `room` is the number of bytes that the new stack still has for such lists.
std::vector<std::string> read_list_of_texts(const Call& call, Address list, long& room) {
  constexpr std::size_t longest = 128 << 10, piece = 256;
  std::vector<std::string> texts;
  for (; list != 0; list += sizeof(Address)) {
    const auto address = call.tracee.get<Address>(list);
    if (address == 0) break;
    std::string text;
    std::size_t end = std::string::npos;
    while (end == std::string::npos && text.size() < longest) {
      const std::size_t known = text.size();
      text += call.tracee.read(address + known, piece - (address + known) % piece);
      end = text.find('\0', known);
    }
    if (end >= longest) throw Errno{E2BIG};
    room -= static_cast<long>(end + 1 + sizeof(Address));
    if (room < 0) throw Errno{E2BIG};
    texts.push_back(text.substr(0, end));
  }
  return texts;
}

long execute_path(Call& call, const std::string& path, Address arguments, Address environment) {
  long room = Tracer::most_argument_bytes;
  std::vector<std::string> words = read_list_of_texts(call, arguments, room);
  load_program(call.kernel, call.thread, path, std::move(words), read_list_of_texts(call, environment, room));
  return 0;
}

long execute_at_descriptor(Call& call) {
  const int flags = call.integer(4);
  if (flags & ~(AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW)) return -EINVAL;
  std::string path = call.tracee.read_text(call.args[1]);
  if (path.empty() && !(flags & AT_EMPTY_PATH)) return -ENOENT;
  const bool must_be_no_link = (flags & AT_SYMLINK_NOFOLLOW) && !path.empty();
  if (!path.starts_with('/') && call.integer(0) != AT_FDCWD) {
    const std::string base = call.description(call.integer(0))->name();
    if (!base.starts_with('/')) return path.empty() ? -EACCES : -ENOTDIR;
    if (base.ends_with(" (deleted)")) return call.lacks("for a file without a name", ENOENT);
    path = path.empty() ? base : base + "/" + path;
  }
  if (must_be_no_link) {
    struct stat status{};
    call.kernel.files->open(call.process, path, O_PATH | O_NOFOLLOW)->describe(status);
    if (S_ISLNK(status.st_mode)) return -ELOOP;
  }
  return execute_path(call, path, call.args[2], call.args[3]);
}

}  // namespace

Handlers execute_calls() {
  return {
      {SYS_execve,
       [](Call& call) { return execute_path(call, call.tracee.read_text(call.args[0]), call.args[1], call.args[2]); }},
      {SYS_execveat, execute_at_descriptor}};
}

}  // namespace faultline::kernel
