#include "run/files/file_kind.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "check/history/read/inflate.hpp"
#include "run/files/checksum.hpp"
#include "sim/core/text_file.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

constexpr std::size_t bytes_that_identify = 64 << 10;  // a title of any usual length precedes some signatures

struct OutputSignature {
  Writes kind;
  const char* pattern;  ///< for fnmatch(), which sees a dot in place of each zero byte
};

/// How the outputs begin. If a format changes, add a row and keep the old one.
constexpr OutputSignature output_signatures[] = {
    {Writes::Trace, "FAULTLIN*"},
    {Writes::Series, "time_ms,requests,answers,failures,p50_ms,p99_ms,messages\n*"},
    {Writes::Operations, "client,region,operation,outcome,due_ms,*"},
    {Writes::Junit, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"faultline *"},
    {Writes::Report, "<!doctype html>\n*; script-src 'sha256-* - Faultline</title>\n<style>\n*"},
    {Writes::HistorySvg, "<svg xmlns=*\">\n<style>\n  text { font: 11px ui-monospace, *\n  .wrong { fill: *"},
    {Writes::Plot, "<svg xmlns=*\" font-family=\"sans-serif\" font-size=\"12\" fill=\"#222\">\n<rect width=*"},
    {Writes::Markdown, "# *\n\nFound with Faultline *, which runs the code on a simulated network*"},
    {Writes::Coverage, "Functions that no run entered\n*"},
    {Writes::Export, R"({"format":[0-9]*,"tool":*)"},
    {Writes::Export, R"({"record":0,"at":*)"},
    {Writes::Export, R"({"displayTimeUnit":"ns","otherData":{"tool":*)"},
    {Writes::Export, R"((?<host>?S\*) (?<clock>{.\*})?n(?<time>?S\*) (?<event>*)"},
    {Writes::Export, "sequenceDiagram\n    participant p[0-9]*"},
    {Writes::Export, "---- MODULE Run ----\n?? A run with seed *"},
    {Writes::Export, "\xa1\xb2<M.\x02.\x04..........\xff\xff...e*"},  // pcap of raw IP packets, in nanoseconds
    {Writes::Log, R"(\[????[0-9].[0-9][0-9][0-9][0-9][0-9][0-9]s\] *)"},
};

std::string first_bytes_of(std::istream&& in, std::size_t most) {
  std::string bytes(most, '\0');
  bytes.resize(static_cast<std::size_t>(in.read(bytes.data(), std::ssize(bytes)).gcount()));
  return bytes;
}

bool matches_signature(std::string text, const char* pattern) {
  std::ranges::replace(text, '\0', '.');
  return fnmatch(pattern, text.c_str(), 0) == 0;
}

/// The first member of a packed failure is the directory "files", which GNU tar would give an owner's name.
bool is_packed_failure(const std::string& file) {
  constexpr std::size_t header_size = 512, owner_name = 265;
  std::ifstream in(file, std::ios::binary);
  const std::string header = first_bytes_of(history::InflateStream(in, history::DeflateWrapper::Gzip), header_size);
  return header.size() == header_size && matches_signature(header, "files/..*") && header[owner_name] == '\0';
}

/// Other tools write LCOV too, but they also count lines.
bool is_own_lcov(const std::string& file) {
  const std::string text = old_text_of(file).value_or("");
  return matches_signature(text, "SF:*\nFN:*\nFNH:*\nend_of_record\n") && !text.contains("\nLF:");
}

bool file_has_checksum(const std::string& file, Writes kind) {
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return has_checksum(text.view(), kind);
}

}  // namespace

bool is_own_output(const std::string& file, Writes kind) {
  if (kind == Writes::Scenario) return file_has_checksum(file, kind) && !is_file_of_saved_failure(file);
  if (kind == Writes::History) return is_own_output(file, Writes::HistorySvg) || file_has_checksum(file, kind);
  if (kind == Writes::Archive) return is_packed_failure(file);
  if (kind == Writes::Coverage && is_own_lcov(file)) return true;
  const std::string beginning = first_bytes_of(std::ifstream(file, std::ios::binary), bytes_that_identify);
  return std::ranges::any_of(output_signatures, [&](const OutputSignature& signature) {
    return signature.kind == kind && matches_signature(beginning, signature.pattern);
  });
}

bool is_file_of_saved_failure(const std::string& file) {
  const std::string text = old_text_of(file).value_or("");
  const auto parsed = json_text::parse(text);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  if (!document || !document->root().is(json_text::JsonType::Object)) return false;
  const auto expect = document->root().find("expect");
  return (expect && expect->text().contains("\"violated\"")) || document->root().find("unconfirmed");
}

bool has_yaml_suffix(const std::string& file) {
  std::string suffix = std::filesystem::path(file).extension();
  std::ranges::transform(suffix, suffix.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return suffix == ".yaml" || suffix == ".yml";
}

std::optional<std::string> old_text_of(const std::string& file) {
  std::error_code problem;
  const auto size = std::filesystem::file_size(file, problem);  // fails for a pipe, which reading would empty
  if (problem || size > json_text::max_bytes) return {};
  auto text = decode_text(first_bytes_of(std::ifstream(file, std::ios::binary), size), StrayBytes::Keep);
  if (auto* decoded = std::get_if<std::string>(&text)) return std::move(*decoded);
  return {};
}

}  // namespace faultline
