// http_server.hpp: an HTTP server for the browsers of this machine. It listens on 127.0.0.1 only.
//
// Any page that a browser shows can send requests to 127.0.0.1. So the server refuses a request if its Host is not the
// address of the server (DNS rebinding), or if another site sent it. If there are too many connections, a new one
// takes the place of the oldest.
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace faultline::cli {

struct HttpRequest {
  std::string method, path, body;  ///< such as "GET" and "/run/3"
};

struct HttpResponse {
  unsigned status = 200;
  std::string type = "text/html; charset=utf-8";
  std::string body;
};

class HttpServer {
 public:
  static constexpr std::uint64_t most_body_bytes = 1 << 20;  ///< of a request

  using Respond = std::function<void(HttpResponse)>;
  /// Gets each request that is not refused. It must call `Respond` once, now or later. If it throws, the response
  /// has the status 500.
  using Handler = std::function<void(const HttpRequest&, Respond)>;

  /// Listens on that port; 0 is any free port. Throws std::system_error if the port is taken.
  HttpServer(std::uint16_t port, Handler);
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;

  std::uint16_t port() const;
  /// Waits for at most `patience` until a browser sends or takes something, and handles that.
  void serve(std::chrono::milliseconds patience);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace faultline::cli
