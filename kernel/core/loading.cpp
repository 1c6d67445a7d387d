#include "kernel/core/loading.hpp"

#include <sys/resource.h>

#include <cstring>
#include <stdexcept>
#include <utility>

#include <filesystem>
#include "kernel/calls/memory.hpp"
#include "kernel/calls/timers.hpp"
#include "kernel/core/lifetime.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/ptrace/tracer.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/shell_path.hpp"

namespace faultline::kernel {
namespace {

std::string last_part_of_path(const std::string& path) { return path.substr(path.rfind('/') + 1); }

/// The interpreter in a line such as "#!/bin/sh -e", and its one argument if it has one.
std::vector<std::string> interpreter_of_script(const std::string& first_bytes) {
  constexpr std::string_view blanks = " \t";
  std::string line = first_bytes.substr(2, first_bytes.find_first_of(std::string_view("\n\0", 2)) - 2);
  line.erase(line.find_last_not_of(blanks) + 1);
  line.erase(0, line.find_first_not_of(blanks));
  if (line.empty()) throw Errno{ENOEXEC};
  const std::size_t end = line.find_first_of(blanks);
  if (end == std::string::npos) return {line};
  return {line.substr(0, end), line.substr(line.find_first_not_of(blanks, end))};
}

/// Follows the lines "#!", and changes the arguments for them. After an error, `path` is the file that has caused it.
FoundProgram find_binary(Kernel& kernel, Process& process, std::string& path, std::vector<std::string>& arguments) {
  constexpr int most_scripts = 5;
  for (int scripts = 0; scripts <= most_scripts; ++scripts) {
    FoundProgram found = kernel.files->find_program(process, path);
    if (const std::string& on_host = found.file->bytes->host_path(); !on_host.empty())
      kernel.files->parts().programs.emplace(path.starts_with('/') ? path : found.path, on_host);
    if (found.first_bytes.starts_with("\177ELF")) return found;
    if (!found.first_bytes.starts_with("#!")) throw Errno{ENOEXEC};
    const std::vector<std::string> interpreter = interpreter_of_script(found.first_bytes);
    arguments[0] = path;
    arguments.insert(arguments.begin(), interpreter.begin(), interpreter.end());
    path = interpreter[0];
  }
  throw Errno{ELOOP};
}

bool copy_real_stack_limit(pid_t from, pid_t to) {
  rlimit limit{};
  return prlimit(from, RLIMIT_STACK, nullptr, &limit) == 0 && prlimit(to, RLIMIT_STACK, &limit, nullptr) == 0;
}

/// The other threads may be stopped anywhere, so they cannot be made to exit. The program gets a new real process.
long execute_in_new_process(Kernel& kernel, Thread& thread, const std::string& real_path,
                            const std::vector<std::string>& arguments, const std::vector<std::string>& environment) {
  const SignalSet mask = mask_of(thread);
  const Tracee old = thread.tracee;
  try {
    thread.tracee = kernel.tracer->spawn();
  } catch (const std::runtime_error& error) {
    kernel.note_gap(std::string("the host could not start a process: ") + error.what());
    return -ENOMEM;
  }
  Process& process = thread.process;
  const pid_t old_id = std::exchange(process.real_id, thread.tracee.id());
  if (!copy_real_stack_limit(old_id, process.real_id))
    kernel.note_gap("the host did not let " + process.name + " keep the limit of its stack in execve");
  const long result = kernel.tracer->execute(thread, real_path, arguments, environment);
  process.real_id = old_id;
  if (result != 0) {
    ::kill(thread.tracee.id(), SIGKILL);
    thread.tracee.wait_for_end();
    thread.tracee = old;
    return result;
  }
  add_thread(kernel, process, old, thread.id).robust_list = thread.robust_list;  // so that it ends like the others
  end_real_process(kernel, process, &thread);
  process.real_id = thread.tracee.id();
  thread.id = process.id;
  thread.signals->really_pending = 0;
  thread.signals->known_mask.reset();
  set_mask(thread, mask);
  return 0;
}

void forget_old_program(Thread& thread) {
  Process& process = thread.process;
  forget_memory(process);
  forget_posix_timers(process);
  process.aio_contexts.clear();
  for (SignalAction& action : process.signals->actions)
    action = {.handler = action.has_handler() ? SignalAction::by_default : action.handler};
  std::vector<int> closing;
  for (const auto& [descriptor, entry] : process.descriptors.entries)
    if (entry.closes_on_exec) closing.push_back(descriptor);
  for (const int descriptor : closing) process.descriptors.close(descriptor, process.id);
  thread.cleared_at_end = thread.robust_list = 0;
  process.signal_at_end = SIGCHLD;
  process.has_executed = true;
  process.credentials.execute();
}

/// execve has put the real path behind the arguments and the environment, where AT_EXECFN points.
void replace_executed_path(const Tracee& tracee, const Process& process) {
  try {
    auto address = tracee.get<Address>(tracee.registers.rsp + sizeof(Address));
    for (const auto* texts : {&process.arguments, &process.environment})
      for (const std::string& text : *texts) address += std::strlen(text.c_str()) + 1;
    tracee.write(address, process.program + '\0');
  } catch (const Errno&) {
    return;  // the tracer has killed a program that it cannot run, and has reported that
  }
}

/// Messages name a project file by its host path, which is the one that the user knows.
std::string path_for_user(const Kernel& kernel, const std::string& path) {
  const std::filesystem::path on_host = host_path_of(path, kernel.setup.here);
  return on_host == path ? path : on_host.lexically_normal().string();
}

CannotStart error_of_start(const Kernel& kernel, const Command& command, const std::string& cause) {
  return CannotStart("cannot start \"" + path_for_user(kernel, command.arguments[0]) + "\": " + cause);
}

std::string search_program(Kernel& kernel, Process& process, const Command& command) {
  const std::string& name = command.arguments[0];
  if (name.contains('/')) return name;
  std::string list(standard_search_path);
  for (const std::string& variable : command.environment)
    if (variable.starts_with("PATH=")) list = variable.substr(5);
  std::vector<std::string> folders = split_search_path(list.empty() ? "." : list);
  std::optional<std::string> forbidden;
  for (const std::string& folder : folders) {
    std::string path = (folder.empty() ? "." : folder) + "/" + name;
    try {
      kernel.files->find_program(process, path);
      return path;
    } catch (const Errno& error) {
      if (error.number == EACCES && !forbidden && !name.empty()) forbidden = path;
    }
  }
  if (forbidden) return *forbidden;
  if (list == default_search_path) folders = kernel.setup.search_path;
  for (std::string& folder : folders) folder = path_for_user(kernel, folder);
  const std::string root = kernel.setup.snapshot + kernel.setup.root, inside = root == "/" ? "" : " inside " + root;
  throw error_of_start(kernel, command,
                       "it is in no directory of PATH, which is " + join_search_path(folders) + inside);
}

std::string why_not_runnable(int error) {
  if (error == ENOENT) return "does not exist on the machine";
  if (error == EACCES) return "is not an executable file";
  if (error == ENOEXEC) return "is neither a program for x86-64 Linux nor a script that begins with #!";
  return std::string("cannot be run: ") + std::strerror(error);
}

void start_program(Kernel& kernel, Process& process, Command command) {
  try {
    process.folder = kernel.files->find_folder(process, command.folder);
  } catch (const Errno&) {
    throw error_of_start(kernel, command, "the machine has no directory " + command.folder);
  }
  std::string path = search_program(kernel, process, command);
  kernel.files->parts().tree.search_path.reveal(path, command.arguments, command.environment);
  std::string binary = path;
  try {
    std::vector<std::string> arguments = command.arguments;
    find_binary(kernel, process, binary, arguments);
  } catch (const Errno& error) {
    throw error_of_start(kernel, command,
                         (binary == path ? "" : "its interpreter ") + path_for_user(kernel, binary) + " " +
                             why_not_runnable(error.number));
  }
  Thread& thread = add_thread(kernel, process, kernel.tracer->spawn(), process.id);
  process.real_id = thread.tracee.id();
  try {
    load_program(kernel, thread, path, command.arguments, command.environment);
  } catch (const Errno& error) {
    const std::string loader = error.number == ENOENT ? "the dynamic loader of " : "";
    throw error_of_start(kernel, command,
                         loader + path_for_user(kernel, binary) + " " + why_not_runnable(error.number));
  }
}

}  // namespace

void load_program(Kernel& kernel, Thread& thread, const std::string& path, std::vector<std::string> arguments,
                  std::vector<std::string> environment) {
  Process& process = thread.process;
  if (arguments.empty()) arguments.emplace_back();
  std::string binary = path;
  kernel.files->parts().tree.search_path.reveal(binary, arguments, environment);
  const FoundProgram found = find_binary(kernel, process, binary, arguments);
  const std::string real_path = kernel.files->prepare_to_execute(process, found);
  const bool is_alone = count_threads(kernel, process) == 1 && thread.tracee.id() == process.real_id;
  const bool has_traps = thread.tracee.traps != nullptr;
  const long result = is_alone ? kernel.tracer->execute(thread, real_path, arguments, environment)
                               : execute_in_new_process(kernel, thread, real_path, arguments, environment);
  if (result != 0) throw Errno{static_cast<int>(-result)};
  forget_old_program(thread);
  process.program = found.path;
  process.name = last_part_of_path(found.path);
  process.arguments = std::move(arguments);
  process.environment = std::move(environment);
  replace_executed_path(thread.tracee, process);
  thread.name = last_part_of_path(path).substr(0, 15);
  if (has_traps) kernel.tracer->trap_functions(thread);
}

Process& start_process(Kernel& kernel, const Command& command) {
  if (command.arguments.empty()) throw CannotStart("cannot start a command that names no program");
  Process& process = add_process(kernel);
  try {
    start_program(kernel, process, command);
  } catch (const std::runtime_error&) {
    process.status = SIGKILL;
    reap_ended_processes(kernel);
    throw;
  }
  process.is_first = true;
  return process;
}

}  // namespace faultline::kernel
