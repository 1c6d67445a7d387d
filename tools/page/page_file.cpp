#include "tools/page/page_file.hpp"

#include <zlib.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "tools/page/page.hpp"

namespace faultline::tools {
// The files of tools/page/web, which cmake/page.cmake embeds.
extern const char* const page_template;
extern const char* const page_style;
extern const char* const page_script;
extern const char* const page_script_sha256;

namespace {

std::string gzip(std::string text) {
  constexpr int with_gzip_header = 16 + MAX_WBITS, usual_memory = 8;
  z_stream stream{};
  if (deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, with_gzip_header, usual_memory, Z_DEFAULT_STRATEGY) !=
      Z_OK)
    throw std::runtime_error("zlib cannot be used");
  std::string packed(deflateBound(&stream, text.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(text.data());
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  const int result = deflate(&stream, Z_FINISH);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  if (result != Z_STREAM_END) throw std::runtime_error("the run is too large for a page");
  return packed;
}

std::string base64(std::string_view bytes) {
  constexpr std::string_view digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string text;
  text.reserve((bytes.size() + 2) / 3 * 4);
  for (std::size_t i = 0; i < bytes.size(); i += 3) {
    std::uint32_t group = 0;
    for (std::size_t k = 0; k < 3; ++k)
      group = group << 8 | (i + k < bytes.size() ? static_cast<unsigned char>(bytes[i + k]) : 0u);
    for (std::size_t k = 0; k < 4; ++k) text += i + k <= bytes.size() ? digits[group >> (18 - 6 * k) & 63] : '=';
  }
  return text;
}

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

std::string pack_for_page(std::string json) { return base64(gzip(std::move(json))); }

std::string page_of(const std::string& title, const std::vector<PageRun>& runs, const std::string& server) {
  std::string data;
  for (const PageRun& run : runs) data += block("run", run.data);
  if (runs.size() > 1) data += block("list", pack_for_page(list_json(runs)));
  if (!server.empty()) data += block("server", pack_for_page(server));
  return fill_in(page_template, {{"TITLE", harmless(runs.size() == 1 ? runs.front().name : title)},
                                 {"ALLOWED", base64(from_hexadecimal(page_script_sha256))},
                                 {"CONNECT", server.empty() ? "" : " connect-src 'self';"},
                                 {"STYLE", page_style},
                                 {"SCRIPT", page_script},
                                 {"DATA", data}});
}

}  // namespace faultline::tools
