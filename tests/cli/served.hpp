// served.hpp: a server of the built binary, and a browser for it.
#pragma once
#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/resource.h>
#include <sys/socket.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <cstdio>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

namespace faultline::command {

/// `faultline serve`, until the end of the test.
class Served {
 public:
  /// `descriptors` is how many files it may have open; 0: as many as usual.
  explicit Served(const std::string& folder, rlim_t descriptors = 0) {
    int out[2];
    REQUIRE(pipe(out) == 0);
    process_ = fork();
    if (process_ == 0) {
      dup2(out[1], STDOUT_FILENO);
      const rlimit limit{descriptors, descriptors};
      if (descriptors > 0) setrlimit(RLIMIT_NOFILE, &limit);
      execl(faultline_binary, "faultline", "serve", folder.c_str(), nullptr);
      _exit(99);
    }
    close(out[1]);
    char said[200] = {};
    REQUIRE(::read(out[0], said, sizeof said - 1) > 0);
    close(out[0]);
    REQUIRE(std::sscanf(said, "open http://127.0.0.1:%hu/ in a browser", &port) == 1);
  }
  ~Served() { end(); }

  /// Presses Ctrl-C. Returns the exit code.
  int end() {
    int status = 0;
    if (process_ > 0) {
      kill(process_, SIGINT);
      waitpid(process_, &status, 0);
    }
    process_ = -1;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }

  /// Opens a connection and sends the bytes. The caller must close it.
  int open(const std::string& request) const {
    const int connection = socket(AF_INET, SOCK_STREAM, 0);
    const timeval patience{.tv_sec = 25,
                           .tv_usec = 0};  // ends a test that hangs, before the server drops idle browsers
    setsockopt(connection, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    REQUIRE(connect(connection, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
    // If the server refuses the request before it has read all of it, the rest cannot be sent.
    for (std::size_t at = 0; at < request.size();) {
      const auto sent = ::send(connection, request.data() + at, request.size() - at, MSG_NOSIGNAL);
      if (sent <= 0) break;
      at += static_cast<std::size_t>(sent);
    }
    return connection;
  }
  /// Reads all that the server sends, and closes the connection.
  static std::string response_on(int connection) {
    std::string response;
    char piece[4096];
    for (ssize_t got = 0; (got = ::read(connection, piece, sizeof piece)) > 0;)
      response.append(piece, static_cast<std::size_t>(got));
    close(connection);
    return response;
  }
  /// `headers` are lines that each end in "\r\n".
  static std::string request(const std::string& line, const std::string& headers, const std::string& body = {}) {
    return line + " HTTP/1.1\r\nConnection: close\r\n" + headers + "Content-Length: " + std::to_string(body.size()) +
           "\r\n\r\n" + body;
  }
  std::string order(const std::string& body) const {
    return request("POST /run", host() + "Content-Type: application/json\r\n", body);
  }

  /// These send a request, and return the whole response.
  std::string send(const std::string& line, const std::string& headers, const std::string& body = {}) const {
    return response_on(open(request(line, headers, body)));
  }
  std::string post(const std::string& body) const { return response_on(open(order(body))); }
  std::string get(const std::string& path) const { return send("GET " + path, host()); }
  nlohmann::json run(const nlohmann::json& wanted) const {
    const std::string response = post(wanted.dump());
    return nlohmann::json::parse(response.substr(response.find("\r\n\r\n") + 4));
  }
  std::string host() const { return "Host: 127.0.0.1:" + std::to_string(port) + "\r\n"; }

  unsigned short port = 0;

 private:
  pid_t process_ = -1;
};

}  // namespace faultline::command
