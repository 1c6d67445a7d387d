#include "nodes/linux/kernel/loading.hpp"

#include <sys/resource.h>

#include <cstring>
#include <stdexcept>
#include <utility>

#include "nodes/linux/calls/memory.hpp"
#include "nodes/linux/calls/timers.hpp"
#include "nodes/linux/files/file_system.hpp"
#include "nodes/linux/kernel/lifetime.hpp"
#include "nodes/linux/kernel/signals.hpp"
#include "nodes/linux/trace/tracer.hpp"

namespace faultline::nodes::os {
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
  for (SignalAction& action : process.signals->actions)
    action = {.handler = action.has_handler() ? SignalAction::by_default : action.handler};
  std::vector<int> closing;
  for (const auto& [descriptor, entry] : process.descriptors.entries)
    if (entry.closes_on_exec) closing.push_back(descriptor);
  for (const int descriptor : closing) process.descriptors.close(descriptor, process.id);
  thread.cleared_at_end = thread.robust_list = 0;
  process.signal_at_end = SIGCHLD;
  process.has_executed = true;
}

CannotStart error_of_start(const Command& command, const std::string& cause) {
  return CannotStart("cannot start \"" + command.arguments[0] + "\": " + cause);
}

std::string search_program(Kernel& kernel, Process& process, const Command& command) {
  const std::string& name = command.arguments[0];
  if (name.find('/') != std::string::npos) return name;
  std::string folders = "/usr/local/bin:/usr/bin:/bin";
  for (const std::string& variable : command.environment)
    if (variable.starts_with("PATH=")) folders = variable.substr(5);
  std::optional<std::string> forbidden;
  for (std::size_t begin = 0; begin <= folders.size() && !name.empty();) {
    const std::size_t end = std::min(folders.find(':', begin), folders.size());
    std::string path = (end == begin ? "." : folders.substr(begin, end - begin)) + "/" + name;
    begin = end + 1;
    try {
      kernel.files->find_program(process, path);
      return path;
    } catch (const Errno& error) {
      if (error.number == EACCES && !forbidden) forbidden = path;
    }
  }
  if (forbidden) return *forbidden;
  throw error_of_start(command, "it is in no folder of PATH, which is " + folders);
}

std::string why_not_runnable(int error) {
  if (error == ENOENT) return "does not exist on the machine";
  if (error == EACCES) return "is not an executable file";
  if (error == ENOEXEC) return "is neither a program for x86-64 Linux nor a script that begins with #!";
  return std::string("cannot be run: ") + std::strerror(error);
}

void start_program(Kernel& kernel, Process& process, const Command& command) {
  try {
    process.folder = kernel.files->find_folder(process, command.folder);
  } catch (const Errno&) {
    throw error_of_start(command, "the machine has no folder " + command.folder);
  }
  const std::string path = search_program(kernel, process, command);
  std::string binary = path;
  try {
    std::vector<std::string> arguments = command.arguments;
    find_binary(kernel, process, binary, arguments);
  } catch (const Errno& error) {
    throw error_of_start(command,
                         (binary == path ? "" : "its interpreter ") + binary + " " + why_not_runnable(error.number));
  }
  Thread& thread = add_thread(kernel, process, kernel.tracer->spawn(), process.id);
  process.real_id = thread.tracee.id();
  try {
    load_program(kernel, thread, path, command.arguments, command.environment);
  } catch (const Errno& error) {
    const std::string loader = error.number == ENOENT ? "the dynamic loader of " : "";
    throw error_of_start(command, loader + binary + " " + why_not_runnable(error.number));
  }
}

}  // namespace

void load_program(Kernel& kernel, Thread& thread, const std::string& path, std::vector<std::string> arguments,
                  const std::vector<std::string>& environment) {
  Process& process = thread.process;
  if (arguments.empty()) arguments.emplace_back();
  std::string binary = path;
  const FoundProgram found = find_binary(kernel, process, binary, arguments);
  const bool is_alone = count_threads(kernel, process) == 1 && thread.tracee.id() == process.real_id;
  const long result = is_alone ? kernel.tracer->execute(thread, found.real_path, arguments, environment)
                               : execute_in_new_process(kernel, thread, found.real_path, arguments, environment);
  if (result != 0) throw Errno{static_cast<int>(-result)};
  forget_old_program(thread);
  process.program = found.path;
  process.name = last_part_of_path(found.path);
  process.arguments = std::move(arguments);
  thread.name = last_part_of_path(path).substr(0, 15);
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

}  // namespace faultline::nodes::os
