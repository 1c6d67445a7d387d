// page_data.hpp: reads the data in a page of `faultline report`.
#pragma once
#include <zlib.h>

#include <catch2/catch.hpp>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>

namespace faultline::command {

inline std::string from_base64(std::string_view text) {
  constexpr std::string_view digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string bytes;
  std::uint32_t group = 0, count = 0;
  for (const char c : text) {
    const auto digit = digits.find(c);
    if (digit == digits.npos) continue;
    group = group << 6 | static_cast<std::uint32_t>(digit);
    if (++count % 4 == 0)
      for (int shift = 16; shift >= 0; shift -= 8) bytes += static_cast<char>(group >> shift);
  }
  if (count % 4 == 2) bytes += static_cast<char>(group >> 4);
  if (count % 4 == 3) {
    bytes += static_cast<char>(group >> 10);
    bytes += static_cast<char>(group >> 2);
  }
  return bytes;
}

inline std::string unpacked(std::string bytes) {
  z_stream stream{};
  REQUIRE(inflateInit2(&stream, 16 + MAX_WBITS) == Z_OK);
  std::string text(200 * bytes.size() + 1000, '\0');
  stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = reinterpret_cast<Bytef*>(text.data());
  stream.avail_out = static_cast<uInt>(text.size());
  REQUIRE(inflate(&stream, Z_FINISH) == Z_STREAM_END);
  text.resize(stream.total_out);
  inflateEnd(&stream);
  return text;
}

/// The data of the first block of that kind: "run", "list" on a page with several runs, or "server" on a page
/// of `faultline serve`.
inline nlohmann::json data_of(const std::string& page, const std::string& kind = "run") {
  const std::string mark = "class=\"" + kind + "\">";
  const auto begin = page.find(mark) + mark.size();
  return nlohmann::json::parse(unpacked(from_base64(page.substr(begin, page.find('<', begin) - begin))));
}

}  // namespace faultline::command
