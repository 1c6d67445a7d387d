// Opens and reads the files that a command names. files.hpp declares the functions.
#include <sys/stat.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <iostream>

#include "run/files/files.hpp"
#include "run/files/output_guard.hpp"
#include "sim/core/confinement.hpp"

namespace faultline {
namespace {

/// Far more than a scenario may have, so that the reader of scenarios can say what is wrong with a large one.
constexpr std::size_t most_bytes = std::size_t{64} << 20;

Problem unreadable(const std::string& file, const std::string& why) {
  return {file, 0, 0, {}, "cannot be read: " + why};
}

}  // namespace

std::variant<std::unique_ptr<std::istream>, Problem> open_file(const std::string& file) {
  if (const auto why = why_forbidden(file)) return unreadable(file, *why);
  note_input(file);
  if (file == "-") return std::make_unique<std::istream>(std::cin.rdbuf());
  struct stat about{};
  if (stat(file.c_str(), &about) != 0) return unreadable(file, std::strerror(errno));
  if (S_ISDIR(about.st_mode)) return unreadable(file, "it is a directory");
  std::unique_ptr<std::istream> in = std::make_unique<std::ifstream>(file, std::ios::binary);
  if (!*in) return unreadable(file, std::strerror(errno));
  return in;
}

std::variant<std::string, Problem> read_file(const std::string& file) {
  auto opened = open_file(file);
  if (auto* problem = std::get_if<Problem>(&opened)) return std::move(*problem);
  std::istream& in = *std::get<0>(opened);
  std::string text;
  char piece[1 << 16];
  while (in) {
    in.read(piece, sizeof piece);
    text.append(piece, static_cast<std::size_t>(in.gcount()));
    if (text.size() > most_bytes)
      return unreadable(file_name(file),
                        "it is over 64 MiB, which is the limit for any file; a scenario may have 16 MiB");
  }
  if (in.bad()) return unreadable(file_name(file), std::strerror(errno));
  return text;
}

std::string file_name(const std::string& file) { return file == "-" ? "<stdin>" : file; }

}  // namespace faultline
