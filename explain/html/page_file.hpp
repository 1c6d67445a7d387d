// page_file.hpp: the HTML file of a page, and how data gets into it. page_file.cpp also defines page_of().
#pragma once
#include <memory>
#include <string>
#include <string_view>

namespace faultline::explain {

/// Compresses JSON with gzip, and returns it in base64. explain/html/web/data.js unpacks it.
std::string pack_for_page(std::string_view json);

/// pack_for_page() for JSON that comes in pieces.
class PagePacker {
 public:
  /// Large data is compressed less and several times as fast.
  explicit PagePacker(bool is_large);
  ~PagePacker();
  PagePacker(const PagePacker&) = delete;

  void add(std::string_view json);
  std::string finish();

 private:
  struct Stream;
  void compress(std::string_view json, int flush);

  std::unique_ptr<Stream> stream_;
  std::string packed_;
};

}  // namespace faultline::explain
