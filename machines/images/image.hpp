// image.hpp: container images as directories that a machine can have as its "root" (docs/reference/images.md).
//
// image.cpp finds or fetches an archive, image_layout.cpp selects the manifest in it, and image_layers.cpp applies the
// layers. The result is renamed into a cache directory that is named after the digest of the image's configuration.
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

struct Image {
  std::string root{};  ///< an absolute path in the cache
  std::vector<std::string> entrypoint{}, command{};
  std::vector<std::string> environment{};  ///< "NAME=value"
  std::string directory{}, user{};
  std::vector<std::string> health_test{};  ///< as Compose's "test", such as {"CMD", "redis-cli", "ping"}
  std::optional<Duration> health_interval{}, health_timeout{};
  std::vector<std::string> volumes{};
  std::string stop_signal{};
};

/// `reference` is as in Compose, such as "redis:7". `source` is empty, or the absolute path of an OCI layout or a
/// `docker save` archive. Returns the image, unpacked in the cache, or a sentence with the cause and remedy.
/// If the user builds or always pulls the image, the cache does not resolve `reference`.
std::expected<Image, std::string> obtain_image(const std::string& reference, const std::string& source,
                                               bool is_built = false, bool may_download = true);

/// Translates "postgres", "999" or "app:staff" to "UID:GID" by the image's /etc/passwd and /etc/group. An empty `user`
/// means root. Returns nothing if a name is unknown.
std::optional<std::string> resolve_user(const std::string& root, const std::string& user);

}  // namespace faultline
