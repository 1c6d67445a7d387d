#include "run/files/history_file.hpp"

#include <filesystem>

#include "run/files/files.hpp"
#include "run/files/read_text.hpp"

namespace faultline {
namespace {

/// A report of etcd has a file for each client. One of them alone would seem to read values that nobody wrote.
bool is_one_of_several_clients(const std::string& file) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::path path = fs::absolute(file, ignored).lexically_normal(), client = path.parent_path();
  const auto is_client = [](const fs::path& folder) { return folder.filename().string().starts_with("client-"); };
  const fs::path name = path.extension() == ".gz" ? path.stem() : path.filename();
  if (name != "operations.json" || !is_client(client)) return false;
  for (const fs::directory_entry& other : fs::directory_iterator(client.parent_path(), ignored))
    if (other.path() != client && is_client(other.path()) && fs::exists(other.path() / path.filename(), ignored))
      return true;
  return false;
}

}  // namespace

std::variant<history::Reading, std::vector<Problem>> read_history_file(const std::string& file,
                                                                       const history::Model& model,
                                                                       const history::ReadingOptions& options) {
  auto opened = open_file(file);
  if (auto* problem = std::get_if<Problem>(&opened)) return std::vector<Problem>{std::move(*problem)};
  if (is_one_of_several_clients(file))
    return std::vector<Problem>{{file, 0, 0, "",
                                 "contains the operations of only one client of an etcd report; concatenate them all: "
                                 "cat client-*/operations.json | faultline history check - --model etcd"}};
  return history::read_history(*std::get<0>(opened), file_name(file), model, options);
}

}  // namespace faultline
