#include "kernel/files/search_path.hpp"

#include "kernel/files/tree.hpp"
#include "sim/scenario/machines/shell_path.hpp"

namespace faultline::kernel {
namespace {

InodePtr make_unlisted_entry(const InodePtr& directory, std::string_view name, mode_t mode) {
  auto inode = std::make_shared<Inode>();
  inode->number = FileTree::number_of_entry(*directory, name);
  inode->volume = Volume::MadeUp;
  inode->mode = mode;
  inode->links = 1;
  inode->parent = inode->kept_parent = directory;
  inode->name = name;
  return inode;
}

}  // namespace

SearchPath::SearchPath(FileTree& tree, Kernel& kernel)
    : tree_(tree),
      kernel_(kernel),
      directories_(kernel.setup.search_path) {
  std::erase_if(directories_, [](const std::string& directory) { return directory.starts_with(location); });
  add_union(directories_, true);
}

std::string SearchPath::add_union(Directories directories, bool is_last) {
  std::string path = std::string(location) + "/" + std::to_string(unions_.size());
  unions_.emplace(path, Union{directories, is_last});
  return path;
}

InodePtr SearchPath::inode_at(const std::string& path) const {
  if (nested_lookups_ == 2) return nullptr;  // a link in a searched directory may lead back into a union
  ++nested_lookups_;
  InodePtr inode;
  try {
    inode = tree_.search(tree_.root, path, LastLink::Follow, nullptr).inode;
  } catch (const Errno&) {
    inode = nullptr;
  }
  --nested_lookups_;
  return inode;
}

SearchPath::Directories::iterator SearchPath::find_file(Directories directories, std::string_view name,
                                                        mode_t permission) const {
  return std::ranges::find_if(directories, [&](const std::string& directory) {
    const InodePtr file = inode_at((directory + "/").append(name));
    return file && file->is_regular() && (file->mode & permission) != 0;
  });
}

std::string SearchPath::target_of(const Union& searched, std::string_view name) const {
  static const std::vector<std::string> standard_directories = split_search_path(standard_search_path);
  auto found = find_file(searched.directories, name, S_IXUSR);
  if (found == searched.directories.end()) found = find_file(searched.directories, name, S_IRUSR);  // for `source`
  if (found == searched.directories.end()) return {};
  // Where the rest of PATH finds the same program, it keeps its usual path.
  const Directories rest = searched.is_last ? standard_directories : Directories();
  const auto usual = find_file(rest, name, S_IXUSR);
  if (usual != rest.end() && inode_at(*usual) == inode_at(*found)) return {};
  return (*found + "/").append(name);
}

void SearchPath::mount(const InodePtr& directory) {
  directory->find_entry = [this, parent = std::weak_ptr(directory)](std::string_view number) -> InodePtr {
    const auto found = unions_.find(std::string(location).append("/").append(number));
    if (found == unions_.end()) return nullptr;
    InodePtr inode = make_unlisted_entry(parent.lock(), number, S_IFDIR | 0555);
    inode->find_entry = [this, found, self = std::weak_ptr(inode)](std::string_view name) -> InodePtr {
      InodePtr link = make_unlisted_entry(self.lock(), name, S_IFLNK | 0777);
      link->target = target_of(found->second, name);
      if (link->target.empty()) return nullptr;
      was_executed_[link->target] = false;
      return link;
    };
    return inode;
  };
}

InodePtr SearchPath::directory_behind(const Inode& directory, std::string_view path) const {
  const std::string start = FileTree::path_of(directory), rest(path), name = rest.substr(0, rest.find('/'));
  const bool is_union = unions_.contains(start);
  if (!is_union && start != location) return nullptr;  // a shell's `cd` shortens "/.path/0/.." to `location`
  // Missing files rank last: they may be about to be created. So do executed programs, which know their real paths.
  std::map<std::pair<bool, bool>, std::set<InodePtr>> by_rank;
  for (const auto& [file, was_executed] : std::map(was_executed_)) {  // lookups may change the original
    const std::string real = file.substr(0, file.rfind('/')) + (is_union ? "/" : "/../");
    const InodePtr first = inode_at(real + name);
    if (first && (!is_union || first->is_folder()))
      by_rank[{!inode_at(real + rest), was_executed}].insert(inode_at(real));
  }
  if (by_rank.empty()) return nullptr;
  const auto& best = by_rank.begin()->second;
  if (best.size() == 1) return *best.begin();
  note_unsupported("used " + start + "/" + rest + ", which fits several directories of PATH");
  throw Errno{ENOENT};
}

void SearchPath::note_listing(const Inode& directory) const {
  if (directory.find_entry && unions_.contains(FileTree::path_of(directory)))
    note_unsupported("listed " + FileTree::path_of(directory) + ", which stands for several directories of PATH");
}

void SearchPath::note_unsupported(const std::string& action) const {
  kernel_.note_gap("a program " + action, R"(call realpath on the program's path first, or set PATH in "environment")");
}

void SearchPath::reveal(std::string& path, std::vector<std::string>& arguments, std::vector<std::string>& environment) {
  const std::size_t slash = path.rfind('/');
  const auto found = unions_.find(path.substr(0, slash));
  if (found == unions_.end()) return;
  auto& [union_path, searched] = *found;
  const std::string name = path.substr(slash + 1), target = target_of(searched, name);
  const auto directory = find_file(searched.directories, name, S_IXUSR);
  if (target.empty() || directory == searched.directories.end()) return;
  was_executed_[target] = true;
  if (arguments.front() == path) arguments.front() = target;
  path = target;

  std::string& split = searched.splits[*directory];
  if (split.empty())
    split = join_search_path({add_union({searched.directories.begin(), directory}, false), *directory,
                              add_union({directory + 1, searched.directories.end()}, searched.is_last)});
  constexpr std::string_view assignment = "PATH=";
  for (std::string& variable : environment) {
    if (!variable.starts_with(assignment)) continue;
    std::vector<std::string> entries = split_search_path(variable.substr(assignment.size()));
    std::ranges::replace(entries, union_path, split);
    variable = std::string(assignment) + join_search_path(entries);
  }
}

}  // namespace faultline::kernel
