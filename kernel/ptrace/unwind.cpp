#include "kernel/ptrace/unwind.hpp"

#include <elfutils/libdwfl.h>

#include <array>
#include <utility>

namespace faultline::kernel {
namespace {

constexpr std::size_t most_frames = 40;  // enough to get from a syscall to the handler of a request

}  // namespace

std::vector<Address> unwind_by_frame_pointers(const Tracee& tracee) {
  std::vector<Address> calls{tracee.registers.rip};
  try {
    for (Address frame = tracee.registers.rbp; frame != 0 && calls.size() < most_frames;) {
      calls.push_back(tracee.get<Address>(frame + sizeof(Address)) - 1);
      frame = tracee.get<Address>(frame);
    }
  } catch (const Errno&) {  // rbp is no frame pointer
    return calls;
  }
  return calls;
}

namespace {

bool read_stack_word(Dwfl* /*session*/, Dwarf_Addr address, Dwarf_Word* word, void* tracee) {
  try {
    *word = static_cast<const Tracee*>(tracee)->get<Dwarf_Word>(address);
    return true;
  } catch (const Errno&) {
    return false;
  }
}

bool give_registers(Dwfl_Thread* thread, void* tracee) {
  const user_regs_struct& r = static_cast<const Tracee*>(tracee)->registers;
  const std::array<Dwarf_Word, 17> numbered{r.rax, r.rdx, r.rcx, r.rbx, r.rsi, r.rdi, r.rbp, r.rsp, r.r8,
                                            r.r9,  r.r10, r.r11, r.r12, r.r13, r.r14, r.r15, r.rip};  // as in the psABI
  return dwfl_thread_state_registers(thread, 0, numbered.size(), numbered.data());
}

int add_frame(Dwfl_Frame* frame, void* result) {
  auto& calls = *static_cast<std::vector<Address>*>(result);
  Dwarf_Addr address = 0;
  bool is_current = false;
  if (!dwfl_frame_pc(frame, &address, &is_current)) return DWARF_CB_ABORT;
  calls.push_back(is_current ? address : address - 1);
  return calls.size() < most_frames ? DWARF_CB_OK : DWARF_CB_ABORT;
}

}  // namespace

std::vector<Address> unwind_by_tables(const Tracee& tracee, const std::map<Address, std::string>& binaries) {
  // The standard search for debug files may ask a server.
  static constexpr Dwfl_Callbacks no_debug_files{nullptr, [](auto...) { return -1; }, nullptr, nullptr};
  static constexpr Dwfl_Thread_Callbacks one_thread{
      .next_thread = [](Dwfl*, void* tracee, void** thread) { return std::exchange(*thread, tracee) ? 0 : 1; },
      .get_thread = nullptr,
      .memory_read = read_stack_word,
      .set_initial_registers = give_registers,
      .detach = nullptr,
      .thread_detach = nullptr};
  Dwfl* const session = dwfl_begin(&no_debug_files);
  for (const auto& [base, path] : binaries) dwfl_report_elf(session, path.c_str(), path.c_str(), -1, base, false);
  dwfl_report_end(session, nullptr, nullptr);
  std::vector<Address> calls;
  if (dwfl_attach_state(session, nullptr, 1, &one_thread, const_cast<Tracee*>(&tracee)))
    dwfl_getthread_frames(session, 1, add_frame, &calls);
  dwfl_end(session);
  return calls.empty() ? unwind_by_frame_pointers(tracee) : calls;
}

}  // namespace faultline::kernel
