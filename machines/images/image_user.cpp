// Resolves the user of a container as Docker does.
#include <algorithm>
#include <fstream>
#include <sstream>

#include "machines/images/image.hpp"
#include "sim/scenario/machines/host_view.hpp"

namespace faultline {
namespace {

bool is_numeric_account(const std::string& text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
}

struct ImageAccount {
  std::string id, group;  ///< the third and the fourth field of its line
};

/// Finds a name or a number in the image's /etc/passwd or /etc/group.
std::optional<ImageAccount> find_image_account(const std::string& root, const char* file, const std::string& wanted) {
  const HostView view(root);
  const std::string path = view.resolve(file);
  if (path.empty()) return std::nullopt;
  std::ifstream in(view.real_path(path));
  for (std::string line; std::getline(in, line);) {
    std::istringstream fields(line);
    std::string name, password;
    ImageAccount account;
    for (std::string* field : {&name, &password, &account.id, &account.group}) std::getline(fields, *field, ':');
    if (is_numeric_account(account.id) && (is_numeric_account(wanted) ? account.id : name) == wanted) return account;
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> resolve_user(const std::string& root, const std::string& user) {
  const std::size_t colon = std::min(user.find(':'), user.size());
  const std::string name = colon == 0 ? "0" : user.substr(0, colon);
  const std::string group = user.substr(std::min(colon + 1, user.size()));
  const auto find = [&](const char* file, const std::string& wanted) -> std::optional<ImageAccount> {
    if (auto account = find_image_account(root, file, wanted)) return account;
    if (wanted == "root") return ImageAccount{"0", "0"};
    return is_numeric_account(wanted) ? std::optional(ImageAccount{wanted, "0"}) : std::nullopt;
  };
  const auto account = find("/etc/passwd", name);
  if (!account) return std::nullopt;
  if (group.empty()) return account->id + ":" + account->group;
  const auto named_group = find("/etc/group", group);
  return named_group ? std::optional(account->id + ":" + named_group->id) : std::nullopt;
}

}  // namespace faultline
