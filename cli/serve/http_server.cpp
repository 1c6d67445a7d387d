#include "cli/serve/http_server.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http.hpp>
#include <list>
#include <optional>
#include <utility>

#include "sim/core/lack_of_memory.hpp"

namespace faultline::cli {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::ip::tcp;
using boost::system::error_code;

constexpr std::uint32_t most_header_bytes = 16 << 10;
constexpr std::chrono::seconds longest_silence{30};  // of a browser that is sending or receiving

/// Leaves some descriptors for the files of the folder and for new workers.
std::size_t most_connections() {
  constexpr rlim_t spare = 40, fewest = 4, most = 512;
  rlimit descriptors{};
  getrlimit(RLIMIT_NOFILE, &descriptors);
  return std::clamp(descriptors.rlim_cur, spare + fewest, spare + most) - spare;
}

using Request = http::request<http::string_body>;

/// Why the server does not answer the request; empty if it does.
std::string why_refused(const Request& request, std::uint16_t port) {
  const std::string number = std::to_string(port), host(request[http::field::host]);
  if (host != "127.0.0.1:" + number && host != "localhost:" + number)
    return "This server is 127.0.0.1:" + number + ", and the request is for \"" + host + "\".";
  const std::string origin(request[http::field::origin]), site(request["Sec-Fetch-Site"]);
  if ((!origin.empty() && origin != "http://" + host) || (!site.empty() && site != "same-origin" && site != "none"))
    return "This request came from another site. Type the address http://" + host + "/ into the browser.";
  if (request.method() == http::verb::post && request[http::field::content_type] != "application/json")
    return "A POST request must have the content type application/json.";
  return {};
}

/// A connection of a browser. It keeps itself alive while something is under way.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(tcp::socket socket, std::uint16_t port, const HttpServer::Handler& handler)
      : stream_(std::move(socket)),
        port_(port),
        handler_(handler) {}

  void read() {
    parser_.emplace();
    parser_->header_limit(most_header_bytes);
    parser_->body_limit(HttpServer::most_body_bytes);
    stream_.expires_after(longest_silence);
    http::async_read(stream_, buffer_, *parser_,
                     [self = shared_from_this()](error_code error, std::size_t) { self->handle(error); });
  }

  bool waits_for_handler() const { return waits_for_handler_; }
  /// Gives the descriptor back at once.
  void drop() {
    close();
    stream_.close();
  }

 private:
  void handle(error_code error) {
    if (error == http::error::body_limit)
      return respond({413, "text/plain", "The request is too large: the limit for a scenario is 1 MiB."}, false);
    if (error == http::error::header_limit)
      return respond({413, "text/plain", "The request is too large: the limit for its header is 16 KiB."}, false);
    const bool is_malformed = error.category() == error_code(http::error::bad_method).category() &&
                              error != http::error::end_of_stream && error != http::error::partial_message;
    if (is_malformed)
      return respond({400, "text/plain", "This is not an HTTP request: " + error.message() + "."}, false);
    if (error) return close();
    const Request& request = parser_->get();
    if (const std::string why = why_refused(request, port_); !why.empty())
      return respond({403, "text/plain", why}, false);
    stream_.expires_never();  // the answer may take long
    waits_for_handler_ = true;
    const auto respond_once = [self = shared_from_this(), keep_alive = request.keep_alive()](HttpResponse response) {
      if (std::exchange(self->waits_for_handler_, false)) self->respond(std::move(response), keep_alive);
    };
    try {
      handler_({std::string(request.method_string()), std::string(request.target()), request.body()}, respond_once);
    } catch (const std::exception& e) {
      const std::string why = lack_of_memory_in(e) ? "There is not enough memory for this."
                                                   : std::string("The request failed: ") + e.what();
      respond_once({500, "text/plain", why});
    }
  }

  void respond(HttpResponse response, bool keep_alive) {
    response_ = {};
    response_.result(response.status);
    response_.set(http::field::content_type, response.type);
    response_.set(http::field::cache_control, "no-store");
    // A page has a policy of its own, which allows its script. No other site may show a page in a frame or read it.
    response_.set("Content-Security-Policy", "frame-ancestors 'none'");
    response_.set("Cross-Origin-Resource-Policy", "same-origin");
    response_.set("X-Content-Type-Options", "nosniff");
    response_.set("Referrer-Policy", "no-referrer");
    response_.body() = std::move(response.body);
    response_.keep_alive(keep_alive);
    response_.prepare_payload();
    stream_.expires_after(longest_silence);
    http::async_write(stream_, response_, [self = shared_from_this(), keep_alive](error_code error, std::size_t) {
      if (error) self->close();
      else if (keep_alive) self->read();
      else self->finish();
    });
  }

  /// Reads what the browser still sends, because it would not read the response if its own request failed.
  void finish() {
    error_code ignored;
    stream_.socket().shutdown(tcp::socket::shutdown_send, ignored);
    buffer_.clear();
    stream_.async_read_some(buffer_.prepare(1 << 16), [self = shared_from_this()](error_code error, std::size_t) {
      if (error) self->close();
      else self->finish();
    });
  }

  /// Tells the browser, which a destructor would not do if a worker has a copy of the socket.
  void close() {
    error_code ignored;
    stream_.socket().shutdown(tcp::socket::shutdown_both, ignored);
  }

  beast::tcp_stream stream_;
  std::uint16_t port_;
  const HttpServer::Handler& handler_;
  beast::flat_buffer buffer_;
  std::optional<http::request_parser<http::string_body>> parser_;
  http::response<http::string_body> response_;
  bool waits_for_handler_ = false;
};

}  // namespace

struct HttpServer::State {
  State(std::uint16_t wanted_port, Handler handle)
      : handler(std::move(handle)),
        acceptor(context, {asio::ip::address_v4::loopback(), wanted_port}) {}

  void accept() {
    acceptor.async_accept([this](error_code error, tcp::socket socket) {
      if (error) return accept_later();
      accept();
      const auto connection = std::make_shared<Connection>(std::move(socket), port, handler);
      connections.remove_if([](const auto& other) { return other.expired(); });
      if (connections.size() >= capacity) drop_oldest();
      connections.push_back(connection);
      connection->read();
    });
  }
  /// Without a free descriptor, accept() fails at once, again and again.
  void accept_later() {
    drop_oldest();
    pause.expires_after(std::chrono::milliseconds(100));
    pause.async_wait([this](error_code) { accept(); });
  }
  /// Browsers that send nothing must not keep others out.
  void drop_oldest() {
    const auto oldest = std::ranges::find_if(connections, [](const std::weak_ptr<Connection>& known) {
      const auto connection = known.lock();
      return connection && !connection->waits_for_handler();
    });
    if (oldest == connections.end()) return;
    oldest->lock()->drop();
    connections.erase(oldest);
  }

  Handler handler;
  asio::io_context context{1};
  tcp::acceptor acceptor;
  const std::uint16_t port = acceptor.local_endpoint().port();
  asio::steady_timer pause{context};
  const std::size_t capacity = most_connections();
  std::list<std::weak_ptr<Connection>> connections;  // the oldest first
};

HttpServer::HttpServer(std::uint16_t port, Handler handler)
    : state_(std::make_unique<State>(port, std::move(handler))) {
  state_->accept();
}
HttpServer::~HttpServer() = default;

std::uint16_t HttpServer::port() const { return state_->port; }

void HttpServer::serve(std::chrono::milliseconds patience) {
  constexpr int most_at_once = 1000;  // so that the caller can do other work
  try {
    state_->context.run_one_for(patience);
    for (int handled = 0; handled < most_at_once && state_->context.poll_one() > 0;) ++handled;
  } catch (const std::bad_alloc&) {
    state_->drop_oldest();  // the connection that got no memory has ended, and this makes room for the next one
  }
}

}  // namespace faultline::cli
