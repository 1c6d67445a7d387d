#include "machines/images/image_manifest.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "machines/images/sha256.hpp"

namespace faultline {
namespace {

using ImageJson = nlohmann::json;
using ImageNames = std::vector<std::string>;

/// Docker writes null for an empty field.
template <class T> T image_field(const ImageJson& object, const char* key) {
  const auto found = object.find(key);
  return found == object.end() || found->is_null() ? T() : found->get<T>();
}

std::string digits_of_digest(const std::string& digest) {
  constexpr std::string_view prefix = "sha256:";
  if (digest.starts_with(prefix) && is_sha256(digest.substr(prefix.size()))) return digest.substr(prefix.size());
  throw std::runtime_error("found " + ImageJson(digest).dump() + ", where a SHA-256 digest is expected");
}

std::string blob_of_descriptor(const ImageJson& descriptor) {
  return "blobs/sha256/" + digits_of_digest(descriptor.at("digest"));
}

std::string joined_image_names(const std::set<std::string>& names) { return fmt::to_string(fmt::join(names, ", ")); }

/// Removes the registry and "library/", which Docker adds to a short name.
std::string short_image_name(std::string name) {
  const std::size_t slash = name.find('/');
  if (slash != std::string::npos && (name.find_first_of(".:") < slash || name.starts_with("localhost/")))
    name.erase(0, slash + 1);
  return name.starts_with("library/") ? name.substr(name.find('/') + 1) : name;
}

/// The images of a source that can run here.
class ImageCatalog {
 public:
  explicit ImageCatalog(const ImageSource& source) : source_(source) {
    const ImageJson saved = source.has("manifest.json") ? parse("manifest.json") : ImageJson();
    if (source.has("index.json")) add_index(parse("index.json"), {}, 0);
    if (saved.is_array())
      for (const ImageJson& image : saved)
        add_image(image_field<ImageNames>(image, "RepoTags"), image.at("Config"),
                  image_field<ImageNames>(image, "Layers"));
    if (!images_.empty()) return;
    if (platforms_.empty()) throw std::runtime_error("it has no index.json or manifest.json that lists an image");
    throw std::runtime_error("it has no image for linux/amd64, only for " + joined_image_names(platforms_));
  }

  ImageManifest select(const std::string& reference) const {
    if (images_.size() == 1) return images_.front().manifest;
    const std::size_t at = reference.find('@');
    const std::string wanted = at == std::string::npos ? reference : reference.substr(at + 1);
    const std::string tag = at == std::string::npos ? reference.substr(reference.rfind(':') + 1) : wanted;
    const auto has_repository = [](const std::string& name) {
      return name.contains(':') && !name.starts_with("sha256:");
    };
    std::vector<const Named*> exact, alike;
    std::set<std::string> all;
    for (const Named& image : images_) {
      const auto is_alike = [&](const std::string& name) { return short_image_name(name) == short_image_name(wanted); };
      const bool has_only_tag = image.names.contains(tag) && std::ranges::none_of(image.names, has_repository);
      if (image.names.contains(wanted)) exact.push_back(&image);
      if (has_only_tag || std::ranges::any_of(image.names, is_alike)) alike.push_back(&image);
      for (const std::string& name : image.names)
        if (!name.starts_with("sha256:")) all.insert(name);
    }
    if (exact.size() == 1) return exact.front()->manifest;
    if (alike.size() == 1) return alike.front()->manifest;
    throw std::runtime_error("it has " + std::to_string(images_.size()) + " images (" + joined_image_names(all) +
                             "), and " + (alike.empty() ? "none has" : "several have") + " this name");
  }

 private:
  struct Named {
    ImageManifest manifest;
    std::set<std::string> names;
  };

  ImageJson parse(const std::string& name) const {
    ImageJson value = ImageJson::parse(source_.document(name), nullptr, false);
    if (value.is_discarded()) throw std::runtime_error(name + " is not valid JSON");
    return value;
  }

  bool accepts_platform(const ImageJson& platform) {
    const auto os = image_field<std::string>(platform, "os"), cpu = image_field<std::string>(platform, "architecture");
    const auto variant = image_field<std::string>(platform, "variant");
    if ((os.empty() || os == "linux") && (cpu.empty() || cpu == "amd64") && (variant.empty() || variant == "v1"))
      return true;
    platforms_.insert(os + "/" + cpu + (variant.empty() ? "" : "/" + variant));
    return false;
  }

  void add_index(const ImageJson& index, const ImageNames& outer_names, int depth) {
    constexpr int deepest_index = 8;        // tools write at most 3 levels
    constexpr int most_descriptors = 1000;  // nested indexes multiply
    if (depth > deepest_index) throw std::runtime_error("its indexes are nested too deeply");
    for (const ImageJson& descriptor : image_field<ImageJson>(index, "manifests")) {
      if (++descriptors_ > most_descriptors) throw std::runtime_error("its indexes have more than 1,000 entries");
      if (!accepts_platform(image_field<ImageJson>(descriptor, "platform"))) continue;
      const std::string blob = blob_of_descriptor(descriptor);
      if (depth > 0 && !source_.has(blob)) continue;  // `docker save` omits the platforms that were not pulled
      ImageNames names = outer_names;
      names.push_back(descriptor.at("digest"));
      const auto annotations = image_field<ImageJson>(descriptor, "annotations");
      for (const char* key : {"org.opencontainers.image.ref.name", "io.containerd.image.name"})
        if (annotations.contains(key)) names.push_back(annotations.at(key));
      const ImageJson manifest = parse(blob);
      if (manifest.contains("manifests")) {
        add_index(manifest, names, depth + 1);
        continue;
      }
      ImageNames layers;
      for (const ImageJson& layer : image_field<ImageJson>(manifest, "layers"))
        layers.push_back(blob_of_descriptor(layer));
      add_image(names, blob_of_descriptor(manifest.at("config")), layers);
    }
  }

  void add_image(const ImageNames& names, const std::string& file, const ImageNames& layers) {
    const ImageJson configuration = parse(file);
    if (!accepts_platform(configuration) || !configuration.contains("rootfs")) return;
    const auto digests = image_field<ImageNames>(configuration.at("rootfs"), "diff_ids");
    if (digests.size() != layers.size()) throw std::runtime_error(file + " and its manifest differ in their layers");
    ImageManifest manifest{.configuration = source_.document(file)};
    for (std::size_t i = 0; i < layers.size(); ++i)
      manifest.layers.push_back({layers[i], digits_of_digest(digests[i])});
    const auto same = std::ranges::find_if(
        images_, [&](const Named& one) { return one.manifest.configuration == manifest.configuration; });
    Named& image = same != images_.end() ? *same : images_.emplace_back(Named{manifest, {}});
    image.names.insert(names.begin(), names.end());
  }

  const ImageSource& source_;
  std::vector<Named> images_;
  std::set<std::string> platforms_;  // that were rejected
  int descriptors_ = 0;
};

}  // namespace

std::string with_default_tag(const std::string& reference) {
  return reference.find(':', reference.rfind('/') + 1) == std::string::npos ? reference + ":latest" : reference;
}

ImageManifest select_image(const ImageSource& source, const std::string& reference) {
  return ImageCatalog(source).select(with_default_tag(reference));
}

Image read_image_configuration(const std::string& configuration) {
  const auto settings = image_field<ImageJson>(ImageJson::parse(configuration), "config");
  const auto health = image_field<ImageJson>(settings, "Healthcheck"),
             volumes = image_field<ImageJson>(settings, "Volumes");
  const auto duration = [&](const char* key) -> std::optional<Duration> {
    const std::chrono::nanoseconds length(image_field<std::int64_t>(health, key));
    return length.count() > 0 ? std::optional<Duration>(length) : std::nullopt;
  };
  Image image{.entrypoint = image_field<ImageNames>(settings, "Entrypoint"),
              .command = image_field<ImageNames>(settings, "Cmd"),
              .environment = image_field<ImageNames>(settings, "Env"),
              .directory = image_field<std::string>(settings, "WorkingDir"),
              .user = image_field<std::string>(settings, "User"),
              .health_test = image_field<ImageNames>(health, "Test"),
              .health_interval = duration("Interval"),
              .health_timeout = duration("Timeout"),
              .stop_signal = image_field<std::string>(settings, "StopSignal")};
  for (const auto& volume : volumes.items()) image.volumes.push_back(volume.key());
  return image;
}

}  // namespace faultline
