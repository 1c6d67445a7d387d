#include "nodes/linux/files/made_up.hpp"

#include <fstream>
#include <sstream>

#include "nodes/linux/files/parts.hpp"

namespace faultline::nodes::os {
namespace {

using std::to_string;

// In kB. The use of memory is constant, because the real one depends on the host.
constexpr long made_up_memory = 4L << 20, made_up_size = 256 << 10, made_up_resident = 32 << 10;

InodePtr made_up_inode(mode_t mode) {
  auto inode = std::make_shared<Inode>();
  inode->volume = Volume::MadeUp;
  inode->mode = mode;
  inode->accessed = inode->modified = inode->changed = {1'700'000'000, 0};
  return inode;
}

InodePtr made_up_link(std::string target) {
  InodePtr link = made_up_inode(S_IFLNK | 0777);
  link->target = std::move(target);
  return link;
}

InodePtr made_up_file(std::function<std::string()> make_text) {
  InodePtr file = made_up_inode(S_IFREG | 0444);
  file->make_text = std::move(make_text);
  return file;
}

InodePtr made_up_folder(std::function<FolderEntries(Process&)> make_entries) {
  InodePtr folder = made_up_inode(S_IFDIR | 0555);
  folder->make_entries = std::move(make_entries);
  return folder;
}

/// `path` is relative. This also makes the folders on it.
void add_made_up_text(FileTree& tree, InodePtr folder, std::string path, std::string text) {
  for (std::size_t slash = path.find('/'); slash != std::string::npos; slash = path.find('/')) {
    const std::string name = path.substr(0, slash);
    if (!folder->entries.contains(name)) FileTree::set_entry(folder, name, tree.make(S_IFDIR | 0555, Volume::MadeUp));
    folder = folder->entries[name];
    path.erase(0, slash + 1);
  }
  FileTree::set_entry(folder, path, tree.make_text_file(std::move(text), folder->volume));
}

std::string range_of_cpus(const Kernel& kernel) {
  return kernel.setup.cpus > 1 ? "0-" + to_string(kernel.setup.cpus - 1) : "0";
}

std::string count_of_threads(const Kernel& kernel, const Process& process) {
  return to_string(std::ranges::count_if(
      kernel.threads, [&](const Thread& thread) { return &thread.process == &process && !thread.has_ended; }));
}

std::string proc_stat_of(Kernel& kernel, const Process& process) {
  std::string text = to_string(process.id) + " (" + process.name.substr(0, 15) + (process.status ? ") Z " : ") R ") +
                     to_string(process.parent) + " " + to_string(process.group) + " " + to_string(process.session) +
                     " 0 -1 4194304 0 0 0 0 0 0 0 0 20 0 " + count_of_threads(kernel, process) + " 0 100 " +
                     to_string(made_up_size * 1024) + " " + to_string(made_up_resident / 4) + " 18446744073709551615";
  for (int field = 26; field <= 52; ++field) text += " 0";
  return text + "\n";
}

std::string proc_statm_of(Kernel&, const Process&) {
  return to_string(made_up_size / 4) + " " + to_string(made_up_resident / 4) + " 0 0 0 0 0\n";
}

std::string proc_status_of(Kernel& kernel, const Process& process) {
  const std::string user = "\t" + to_string(user_id), users = user + user + user + user;
  return "Name:\t" + process.name.substr(0, 15) + "\nState:\t" + (process.status ? "Z (zombie)" : "R (running)") +
         "\nTgid:\t" + to_string(process.id) + "\nPid:\t" + to_string(process.id) + "\nPPid:\t" +
         to_string(process.parent) + "\nTracerPid:\t0\nUid:" + users + "\nGid:" + users + "\nVmSize:\t" +
         to_string(made_up_size) + " kB\nVmHWM:\t" + to_string(made_up_resident) + " kB\nVmRSS:\t" +
         to_string(made_up_resident) + " kB\nThreads:\t" + count_of_threads(kernel, process) +
         "\nCpus_allowed_list:\t" + range_of_cpus(kernel) + "\n";
}

std::string proc_cmdline_of(Kernel&, const Process& process) {
  std::string text;
  for (const std::string& argument : process.arguments) text += argument + '\0';
  return text;
}

std::string proc_comm_of(Kernel&, const Process& process) { return process.name.substr(0, 15) + "\n"; }

std::string proc_limits_of(Kernel&, const Process& process) {
  const auto line = [](std::string name, std::string soft, std::string hard, const std::string& unit) {
    name.resize(26, ' ');
    soft.resize(21, ' ');
    hard.resize(21, ' ');
    return name + soft + hard + unit + "\n";
  };
  return line("Limit", "Soft Limit", "Hard Limit", "Units") +
         line("Max open files", to_string(process.descriptors.limit), to_string(Descriptors::most), "files") +
         line("Max address space", "unlimited", "unlimited", "bytes");
}

/// The real mappings, without the devices, inodes and stores of the host.
std::string proc_maps_of(Kernel& kernel, const Process& process) {
  const auto thread = std::ranges::find_if(
      kernel.threads, [&](const Thread& one) { return &one.process == &process && !one.has_ended; });
  if (thread == kernel.threads.end()) return {};
  const FileSystem::Parts& files = kernel.files->parts();
  std::ifstream real(thread->tracee.proc("maps"));
  std::string text;
  for (std::string line; std::getline(real, line);) {
    std::string range, rights, offset, device, inode, path;
    std::istringstream fields(line);
    std::getline(fields >> range >> rights >> offset >> device >> inode >> std::ws, path);
    path = path.substr(0, path.rfind(" (deleted)"));
    if (path.starts_with(files.store.path() + "/")) path.erase(0, files.store.path().size() + 1);
    if (const auto known = files.mapped_paths.find(path); known != files.mapped_paths.end()) path = known->second;
    else if (!path.starts_with('[') && !files.host_files.contains(path)) path = {};
    text += range + " " + rights + " " + offset + (path.starts_with('/') ? " 00:01 1 " : " 00:00 0 ") + path + "\n";
  }
  return text;
}

InodePtr proc_descriptors_of(Kernel& kernel, int id) {
  return made_up_folder([&kernel, id](Process&) {
    FolderEntries entries;
    const Process* const process = kernel.find_process(id);
    if (!process) return entries;
    for (const auto& [descriptor, entry] : process->descriptors.entries) {
      const InodePtr link = made_up_link(entry.description->name());
      link->description = entry.description;
      entries[to_string(descriptor)] = link;
    }
    return entries;
  });
}

InodePtr proc_folder_of(Kernel& kernel, int id) {
  return made_up_folder([&kernel, id](Process&) -> FolderEntries {
    const Process* const process = kernel.find_process(id);
    if (!process) return {};
    const auto file = [&](std::string (*text_of)(Kernel&, const Process&)) {
      return made_up_file([&kernel, id, text_of] {
        const Process* const still = kernel.find_process(id);
        return still ? text_of(kernel, *still) : std::string();
      });
    };
    return {{"exe", made_up_link(process->program)},
            {"cwd", made_up_link(process->folder ? FileTree::path_of(*process->folder) : "/")},
            {"root", made_up_link("/")},
            {"fd", proc_descriptors_of(kernel, id)},
            {"maps", file(proc_maps_of)},
            {"stat", file(proc_stat_of)},
            {"statm", file(proc_statm_of)},
            {"status", file(proc_status_of)},
            {"cmdline", file(proc_cmdline_of)},
            {"comm", file(proc_comm_of)},
            {"limits", file(proc_limits_of)}};
  });
}

std::string proc_stat_of_machine(const Kernel& kernel) {
  const long ticks = kernel.clocks.read(CLOCK_MONOTONIC) / 10ms;
  std::string text = "cpu  0 0 0 " + to_string(ticks * kernel.setup.cpus) + " 0 0 0 0 0 0\n";
  for (std::uint32_t cpu = 0; cpu < kernel.setup.cpus; ++cpu)
    text += "cpu" + to_string(cpu) + " 0 0 0 " + to_string(ticks) + " 0 0 0 0 0 0\n";
  const Duration boot = kernel.clocks.read(CLOCK_REALTIME) - kernel.clocks.read(CLOCK_MONOTONIC);
  return text + "intr 0\nctxt 0\nbtime " + to_string(boot / 1s) + "\nprocesses 1\nprocs_running 1\nprocs_blocked 0\n";
}

std::string proc_uptime_of_machine(const Kernel& kernel) {
  const long ticks = kernel.clocks.read(CLOCK_MONOTONIC) / 10ms;
  const std::string seconds = to_string(ticks / 100) + "." + to_string(100 + ticks % 100).substr(1);
  return seconds + " " + seconds + "\n";
}

}  // namespace

void make_up_dev(FileTree& tree, const InodePtr& folder) {
  using enum Device;
  for (const auto& [name, device] :
       {std::pair{"null", Null}, {"zero", Zero}, {"full", Full}, {"random", Random}, {"urandom", Urandom}}) {
    const InodePtr inode = tree.make(S_IFCHR | 0666, Volume::MadeUp);
    inode->device = device;
    FileTree::set_entry(folder, name, inode);
  }
  for (const auto& [name, end] : {std::pair{"fd", ""}, {"stdin", "/0"}, {"stdout", "/1"}, {"stderr", "/2"}}) {
    const InodePtr link = tree.make(S_IFLNK | 0777, Volume::MadeUp);
    link->target = std::string("/proc/self/fd") + end;
    FileTree::set_entry(folder, name, link);
  }
  const InodePtr sdk = made_up_inode(S_IFCHR | 0666);
  sdk->device = Device::Sdk;
  FileTree::set_entry(folder, std::string(path_of_sdk_output.substr(path_of_sdk_output.rfind('/') + 1)), sdk);
}

void make_up_etc(FileTree& tree, Kernel& kernel, const InodePtr& folder) {
  std::string hosts = "127.0.0.1 localhost\n";
  for (const auto& [name, address] : kernel.setup.hosts) {
    for (const int shift : {24, 16, 8, 0}) hosts += to_string(address >> shift & 255) + (shift > 0 ? "." : " ");
    hosts += name + "\n";
  }
  const std::string id = to_string(user_id);
  add_made_up_text(tree, folder, "hosts", hosts);
  add_made_up_text(tree, folder, "hostname", kernel.setup.name + "\n");
  add_made_up_text(tree, folder, "resolv.conf", "nameserver 127.0.0.53\n");
  add_made_up_text(tree, folder, "host.conf", "multi on\n");
  add_made_up_text(tree, folder, "nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n");
  add_made_up_text(tree, folder, "passwd", "root:x:0:0::/root:/bin/sh\nuser:x:" + id + ":" + id + "::/data:/bin/sh\n");
  add_made_up_text(tree, folder, "group", "root:x:0:\nuser:x:" + id + ":\n");
  for (const char* const hidden : {"localtime", "timezone", "machine-id"}) FileTree::set_entry(folder, hidden, nullptr);
}

void make_up_proc(FileTree& tree, Kernel& kernel, const InodePtr& folder) {
  std::string cpus;
  for (std::uint32_t cpu = 0; cpu < kernel.setup.cpus; ++cpu)
    cpus += "processor\t: " + to_string(cpu) + "\nmodel name\t: Simulated processor\ncpu MHz\t\t: 1000.000\n" +
            "physical id\t: 0\ncore id\t\t: " + to_string(cpu) + "\ncpu cores\t: " + to_string(kernel.setup.cpus) +
            "\n\n";
  const std::string unused = to_string(made_up_memory / 4 * 3) + " kB\n";
  add_made_up_text(tree, folder, "cpuinfo", cpus);
  add_made_up_text(tree, folder, "meminfo",
                   "MemTotal:        " + to_string(made_up_memory) + " kB\nMemFree:         " + unused +
                       "MemAvailable:    " + unused + "Buffers: 0 kB\nCached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\n");
  add_made_up_text(tree, folder, "loadavg", "0.00 0.00 0.00 1/1 1\n");
  add_made_up_text(tree, folder, "sys/net/core/somaxconn", "4096\n");
  add_made_up_text(tree, folder, "sys/vm/overcommit_memory", "1\n");
  add_made_up_text(tree, folder, "net/if_inet6", "00000000000000000000000000000001 01 80 10 80       lo\n");
  folder->make_entries = [&kernel](Process& reader) {
    FolderEntries entries{{"self", made_up_link(to_string(reader.id))},
                          {"stat", made_up_file([&kernel] { return proc_stat_of_machine(kernel); })},
                          {"uptime", made_up_file([&kernel] { return proc_uptime_of_machine(kernel); })}};
    for (const Process& process : kernel.processes) entries[to_string(process.id)] = proc_folder_of(kernel, process.id);
    return entries;
  };
}

void make_up_sys(FileTree& tree, Kernel& kernel, const InodePtr& folder) {
  for (const std::string name : {"online", "possible"})
    add_made_up_text(tree, folder, "devices/system/cpu/" + name, range_of_cpus(kernel) + "\n");
}

}  // namespace faultline::nodes::os
