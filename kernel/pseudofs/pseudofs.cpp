#include "kernel/pseudofs/pseudofs.hpp"

#include <bit>
#include <cstdarg>
#include <cstdio>

namespace faultline::kernel {
namespace {

InodePtr instantiate_node(const PseudoNode& node) {
  auto inode = std::make_shared<Inode>();
  inode->volume = Volume::MadeUp;
  inode->accessed = inode->modified = inode->changed = timespec{first_boot.count(), 0};
  node.initialize(*inode);
  return inode;
}

}  // namespace

PseudoNode::PseudoNode(const std::string& line) : PseudoNode(text(line + "\n")) {}

PseudoNode PseudoNode::text(const std::string& content) {
  return file([content] { return content; });
}

PseudoNode PseudoNode::file(const std::function<std::string()>& read,
                            const std::function<void(std::string_view)>& write) {
  return PseudoNode([read, write](Inode& inode) {
    inode.mode = S_IFREG | (write ? 0644 : 0444);
    inode.make_text = read;
    inode.take_text = write;
  });
}

PseudoNode PseudoNode::link(const std::string& target, const std::weak_ptr<Description>& description) {
  return PseudoNode([target, description](Inode& inode) {
    inode.mode = S_IFLNK | 0777;
    inode.target = target;
    inode.description = description;
  });
}

PseudoNode PseudoNode::directory(const std::function<PseudoNodes()>& list) {
  return PseudoNode([list](Inode& inode) {
    inode.mode = S_IFDIR | 0555;
    inode.make_entries = [list](Process&) { return instantiate(list()); };
  });
}

FolderEntries instantiate(const PseudoNodes& nodes) {
  FolderEntries entries;
  std::map<std::string, PseudoNodes> directories;
  for (const auto& [path, node] : nodes) {
    const std::size_t slash = path.find('/');
    if (slash == std::string::npos) entries[path] = instantiate_node(node);
    else directories[path.substr(0, slash)].emplace(path.substr(slash + 1), node);
  }
  for (auto& [name, children] : directories) {
    const auto shared = std::make_shared<PseudoNodes>(std::move(children));
    entries[name] = instantiate_node(PseudoNode::directory([shared] { return *shared; }));
  }
  return entries;
}

std::string string_printf(const char* format, ...) {
  std::va_list arguments;
  va_start(arguments, format);
  char* text = nullptr;
  const int size = vasprintf(&text, format, arguments);
  va_end(arguments);
  if (size < 0) throw std::bad_alloc();
  const std::unique_ptr<char, void (*)(void*)> owner(text, std::free);
  return {text, static_cast<std::size_t>(size)};
}

CpuSet all_cpus(const Kernel& kernel) {
  return kernel.setup.cpus >= 64 ? ~CpuSet{0} : (CpuSet{1} << kernel.setup.cpus) - 1;
}

std::string cpu_list_text(CpuSet cpus) {
  std::string text;
  while (cpus != 0) {
    const int first = std::countr_zero(cpus);
    const int last = first + std::countr_one(cpus >> first) - 1;
    text += (text.empty() ? "" : ",") + std::to_string(first);
    if (last > first) text += string_printf("-%d", last);
    cpus &= ~CpuSet{1} << last;
  }
  return text;
}

std::string cpu_mask_text(CpuSet cpus) {
  return cpus >> 32 == 0 ? string_printf("%lx", cpus) : string_printf("%lx,%08lx", cpus >> 32, cpus & UINT32_MAX);
}

}  // namespace faultline::kernel
