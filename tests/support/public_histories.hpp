// public_histories.hpp: where the histories of real systems are, which are no part of the repository.
#pragma once
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <string>

namespace faultline::testing {

/// A folder beside the repository, or where an environment variable says for a clone that is elsewhere. Says by name
/// what is skipped where it is absent.
inline std::optional<std::filesystem::path> public_histories(const std::string& part) {
  const char* shared = std::getenv("FAULTLINE_SHARED");
  auto folder = std::filesystem::path(shared ? shared : "../shared") / "data/histories";
  if (std::filesystem::exists(folder / part)) return folder;
  std::printf("skipped: the public histories in %s are absent\n", (folder / part).c_str());
  return std::nullopt;
}

}  // namespace faultline::testing
