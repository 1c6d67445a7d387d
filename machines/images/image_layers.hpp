// image_layers.hpp: applies the layers of an image to a directory, without root.
//
// Symbolic links resolve as if the directory were the root, and the last name of a path is never followed, so no entry
// can write outside. Owners, set-ID bits, extended attributes, devices and FIFOs are dropped. The user can always read
// a file and change a directory, so the cache can be deleted.
#pragma once
#include "machines/images/image_manifest.hpp"

namespace faultline {

/// Creates `root`, and leaves temporary files in `scratch`. Throws std::runtime_error.
void apply_image_layers(const ImageSource&, const ImageManifest&, const std::filesystem::path& root,
                        const std::filesystem::path& scratch);

}  // namespace faultline
