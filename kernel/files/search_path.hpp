// search_path.hpp: a PATH that finds what the user's shell finds, without naming the directories that a run never uses.
//
// Any entry of PATH would change a run, through the size of the environment and the failed lookups. So PATH contains
// /.path/0, a *union* of the shell's directories, in which each name is a link to the first program with that name.
//
// A program may look for its own directory in PATH: Python to find its virtual environment, and a wrapper to find the
// program that it wraps. So when a program is executed through a union, the union is split in its PATH:
// "/.path/0" becomes "/.path/1:/venv/bin:/.path/2", which preserves the order of all directories.
//
// A script may also derive a path from one that it found, as in "$(dirname $(which tool))/../lib". Such a path is
// resolved from the real directory of a file found. If it exists for several of them, the lookup is unsupported.
#pragma once
#include <span>
#include "kernel/core/kernel.hpp"
#include "kernel/files/inode.hpp"

namespace faultline::kernel {

class FileTree;

class SearchPath {
 public:
  static constexpr std::string_view location = "/.path";

  SearchPath(FileTree&, Kernel&);

  /// Makes the unions appear in the directory at `location`.
  void mount(const InodePtr& directory);
  /// If `path` is in a union, changes the arguments of execve as if PATH had named the program's directory.
  void reveal(std::string& path, std::vector<std::string>& arguments, std::vector<std::string>& environment);
  /// Returns the real directory in which a relative path continues that leaves a union or `location`, or null.
  InodePtr directory_behind(const Inode& directory, std::string_view path) const;
  /// Reports a gap if a program lists a union, whose entries would depend on unused directories.
  void note_listing(const Inode& directory) const;

 private:
  using Directories = std::span<const std::string>;
  struct Union {
    Directories directories;
    bool is_last;                                 ///< the standard directories follow it in PATH
    std::map<std::string, std::string> splits{};  ///< what replaces it in PATH, by the revealed directory
  };

  /// Returns the path of the new union.
  std::string add_union(Directories, bool is_last);
  void note_unsupported(const std::string& action) const;
  InodePtr inode_at(const std::string& path) const;
  Directories::iterator find_file(Directories, std::string_view name, mode_t permission) const;
  /// Returns the target of the union's link with this name, or "" if there is none.
  std::string target_of(const Union&, std::string_view name) const;

  FileTree& tree_;
  Kernel& kernel_;
  std::vector<std::string> directories_;
  std::map<std::string, Union> unions_;       ///< by path
  std::map<std::string, bool> was_executed_;  ///< for the target of each link that was looked up
  mutable int nested_lookups_ = 0;
};

}  // namespace faultline::kernel
