#include "kernel/ptrace/backtrace.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "kernel/elf/demangle.hpp"
#include "kernel/ptrace/unwind.hpp"

namespace faultline::kernel {
namespace {

constexpr int most_named_callers = 4;  // an unoptimized std::lock_guard is three calls above pthread_mutex_lock
constexpr Address scanned_stack_bytes = 3 * MemoryRegion::page;  // a frame with a page-sized buffer fits
constexpr std::size_t longest_function_name = 100;               // that of a template can fill a screen

const MemoryRegion* region_containing(const std::vector<MemoryRegion>& regions, Address address) {
  const auto region = std::ranges::upper_bound(regions, address, {}, &MemoryRegion::to);
  return region != regions.end() && region->from <= address ? &*region : nullptr;
}

std::vector<Address> top_of_stack(const Tracee& tracee) {
  const Address top = tracee.registers.rsp, page = top - top % MemoryRegion::page;
  std::vector<Address> words;
  read_region(tracee, {page, page + scanned_stack_bytes}, Pages::All, [&](Address from, std::string_view bytes) {
    for (std::size_t at = std::max(top, from) - from; at < bytes.size(); at += sizeof(Address))
      bytes.copy(reinterpret_cast<char*>(&words.emplace_back()), sizeof(Address), at);
  });
  return words;
}

/// Whether the instruction that ends at `end` calls the function: directly, through the GOT, or through the PLT.
bool follows_call_of(const Tracee& tracee, Address end, Address function) {
  constexpr std::string_view call_direct = "\xe8", call_indirect = "\xff\x15", jump_indirect = "\xff\x25";
  constexpr std::string_view endbr64 = "\xf3\x0f\x1e\xfa", bnd = "\xf2";
  constexpr Address displacement = sizeof(std::int32_t);
  const auto operand_before = [&](Address next) { return next + tracee.get<std::int32_t>(next - displacement); };
  try {
    const std::string opcode = tracee.read(end - displacement - call_indirect.size(), call_indirect.size());
    if (opcode == call_indirect) return tracee.get<Address>(operand_before(end)) == function;
    if (!opcode.ends_with(call_direct)) return false;
    Address target = operand_before(end);
    if (target == function) return true;
    for (const std::string_view prefix : {endbr64, bnd})
      if (tracee.read(target, prefix.size()) == prefix) target += prefix.size();
    return tracee.read(target, jump_indirect.size()) == jump_indirect &&
           tracee.get<Address>(operand_before(target + jump_indirect.size() + displacement)) == function;
  } catch (const Errno&) {
    return false;
  }
}

std::string cut_name(const std::string& name) {
  return name.size() > longest_function_name ? name.substr(0, longest_function_name) + "..." : name;
}

std::string source_name_of(const std::string& symbol) {
  const std::string name = demangle(symbol);
  return name == symbol ? name : cut_name(name);
}

}  // namespace

std::string Backtracer::host_path_of(const std::string& mapped_path) const {
  const std::string stored = store_.name_of(mapped_path);
  return std::filesystem::path(store_.path()) / (stored.empty() ? mapped_path : store_.locate(stored));
}

std::string Backtracer::line_of_call(Address return_address, const MemoryRegion* code) const {
  if (!code || !code->has_file()) return {};
  return source_line_at(host_path_of(code->path), return_address - 1 - code->from + code->offset);
}

const std::vector<Backtracer::Symbol>& Backtracer::symbols_of(const std::string& mapped_path) {
  const std::string stored = store_.name_of(mapped_path);
  const auto [entry, is_new] = symbols_.try_emplace(stored.empty() ? mapped_path : stored);
  std::vector<Symbol>& symbols = entry->second;
  if (!is_new) return symbols;
  std::ifstream file(host_path_of(mapped_path), std::ios::binary);
  ElfFile elf(file);
  const auto add = [&](std::string_view name, std::uint64_t offset, std::uint64_t size) {
    if (size > 0 && !name.empty()) symbols.push_back({offset, size, std::string(name)});
  };
  elf.for_each_symbol(add);
  if (!std::ranges::contains(elf.sections(), Elf64_Word{SHT_SYMTAB}, &Elf64_Shdr::sh_type))
    elf.for_each_go_function(add);
  // The last of several aliases is found, and the shortest is usually the public one.
  std::ranges::stable_sort(symbols, [](const Symbol& a, const Symbol& b) {
    return a.offset != b.offset ? a.offset < b.offset : a.name.size() > b.name.size();
  });
  return symbols;
}

std::optional<Backtracer::Frame> Backtracer::frame_at(Address address, const MemoryRegion* code) {
  if (!code || !code->has_file() || code->is_shared) return {};
  const std::vector<Symbol>& symbols = symbols_of(code->path);
  const std::uint64_t offset = address - code->from + code->offset;
  const auto next = std::ranges::upper_bound(symbols, offset, {}, &Symbol::offset);
  if (next == symbols.begin()) return {};
  const Symbol& symbol = *std::prev(next);
  const std::uint64_t inside = offset - symbol.offset;
  if (inside >= symbol.size) return {};
  return Frame{address - inside, fmt::format("{}+{:#x}", cut_name(demangle(symbol.name)), inside), symbol.name};
}

const std::string& Backtracer::describe_caller(const Tracee& tracee, Address address) {
  std::string& text = callers_[{tracee.id(), address}];
  if (!text.empty()) return text;
  const std::vector<MemoryRegion> regions = regions_of(tracee);
  const MemoryRegion* const code = region_containing(regions, address);
  text = line_of_call(address, code);
  if (text.empty()) text = frame_at(address, code).value_or(Frame{0, fmt::format("{:#x}", address)}).text;
  return text;
}

std::string Backtracer::describe(const Tracee& tracee, Lines lines) {
  const std::vector<MemoryRegion> regions = regions_of(tracee);
  const Address rip = tracee.registers.rip;
  std::optional<Frame> frame = frame_at(rip, region_containing(regions, rip));
  if (!frame) return fmt::format("at {:#x}", rip);
  std::string text = "in " + frame->text;
  int callers = 0;
  for (const Address word : top_of_stack(tracee)) {
    const MemoryRegion* const code = region_containing(regions, word);
    if (!code || !code->is_executable || !follows_call_of(tracee, word, frame->function)) continue;
    frame = frame_at(word, code);
    if (!frame || callers == most_named_callers) break;
    text += (callers == 0 ? ", called from " : ", from ") + frame->text;
    if (const std::string line = lines == Lines::Yes ? line_of_call(word, code) : ""; !line.empty())
      return "at " + line;
    ++callers;
  }
  return text;
}

Backtracer::Sources& Backtracer::sources_of(const MemoryRegion& code) {
  const auto [entry, is_new] = sources_.try_emplace(host_path_of(code.path));
  if (!is_new) return entry->second;
  std::ifstream file(entry->first, std::ios::binary);
  entry->second.go = ElfFile(file).go_table();
  return entry->second;
}

const std::vector<StackFrame>& Backtracer::source_frames_at(Address address, const MemoryRegion& code) {
  Sources& sources = sources_of(code);
  const std::uint64_t offset = address - code.from + code.offset;
  std::vector<StackFrame>& frames = sources.known[offset];
  if (!frames.empty()) return frames;
  if (const auto [file, line] = sources.go.line_at(offset); !file.empty()) {
    frames = {{.file = file, .line = line}};
  } else {
    if (!sources.dwarf) sources.dwarf.emplace(host_path_of(code.path));
    frames = sources.dwarf->frames_at(offset);
  }
  frames.back().function = frame_at(address, &code).value_or(Frame{}).symbol;
  for (StackFrame& frame : frames) {
    frame.function = source_name_of(frame.function);
    frame.binary = std::filesystem::path(code.path).filename();
    frame.offset = offset;
  }
  return frames;
}

std::vector<StackFrame> Backtracer::stack_of(const Tracee& tracee) {
  const std::vector<MemoryRegion> regions = regions_of(tracee);
  const auto is_binary = [](const MemoryRegion* r) { return r && r->is_executable && r->has_file() && !r->is_shared; };
  std::map<Address, std::string> binaries;
  for (const MemoryRegion* start = nullptr; const MemoryRegion& region : regions) {
    if (region.offset == 0 && (!start || start->path != region.path)) start = &region;
    if (is_binary(&region) && start && start->path == region.path) binaries[start->from] = host_path_of(region.path);
  }
  const Address rip = tracee.registers.rip;
  const MemoryRegion* const top = region_containing(regions, rip);
  const bool is_go = is_binary(top) && !sources_of(*top).go.line_at(rip - top->from + top->offset).first.empty();
  std::vector<StackFrame> stack;
  std::vector<Address> calls = is_go ? unwind_by_frame_pointers(tracee) : unwind_by_tables(tracee, binaries);
  // A leaf of Go has no frame, so its return address is on top of the stack.
  if (const auto words = is_go ? top_of_stack(tracee) : std::vector<Address>(); !words.empty())
    if (const auto leaf = frame_at(rip, top); leaf && follows_call_of(tracee, words.front(), leaf->function))
      calls.insert(calls.begin() + 1, words.front() - 1);
  for (const Address call : calls) {
    const MemoryRegion* const code = region_containing(regions, call);
    if (is_binary(code)) std::ranges::copy(source_frames_at(call, *code), std::back_inserter(stack));
    else if (stack.empty()) stack.push_back({.offset = call});  // generated code, the vDSO, or a wild jump
  }
  return stack;
}

}  // namespace faultline::kernel
