#include "sim/scenario/machines/certificates.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/scenario/machines/calendar_date.hpp"
#include "sim/scenario/machines/request_text.hpp"

namespace faultline {
namespace {

/// The first certificate of a PEM file in DER, or nothing.
std::string first_certificate(const std::filesystem::path& file) {
  constexpr std::string_view marker = "-----BEGIN CERTIFICATE-----";
  constexpr std::size_t longest_head = 1 << 15;  // room for a key before the certificate
  std::string text(longest_head, '\0');
  std::ifstream(file).read(text.data(), std::ssize(text));
  if (!text.contains(marker)) return {};
  text.erase(0, text.find(marker) + marker.size());
  text.resize(std::min(text.size(), text.find('-')));
  std::erase_if(text, [](char c) { return c == '\n' || c == '\r'; });
  return request_text::from_base64(text).value_or("");
}

/// "notBefore" is the first UTCTime of a certificate: the tag 0x17, the length 13, and YYMMDDhhmmssZ (RFC 5280).
std::optional<std::int32_t> day_of_start(const std::string& certificate) {
  constexpr std::size_t length = 13;
  const std::size_t at = certificate.find("\x17\x0d");
  const std::string time = at == std::string::npos ? "" : certificate.substr(at + 2, length);
  if (time.size() != length || time.back() != 'Z' || time.front() >= '5') return {};  // from 50 on, it means 19YY
  return parse_calendar_date("20" + time.substr(0, 2) + "-" + time.substr(2, 2) + "-" + time.substr(4, 2));
}

void find_latest_start(const std::filesystem::path& directory, int levels, std::optional<std::int32_t>& latest) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(directory, error)) {
    const std::filesystem::path& path = entry.path();
    const bool is_foreign = path.filename().string().starts_with('.') || path.filename() == "node_modules";
    if (entry.is_directory(error) && levels > 0 && !is_foreign) find_latest_start(path, levels - 1, latest);
    else latest = std::max(latest, first_day_of_certificate(path));
  }
}

}  // namespace

std::optional<std::int32_t> first_day_of_certificate(const std::string& file) {
  std::error_code error;
  const bool has_ending =
      file.ends_with(".pem") || file.ends_with(".crt") || file.ends_with(".cer") || file.ends_with(".cert");
  if (!has_ending || !std::filesystem::is_regular_file(file, error)) return {};
  const auto day = day_of_start(first_certificate(file));
  return day >= parse_calendar_date("2023-11-14") ? std::optional(*day + 1) : std::nullopt;
}

std::optional<std::int32_t> first_day_of_certificates(const std::string& directory) {
  std::optional<std::int32_t> latest;
  find_latest_start(directory, 3, latest);
  return latest;
}

}  // namespace faultline
