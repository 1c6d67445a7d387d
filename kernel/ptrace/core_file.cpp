#include "kernel/ptrace/core_file.hpp"

#include <elf.h>
#include <sys/procfs.h>

#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "kernel/ptrace/regions.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {
namespace {

std::string core_note(std::uint32_t type, std::string_view content) {
  std::string note(bytes_of(Elf64_Nhdr{5, static_cast<std::uint32_t>(content.size()), type}));
  note.append("CORE\0\0\0", 8).append(content);
  note.resize((note.size() + 3) / 4 * 4);
  return note;
}

std::string core_note_of_process(const Process& process) {
  elf_prpsinfo info;
  std::memset(&info, 0, sizeof info);
  info.pr_sname = 'T';
  info.pr_uid = process.credentials.user.real;
  info.pr_gid = process.credentials.group.real;
  info.pr_pid = process.id, info.pr_ppid = process.parent, info.pr_pgrp = process.group, info.pr_sid = process.session;
  process.name.copy(info.pr_fname, sizeof info.pr_fname - 1);
  std::string line;
  for (const std::string& argument : process.arguments) line += argument + " ";
  line.copy(info.pr_psargs, sizeof info.pr_psargs - 1);
  return core_note(NT_PRPSINFO, bytes_of(info));
}

std::string core_notes_of_thread(const Thread& thread) {
  elf_prstatus status;
  std::memset(&status, 0, sizeof status);
  status.pr_pid = thread.id, status.pr_ppid = thread.process.parent;
  status.pr_sighold = thread.tracee.signal_mask();
  status.pr_fpvalid = 1;
  std::memcpy(&status.pr_reg, &thread.tracee.registers, sizeof status.pr_reg);
  return core_note(NT_PRSTATUS, bytes_of(status)) + core_note(NT_FPREGSET, thread.tracee.vector_registers());
}

std::string core_note_of_auxiliary_vector(const Tracee& tracee) {
  std::ifstream file(tracee.proc("auxv"), std::ios::binary);
  std::string entries;
  for (Elf64_auxv_t entry{}; file.read(reinterpret_cast<char*>(&entry), sizeof entry);) {
    if (entry.a_type == AT_SYSINFO_EHDR) entry.a_un.a_val = SharedLayout::vdso_address;
    entries += bytes_of(entry);
  }
  return core_note(NT_AUXV, entries);
}

std::string core_note_of_files(const std::vector<MemoryRegion>& regions) {
  std::uint64_t count = 0;
  std::string ranges, paths;
  for (const MemoryRegion& region : regions) {
    if (!region.has_file()) continue;
    ++count;
    ranges += bytes_of(std::array{region.from, region.to, region.offset / MemoryRegion::page});
    paths += region.path + '\0';
  }
  return core_note(NT_FILE, std::string(bytes_of(std::array{count, MemoryRegion::page})) + ranges + paths);
}

/// A debugger takes the code from the files. The first page has the id of the build, by which it finds symbols.
std::uint64_t size_in_core(const MemoryRegion& region) {
  if (!region.is_readable) return 0;
  if (region.has_file() && region.is_executable && !region.is_writable)
    return region.offset == 0 ? MemoryRegion::page : 0;
  return region.to - region.from;
}

Elf64_Ehdr core_header(std::size_t parts) {
  Elf64_Ehdr header{};
  std::memcpy(header.e_ident, ELFMAG, SELFMAG);
  header.e_ident[EI_CLASS] = ELFCLASS64, header.e_ident[EI_DATA] = ELFDATA2LSB, header.e_ident[EI_VERSION] = EV_CURRENT;
  header.e_type = ET_CORE, header.e_machine = EM_X86_64, header.e_version = EV_CURRENT;
  header.e_phoff = header.e_ehsize = sizeof header;
  header.e_phentsize = sizeof(Elf64_Phdr);
  header.e_phnum = static_cast<Elf64_Half>(parts);
  return header;
}

}  // namespace

void write_core_file(const std::string& path, const std::vector<const Thread*>& threads, const std::string& store) {
  const Tracee& tracee = threads.front()->tracee;
  std::vector<MemoryRegion> regions = regions_of(tracee);
  std::erase_if(regions, [](const MemoryRegion& region) {
    return region.from == SharedLayout::address || region.path.starts_with("[v");  // such as [vvar]
  });
  if (regions.size() + 1 >= PN_XNUM) throw std::runtime_error("cannot write " + path + ": too many mappings");
  std::vector<bool> is_sparse;
  for (MemoryRegion& region : regions) {
    is_sparse.push_back(!region.has_file() && !region.is_shared);
    if (region.path.starts_with(store + "/") || region.path == "/dev/zero") region.path.clear();
  }

  std::string notes = core_note_of_process(threads.front()->process);
  for (const Thread* thread : threads) notes += core_notes_of_thread(*thread);
  notes += core_note_of_auxiliary_vector(tracee) + core_note_of_files(regions);

  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  std::uint64_t end = sizeof(Elf64_Ehdr) + (regions.size() + 1) * sizeof(Elf64_Phdr);
  std::string head(bytes_of(core_header(regions.size() + 1)));
  head += bytes_of(Elf64_Phdr{PT_NOTE, 0, end, 0, 0, notes.size(), 0, 4});
  end = (end + notes.size() + MemoryRegion::page - 1) / MemoryRegion::page * MemoryRegion::page;
  for (std::size_t i = 0; i < regions.size(); ++i) {
    MemoryRegion region = regions[i];
    const std::uint64_t size = size_in_core(region);
    const Elf64_Word rights =
        (region.is_readable ? PF_R : 0) | (region.is_writable ? PF_W : 0) | (region.is_executable ? PF_X : 0);
    head +=
        bytes_of(Elf64_Phdr{PT_LOAD, rights, end, region.from, 0, size, region.to - region.from, MemoryRegion::page});
    region.to = region.from + size;
    read_region(tracee, region, is_sparse[i] ? Pages::Used : Pages::All, [&](Address at, std::string_view bytes) {
      file.seekp(static_cast<std::streamoff>(end + (at - region.from))) << bytes;
    });
    end += size;
  }
  file.seekp(0) << head << notes;
  file.close();
  if (!file) throw std::runtime_error("cannot write " + path + ": " + std::strerror(errno));
  std::filesystem::resize_file(path, end);
}

}  // namespace faultline::kernel
