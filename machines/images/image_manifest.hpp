// image_manifest.hpp: selects an image in a source, and reads its configuration (OCI Image Format 1.1). Errors throw
// std::runtime_error, or another std::exception for JSON of the wrong shape.
#pragma once
#include <string>
#include <vector>

#include "machines/images/image.hpp"
#include "machines/images/image_source.hpp"

namespace faultline {

struct ImageManifest {
  struct Layer {
    std::string file;    ///< in the source
    std::string digest;  ///< the SHA-256 of its uncompressed tar stream
  };
  std::string configuration{};  ///< as JSON text. It contains the digests of the layers, so it identifies the image
  std::vector<Layer> layers{};  ///< the lowest first
};

/// Adds ":latest" to a reference that has neither a tag nor a digest.
std::string with_default_tag(const std::string& reference);

/// Returns the source's only image for linux/amd64, or else the one that has this name.
ImageManifest select_image(const ImageSource&, const std::string& reference);

/// Fills in all fields but `root`.
Image read_image_configuration(const std::string& configuration);

}  // namespace faultline
