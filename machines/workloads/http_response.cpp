#include "machines/workloads/http_response.hpp"

#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/rfc7230.hpp>
#include <sstream>

#include "check/history/read/inflate.hpp"
#include "machines/workloads/wire_values.hpp"

namespace faultline::workloads {
namespace {

/// Keeps the status and the body. Beast's own parser would reserve as much memory as a header claims.
class ResponseCollector final : public boost::beast::http::basic_parser<false> {
 public:
  HttpResponse response;
  std::string content_codings, transfer_codings;  ///< comma-separated, in the order in which the server applied them

 private:
  using Error = boost::beast::error_code;
  using Text = boost::beast::string_view;

  void on_response_impl(int status, Text, int, Error&) override { response.status = status; }
  std::size_t on_body_impl(Text bytes, Error&) override {
    response.body.append(bytes.data(), bytes.size());
    return bytes.size();
  }
  std::size_t on_chunk_body_impl(std::uint64_t, Text bytes, Error& error) override {
    return on_body_impl(bytes, error);
  }
  void on_request_impl(boost::beast::http::verb, Text, Text, int, Error&) override {}
  void on_field_impl(boost::beast::http::field name, Text spelling, Text value, Error&) override {
    using boost::beast::http::field;
    if (!is_header_done()) response.headers.emplace_back(spelling, value);
    if (is_header_done() || (name != field::content_encoding && name != field::transfer_encoding)) return;
    (name == field::content_encoding ? content_codings : transfer_codings).append(value.data(), value.size()) += ',';
  }
  void on_header_impl(Error&) override {}
  void on_body_init_impl(const boost::optional<std::uint64_t>&, Error&) override {}
  void on_chunk_header_impl(std::uint64_t, Text, Error&) override {}
  void on_finish_impl(Error&) override {}
};

HttpResponse unreadable_response(const boost::beast::error_code& error) {
  if (error == boost::beast::http::error::body_limit) return {.state = HttpResponse::State::TooLong};
  return {.state = HttpResponse::State::Malformed, .body = error.message()};
}

HttpResponse undecodable_response(std::string why) {
  return {.state = HttpResponse::State::Undecodable, .body = std::move(why)};
}

HttpResponse inflated_response(HttpResponse response, history::DeflateWrapper wrapper) {
  std::istringstream compressed(std::exchange(response.body, {}));
  history::InflateStream inflated(compressed, wrapper);
  for (std::istreambuf_iterator<char> at(inflated), end; at != end; ++at) {
    if (response.body.size() == most_bytes_of_answer) return {.state = HttpResponse::State::TooLong};
    response.body += *at;
  }
  if (!inflated.error().empty()) return undecodable_response(inflated.error());
  response.has_length = true;  // DEFLATE marks the end of its data
  return response;
}

/// Removes one coding of RFC 9110, section 8.4.1.
HttpResponse without_coding(HttpResponse response, const std::string& coding) {
  using boost::beast::iequals, history::DeflateWrapper;
  if (iequals(coding, "identity") || iequals(coding, "chunked")) return response;
  if (iequals(coding, "gzip") || iequals(coding, "x-gzip"))
    return inflated_response(std::move(response), DeflateWrapper::Gzip);
  if (!iequals(coding, "deflate"))
    return undecodable_response("found the coding " + coding + ", expected gzip or deflate");
  // The RFC notes that some servers omit the zlib wrapper, whose first byte names the compression method 8.
  const bool has_wrapper = (response.body.front() & 0x0f) == 8;
  return inflated_response(std::move(response), has_wrapper ? DeflateWrapper::Zlib : DeflateWrapper::None);
}

HttpResponse decoded_response(HttpResponse response, const std::string& codings) {
  constexpr std::size_t most_codings = 5;  // bounds the work; servers apply one or two
  const boost::beast::http::opt_token_list list(codings);
  std::vector<std::string> names;
  for (const auto& name : list) names.emplace_back(name);
  if (!boost::beast::http::validate_list(list) || names.size() > most_codings)
    return undecodable_response("invalid codings: " + codings);
  for (; !names.empty() && response.state == HttpResponse::State::Complete && !response.body.empty(); names.pop_back())
    response = without_coding(std::move(response), names.back());
  return response;
}

/// Removes the response from `bytes`.
HttpResponse take_http_response(std::string_view& bytes, bool is_closed) {
  constexpr std::uint32_t most_bytes_of_header = 65536;
  const std::string_view version = "HTTP/";
  if (!version.starts_with(bytes.substr(0, version.size())))
    return {.state = HttpResponse::State::Malformed, .body = std::string(bytes.substr(0, 60))};
  ResponseCollector parser;
  parser.header_limit(most_bytes_of_header);
  parser.body_limit(most_bytes_of_answer);
  // Beast wants a blank behind the status even if no reason follows. Other clients do not.
  constexpr std::size_t end_of_status = std::string_view("HTTP/1.1 200").size();
  if (bytes.size() > end_of_status && bytes[end_of_status] == '\r') {
    const std::size_t end = bytes.find("\r\n\r\n");
    if (end == std::string_view::npos) return {};
    std::string head(bytes.substr(0, end + 4));
    bytes.remove_prefix(head.size());
    head.insert(std::min(end_of_status, end), " ");
    boost::beast::error_code error;
    parser.put(boost::asio::const_buffer(head.data(), head.size()), error);
    if (error) return unreadable_response(error);
  }
  while (!parser.is_done() && !bytes.empty()) {
    boost::beast::error_code error;
    const std::size_t taken = parser.put(boost::asio::const_buffer(bytes.data(), bytes.size()), error);
    if (error == boost::beast::http::error::need_more) return {};
    if (error) return unreadable_response(error);
    bytes.remove_prefix(taken);
  }
  HttpResponse response = std::move(parser.response);
  response.has_length = parser.is_done();
  if (!response.has_length && !(is_closed && parser.is_header_done() && parser.need_eof())) return {};
  response.state = HttpResponse::State::Complete;
  response.is_reusable = response.has_length && parser.keep_alive() && bytes.empty() && !is_closed;
  return decoded_response(std::move(response), parser.content_codings + parser.transfer_codings);
}

}  // namespace

const std::string* HttpResponse::find_header(const std::string& name) const {
  for (const auto& [spelling, value] : headers)
    if (boost::beast::iequals(spelling, name)) return &value;
  return nullptr;
}

HttpResponse parse_http_response(std::string_view bytes, bool is_closed) {
  while (true) {
    HttpResponse response = take_http_response(bytes, is_closed);
    if (response.state != HttpResponse::State::Complete || response.status >= 200) return response;
  }
}

}  // namespace faultline::workloads
