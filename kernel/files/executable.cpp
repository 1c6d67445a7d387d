// executable.cpp: lets the real kernel execute a machine's binary.
//
// execve leaks the host in two ways. It copies its path to the new stack, which shifts all addresses there, and it
// opens the dynamic loader on the host. Symbolic links in the store, which is the real working directory, prevent both.
#include <elf.h>
#include <unistd.h>

#include <climits>
#include <filesystem>

#include "kernel/files/parts.hpp"

namespace faultline::kernel {
namespace {

constexpr const char* link_to_loader = "%";

/// The PT_INTERP segment of a binary, which names its dynamic loader.
struct InterpreterSegment {
  std::uint64_t header_offset;
  Elf64_Phdr header;
  std::string path;
};

std::optional<InterpreterSegment> find_interpreter_segment(const FileBytes& binary) {
  Elf64_Ehdr elf{};
  binary.read(0, sizeof elf).copy(reinterpret_cast<char*>(&elf), sizeof elf);
  if (elf.e_ident[EI_CLASS] != ELFCLASS64 || elf.e_machine != EM_X86_64) return {};
  for (std::size_t i = 0; i < elf.e_phnum; ++i) {
    Elf64_Phdr header{};
    const std::uint64_t offset = elf.e_phoff + i * sizeof header;
    binary.read(offset, sizeof header).copy(reinterpret_cast<char*>(&header), sizeof header);
    if (header.p_type != PT_INTERP) continue;
    if (header.p_filesz < 2 || header.p_filesz > PATH_MAX) throw Errno{ENOEXEC};  // as in Linux
    const std::string path = binary.read(header.p_offset, header.p_filesz);
    return InterpreterSegment{offset, header, path.substr(0, path.find('\0'))};
  }
  return {};
}

/// Points the segment's file offset at an appended `link_to_loader`. The loader reads its own name from the segment's
/// address instead, so the program still sees the original path.
FileBytes::Patches redirect_interpreter(const FileBytes& binary, InterpreterSegment segment) {
  std::string path = link_to_loader;
  path.resize(segment.header.p_filesz);
  segment.header.p_offset = binary.size();
  return {{segment.header_offset, std::string(bytes_of(segment.header))}, {binary.size(), path}};
}

/// The host may forbid it, for example if only the machine has made the file executable.
bool can_execute_in_place(const FileBytes& binary) {
  return !binary.host_path().empty() && access(binary.host_path().c_str(), X_OK) == 0;
}

bool is_same_host_file(const std::string& a, const std::string& b) {
  std::error_code error;
  return a.starts_with('/') && std::filesystem::canonical(a, error) == b;
}

}  // namespace

FoundProgram FileSystem::find_program(Process& process, const std::string& path) {
  const PathEnd end = parts_->tree.search(process, path, LastLink::Follow);
  if (!end.exists()) throw Errno{ENOENT};
  if (!end.inode || !end.inode->bytes) throw Errno{EACCES};
  end.inode->require(X_OK, &process);
  if (end.inode->writers > 0 && !end.inode->has_seals) throw Errno{ETXTBSY};
  parts_->prepare_for_reading(*end.inode);
  return {FileTree::path_of(end), end.inode, end.inode->bytes->read(0, 256)};
}

std::string FileSystem::prepare_to_execute(Process& process, const FoundProgram& program) {
  FileBytes& binary = *program.file->bytes;
  bool is_in_place = can_execute_in_place(binary);
  FileBytes::Patches patches;
  if (const auto segment = find_interpreter_segment(binary)) {
    const FoundProgram loader = find_program(process, segment->path);
    FileBytes& bytes = *loader.file->bytes;
    const std::string& real_loader = can_execute_in_place(bytes) ? bytes.host_path() : bytes.runnable_copy({});
    parts_->mapped_paths[real_loader] = loader.path;
    is_in_place = is_in_place && is_same_host_file(segment->path, real_loader);
    if (!is_in_place) {
      parts_->store.link(link_to_loader, real_loader);
      patches = redirect_interpreter(binary, *segment);
    }
  }
  const std::string& real = is_in_place ? binary.host_path() : binary.runnable_copy(patches);
  parts_->mapped_paths[real] = program.path;
  if (real == program.path) return real;

  constexpr std::size_t longest_process_name = 15;  // that ps shows
  const std::size_t room = std::max<std::size_t>(program.path.size(), 3) - 2;
  const std::string link =
      std::string("@").append(program.path, program.path.rfind('/') + 1, std::min(room, longest_process_name) - 1);
  parts_->store.link(link, real);
  return std::string("./").append(room - link.size(), '/').append(link);
}

std::set<std::pair<std::string, std::string>> FileSystem::programs() const { return parts_->programs; }

}  // namespace faultline::kernel
