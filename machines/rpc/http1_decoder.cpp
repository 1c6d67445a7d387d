// HTTP/1.0 and 1.1 (RFC 9112). Responses come in the order of the requests.
#include <boost/beast/http/basic_parser.hpp>
#include <deque>
#include <limits>
#include <optional>

#include "machines/rpc/protocols.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

/// Keeps the start line and the start of the body of one message.
template <bool IsRequest> class Http1Message final : public boost::beast::http::basic_parser<IsRequest> {
 public:
  Http1Message() {
    this->header_limit(longest_unit + 1);
    this->body_limit(std::numeric_limits<std::uint64_t>::max());
  }

  std::string method, target, body;
  int status = 0;

 private:
  using Error = boost::beast::error_code;
  using Text = boost::beast::string_view;

  void on_request_impl(boost::beast::http::verb, Text verb, Text path, int, Error&) override {
    method.assign(verb.data(), verb.size());
    target.assign(path.data(), path.size());
  }
  void on_response_impl(int code, Text, int, Error&) override { status = code; }
  std::size_t on_body_impl(Text bytes, Error&) override {
    keep_start(body, {bytes.data(), bytes.size()});
    return bytes.size();
  }
  std::size_t on_chunk_body_impl(std::uint64_t, Text bytes, Error& error) override {
    return on_body_impl(bytes, error);
  }
  void on_field_impl(boost::beast::http::field, Text, Text, Error&) override {}
  void on_header_impl(Error&) override {}
  void on_body_init_impl(const boost::optional<std::uint64_t>&, Error&) override {}
  void on_chunk_header_impl(std::uint64_t, Text, Error&) override {}
  void on_finish_impl(Error&) override {}
};

/// The messages of one direction, one at a time.
template <bool IsRequest> class Http1Reader {
 public:
  void add(std::string_view bytes) {
    buffer_.erase(0, std::exchange(used_, 0));
    if (buffer_.size() > longest_unit) stop();
    if (!is_stopped_) buffer_ += bytes;
  }

  /// Starts the next message, if its head is complete and valid.
  bool read_head(bool has_no_body) {
    while (rest().starts_with("\r\n")) used_ += 2;
    const std::size_t end = rest().find("\r\n\r\n");
    if (rest().find("\n\n") < end) stop();  // some clients accept a head with bare line feeds, but Beast does not
    if (end == std::string_view::npos || is_stopped_) return false;
    std::string head(rest().substr(0, end + 4));
    used_ += head.size();
    // Beast wants a blank behind the status even if no reason follows. Other clients do not.
    constexpr std::size_t end_of_status = std::string_view("HTTP/1.1 200").size();
    if (!IsRequest && head.find('\r') == end_of_status) head.insert(end_of_status, 1, ' ');
    message = std::make_unique<Http1Message<IsRequest>>();
    message->skip(has_no_body);
    boost::beast::error_code error;
    message->put(boost::asio::const_buffer(head.data(), head.size()), error);
    if (!error) return true;
    message.reset();
    stop();
    return false;
  }

  /// Returns whether the message is complete.
  bool read_body() {
    // Beast asserts that it sees this much of a last chunk.
    const std::size_t least = message->chunked() ? std::string_view("0\r\n\r\n").size() : 1;
    while (!message->is_done() && rest().size() >= least) {
      boost::beast::error_code error;
      used_ += message->put(boost::asio::const_buffer(rest().data(), rest().size()), error);
      if (error == boost::beast::http::error::need_more) break;
      if (error) stop();
    }
    return message->is_done();
  }

  void stop() {
    is_stopped_ = true;
    buffer_.clear();
    used_ = 0;
  }

  bool is_stopped() const { return is_stopped_; }
  bool is_between_messages() const { return !is_stopped_ && !message && rest().empty(); }

  std::unique_ptr<Http1Message<IsRequest>> message;  ///< null until its head is complete

 private:
  std::string_view rest() const { return std::string_view(buffer_).substr(used_); }

  std::string buffer_;
  std::size_t used_ = 0;
  bool is_stopped_ = false;
};

class Http1Decoder final : public Decoder {
 public:
  void sent(std::string_view bytes, Messages& out) override {
    requests_.add(bytes);
    while (requests_.message || begin_request()) {
      if (!requests_.read_body()) return;
      report_request(out);
      requests_.message.reset();
    }
  }

  void received(std::string_view bytes, Messages& out) override {
    responses_.add(bytes);
    read_responses(out);
    if (!responses_.is_stopped() || unanswered_.empty()) return;
    if (responses_reported_ < requests_reported_) out.push_back(undecoded_response(responses_reported_));
    stop();
  }

  std::string rejection() const override {
    if (unanswered_.size() != 1 || !responses_.is_between_messages()) return {};
    return "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
  }

  bool has_switched() const override { return requests_.is_stopped() && responses_.is_stopped(); }

 private:
  enum class Method : std::uint8_t { Head, Connect, Other };

  void read_responses(Messages& out) {
    while (true) {
      const bool is_new = !responses_.message;
      if (is_new && !responses_.read_head(!unanswered_.empty() && unanswered_.front() == Method::Head)) return;
      const bool is_complete = responses_.read_body();
      if (is_new) report_response(*responses_.message, out);
      if (!is_complete) return;
      responses_.message.reset();
    }
  }

  bool begin_request() {
    if (unanswered_.size() == most_remembered) requests_.stop();
    if (!requests_.read_head(false)) return false;
    const std::string& method = requests_.message->method;
    if (method == "HEAD") unanswered_.push_back(Method::Head);
    else unanswered_.push_back(method == "CONNECT" ? Method::Connect : Method::Other);
    is_request_reported_ = false;
    return true;
  }

  void report_request(Messages& out) {
    if (std::exchange(is_request_reported_, true)) return;
    const Http1Message<true>& request = *requests_.message;
    out.push_back(http_request_message(requests_reported_++, request.method, request.target, request.body));
  }

  void report_response(const Http1Message<false>& response, Messages& out) {
    constexpr int switching_protocols = 101;
    if (response.status / 100 == 1 && response.status != switching_protocols) return;
    if (unanswered_.empty()) return stop();
    if (unanswered_.size() == 1) report_request(out);  // the server did not wait for the whole body
    out.push_back(response_message(responses_reported_++, std::to_string(response.status), response.status >= 400));
    if (is_text(response.body)) append_words(out.back().summary, response.body);
    const bool is_tunnel = unanswered_.front() == Method::Connect && response.status / 100 == 2;
    unanswered_.pop_front();
    if (is_tunnel || response.status == switching_protocols) stop();
  }

  void stop() {
    requests_.stop();
    responses_.stop();
    unanswered_.clear();
  }

  Http1Reader<true> requests_;
  Http1Reader<false> responses_;
  std::deque<Method> unanswered_;
  std::uint64_t requests_reported_ = 0, responses_reported_ = 0;
  bool is_request_reported_ = true;
};

}  // namespace

std::unique_ptr<Decoder> make_http1_decoder() { return std::make_unique<Http1Decoder>(); }

}  // namespace faultline::rpc
