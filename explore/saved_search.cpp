#include "explore/saved_search.hpp"

#include <filesystem>
#include <fstream>

#include "sim/core/build_id.hpp"
#include "sim/core/output_file.hpp"

namespace faultline {
namespace {

constexpr std::string_view saved_search_name = "Faultline search ";

std::optional<SavedHead> saved_head_of(const std::string& path) {
  if (!has_saved_search(path)) return {};
  SavedFile file(path, "rb");
  return read_saved_head(file);
}

/// The version in the first text of a file. It does not use read_text(), because another file may be large.
int read_saved_version(SavedFile& file) {
  const auto refuse = [&](const std::string& why) { throw std::runtime_error(file.path() + why); };
  const std::string no_search = " is not a checkpoint, or its header is corrupt: pass another file to --save";
  constexpr std::uint64_t most_digits = 4;
  std::uint64_t size = 0;
  if (file.is_at_end()) refuse(no_search);
  file.read(size);
  if (size <= saved_search_name.size() || size > saved_search_name.size() + most_digits) refuse(no_search);
  std::string text(size, '\0');
  file.read(text.data(), text.size());
  if (!text.starts_with(saved_search_name) ||
      text.find_first_not_of("0123456789", saved_search_name.size()) != std::string::npos)
    refuse(no_search);
  const int version = std::stoi(text.substr(saved_search_name.size()));
  if (version > saved_search_version)
    refuse(" is a checkpoint in a newer format: you need a later release of Faultline");
  if (version < 2) refuse(" is a checkpoint in an unsupported format version");
  return version;
}

}  // namespace

bool has_saved_search(const std::string& file) {
  return std::filesystem::exists(file) && !(std::filesystem::is_regular_file(file) && std::filesystem::is_empty(file));
}

SavedHead read_saved_head(SavedFile& file) {
  SavedHead head;
  head.version = read_saved_version(file);
  head.identity = file.read_text();
  if (!head.has_checksum()) return head;
  file.read(head.build);
  file.read(head.programs);
  file.read(head.rests_on_trust);
  return head;
}

void check_checksum(const SavedFile& file) {
  std::uint64_t checksum = 0;
  std::ifstream in(file.path(), std::ios::binary);
  const std::streamoff size = in.seekg(-static_cast<std::streamoff>(sizeof checksum), std::ios::end).tellg();
  in.read(reinterpret_cast<char*>(&checksum), sizeof checksum);
  file.check(in && checksum == hash_of_file(file.path(), static_cast<std::uint64_t>(size)),
             "its checksum is wrong, so it was modified or truncated");
}

std::string why_not_believed(const SavedHead& head, const SearchOptions& options) {
  if (!head.has_checksum()) return "an earlier release saved the checkpoint, without a checksum or build ID";
  if (head.build != build_id()) return "another build of this program saved the checkpoint";
  if (head.programs != options.programs) return "a program in the scenario has changed since the checkpoint was saved";
  return {};
}

void write_saved_search(const SearchOptions& options, bool rests_on_trust,
                        const std::function<void(SavedFile&)>& write_state) {
  OutputFile output(options.file);
  if (output.problem()) throw std::runtime_error(*output.problem());
  SavedFile file(output.path(), "wb", options.file);
  file.write_text(std::string(saved_search_name) + std::to_string(saved_search_version));
  file.write_text(options.identity);
  file.write(build_id());
  file.write(options.programs);
  file.write(std::uint8_t{rests_on_trust});
  write_state(file);
  file.flush();
  file.write(hash_of_file(output.path()));
  file.close();
  if (const auto problem = output.commit()) throw std::runtime_error(*problem);
}

std::optional<std::string> saved_identity(const std::string& file) {
  const auto head = saved_head_of(file);
  return head ? std::optional(head->identity) : std::nullopt;
}

std::string why_anew(const SearchOptions& options) {
  const auto head = saved_head_of(options.file);
  return head && !options.trusts_file ? why_not_believed(*head, options) : "";
}

std::string name_for_old_search(const std::string& file) {
  std::string name = file + ".old";
  for (int number = 2; std::filesystem::exists(std::filesystem::symlink_status(name)); ++number)
    name = file + ".old" + std::to_string(number);
  return name;
}

bool rests_on_trust(const SearchOptions& options) {
  const auto head = options.begins_anew ? std::nullopt : saved_head_of(options.file);
  if (!head) return false;
  return why_not_believed(*head, options).empty() ? head->rests_on_trust != 0 : options.trusts_file;
}

}  // namespace faultline
