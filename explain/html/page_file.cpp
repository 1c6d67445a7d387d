#include "explain/html/page_file.hpp"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <utility>

#include "explain/html/page.hpp"
#include "sim/scenario/machines/request_text.hpp"

namespace faultline::explain {
// The files of explain/html/web, which cmake/page.cmake embeds.
extern const char* const page_template;
extern const char* const page_style;
extern const char* const page_script;
extern const char* const page_script_sha256;

namespace {

std::string from_hexadecimal(std::string_view digits) {
  std::string bytes;
  for (std::size_t i = 0; i + 1 < digits.size(); i += 2)
    bytes += static_cast<char>(std::stoi(std::string(digits.substr(i, 2)), nullptr, 16));
  return bytes;
}

/// The title of the page becomes HTML, so only harmless characters stay.
std::string harmless(std::string title) {
  std::erase_if(title, [](unsigned char c) {
    return !std::isalnum(c) && std::string_view(" -_.").find(static_cast<char>(c)) == std::string_view::npos;
  });
  return title;
}

/// Replaces each {{NAME}} of the template by its value.
std::string fill_in(std::string_view form, const std::map<std::string_view, std::string>& values) {
  std::string text;
  for (std::size_t begin = form.find("{{"); begin != std::string_view::npos; begin = form.find("{{")) {
    const std::size_t end = form.find("}}", begin);
    text += form.substr(0, begin);
    text += values.at(form.substr(begin + 2, end - begin - 2));
    form.remove_prefix(end + 2);
  }
  return text.append(form);
}

/// A block of data that is no script.
std::string block(const char* kind, const std::string& data) {
  return std::string("<script type=\"text/plain\" class=\"") + kind + "\">" + data + "</script>\n";
}

std::string list_json(const std::vector<PageRun>& runs) {
  using nlohmann::ordered_json;
  ordered_json list = ordered_json::array();
  for (const PageRun& run : runs)
    list.push_back({{"name", run.name},
                    {"headline", run.headline},
                    {"verdict", run.verdict},
                    {"seed", run.seed},
                    {"broken", run.broken}});
  return list.dump(-1, ' ', false, ordered_json::error_handler_t::replace);
}

}  // namespace

struct PagePacker::Stream : z_stream {};

PagePacker::PagePacker(bool is_large) : stream_(std::make_unique<Stream>()) {
  constexpr int with_gzip_header = 16 + MAX_WBITS, usual_memory = 8;
  const int level = is_large ? Z_BEST_SPEED : Z_DEFAULT_COMPRESSION;
  if (deflateInit2(stream_.get(), level, Z_DEFLATED, with_gzip_header, usual_memory, Z_DEFAULT_STRATEGY) != Z_OK)
    throw std::runtime_error("zlib cannot be used");
}

PagePacker::~PagePacker() { deflateEnd(stream_.get()); }

void PagePacker::add(std::string_view json) { compress(json, Z_NO_FLUSH); }

std::string PagePacker::finish() {
  compress("", Z_FINISH);
  return request_text::to_base64(packed_);
}

void PagePacker::compress(std::string_view json, int flush) {
  if (!std::in_range<uInt>(json.size())) throw std::runtime_error("the run is too large for an HTML report");
  stream_->next_in = reinterpret_cast<Bytef*>(const_cast<char*>(json.data()));  // zlib only reads it
  stream_->avail_in = static_cast<uInt>(json.size());
  std::array<char, 1 << 14> room{};
  do {
    stream_->next_out = reinterpret_cast<Bytef*>(room.data());
    stream_->avail_out = room.size();
    if (deflate(stream_.get(), flush) == Z_STREAM_ERROR) throw std::runtime_error("zlib cannot be used");
    packed_.append(room.data(), room.size() - stream_->avail_out);
  } while (stream_->avail_out == 0);
}

std::string pack_for_page(std::string_view json) {
  PagePacker packer(false);
  packer.add(json);
  return packer.finish();
}

std::string page_of(const std::string& title, const std::vector<PageRun>& runs, const std::string& server) {
  std::string data;
  for (const PageRun& run : runs) data += block("run", run.data);
  if (runs.size() > 1) data += block("list", pack_for_page(list_json(runs)));
  if (!server.empty()) data += block("server", pack_for_page(server));
  return fill_in(page_template, {{"TITLE", harmless(runs.size() == 1 ? runs.front().name : title)},
                                 {"ALLOWED", request_text::to_base64(from_hexadecimal(page_script_sha256))},
                                 {"CONNECT", server.empty() ? "" : " connect-src 'self';"},
                                 {"STYLE", page_style},
                                 {"SCRIPT", page_script},
                                 {"DATA", data}});
}

}  // namespace faultline::explain
