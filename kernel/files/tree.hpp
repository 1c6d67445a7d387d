// tree.hpp: the folders of a machine, and the search for a path in them. It only reads the host.
#pragma once
#include <set>

#include "kernel/core/kernel.hpp"
#include "kernel/files/inode.hpp"
#include "kernel/files/search_path.hpp"
#include "sim/scenario/machines/host_view.hpp"

namespace faultline::kernel {

/// Where a path leads.
struct PathEnd {
  InodePtr folder{};       ///< null if the path ends at a descriptor
  std::string name{};      ///< in the folder. It may be "." or "..", and is empty for the root
  InodePtr inode{};        ///< null if the folder has no such name
  bool has_slash = false;  ///< at its end
  /// In place of the inode, if a descriptor of a pipe, a socket or the like was named.
  std::shared_ptr<Description> description{};

  bool exists() const { return inode || description; }
  bool has_plain_name() const { return folder && !name.empty() && name != "." && name != ".."; }
};

/// What a search does with a symbolic link at the end of the path.
enum class LastLink : std::uint8_t {
  Follow,
  Keep,  ///< unless a slash follows it
  Name,  ///< the call is about the name: it is never followed, and a slash is not checked
};

class FileTree {
 public:
  FileTree(Kernel& kernel, Store& store)
      : search_path(*this, kernel),
        kernel_(kernel),
        store_(store),
        host_(kernel.setup.snapshot) {}

  InodePtr root;
  std::set<std::string> listed_host_folders;  ///< their names are an input of the run
  std::set<std::string> omitted_files;        ///< the host files whose content a snapshot lacks
  SearchPath search_path;

  /// A tree as it is at the first start. Throws std::runtime_error. files/layout.cpp defines it.
  InodePtr lay_out();
  void empty_tmpfs();
  /// A new inode without a name.
  InodePtr make(mode_t, Volume);
  InodePtr make_text_file(std::string text, Volume);
  /// Null unless the host has a regular file, a folder or a symbolic link there. Without a number, it gets the next
  /// one.
  InodePtr import(const std::string& host_path, Volume, std::optional<std::uint64_t> number = {});
  timespec now() const { return to_timespec(kernel_.clocks.read(CLOCK_REALTIME)); }

  /// `reader` may be null outside of /proc.
  InodePtr find(const InodePtr& folder, std::string_view name, Process* reader);
  FolderEntries list(const InodePtr& folder, Process* reader);
  /// A relative path begins at `start`. Throws Errno if the folder of the last name cannot be reached.
  PathEnd search(InodePtr start, std::string_view path, LastLink, Process* reader);
  /// A relative path begins at the current folder.
  PathEnd search(Process&, std::string_view path, LastLink);
  InodePtr parent_of(const InodePtr& folder) const;
  /// If the regular file is a bytecode cache of the host, adapts it to the fixed time
  /// (sim/scenario/machines/python_bytecode.hpp).
  void restamp_bytecode(const InodePtr& file);

  /// Null removes the name. This counts the links, and the disk does not see it.
  static void set_entry(const InodePtr& folder, const std::string& name, const InodePtr&);
  /// An inode number that does not depend on other files. It is above all counted numbers, and a double can hold it.
  static std::uint64_t number_of_entry(const Inode& folder, std::string_view name);
  static std::string path_of(const Inode&);
  static std::string path_of(const PathEnd&);

 private:
  InodePtr make(mode_t, Volume, std::uint64_t number);
  PathEnd search(InodePtr start, std::string_view path, LastLink, Process* reader, int& links_left);
  void place(const InodePtr& folder, const std::string& name, const InodePtr&);
  void place(const std::string& path, const InodePtr&);
  void make_parents(const std::string& path);
  /// Hides what is at the path.
  void mount(const std::string& path, const InodePtr& directory);
  /// Gives the directory an entry for a host file. Returns null if the host has none at this path.
  InodePtr import_entry(const InodePtr& folder, const std::string& name, const std::string& host_path);
  bool matches_bytecode_stamp(const FileBytes& source, std::uint32_t stamp) const;
  void show_host_path(const std::string& path);
  void mount_project(const std::string& here);
  void bind_at_host_path(const InodePtr& directory, const std::string& host_path);

  Kernel& kernel_;
  Store& store_;
  HostView host_;
  std::uint64_t count_ = 1;
  std::map<std::string, InodePtr> tmpfs_;  // of the latest lay_out(), by path
};

}  // namespace faultline::kernel
