// store [--no-sync] PEER...: a replicated set of words, in Boost.Asio. It does not use Faultline.
//
// A client sends one line on port 7000, and gets one back:
//   add WORD    "ok" when this server and all its peers have the word on their disks
//   copy WORD   the same for this server alone; servers send this to each other
//   list        all words
// With --no-sync the server responds before a word is durable, so a power loss can drop it.
#include <fcntl.h>
#include <unistd.h>

#include <fstream>
#include <iostream>
#include <set>
#include <utility>  // Boost 1.74 needs it before Asio

#ifdef __clang__  // Boost 1.74 does not know that it has coroutines
#define BOOST_ASIO_HAS_CO_AWAIT 1
#define BOOST_ASIO_HAS_STD_COROUTINE 1
#endif
#include <boost/asio.hpp>

namespace asio = boost::asio;
using asio::use_awaitable;
using asio::ip::tcp;
using namespace std::chrono_literals;

/// The set of words, stored in a file with one word per line.
class Words {
 public:
  explicit Words(bool syncs) : syncs_(syncs), file_(open("words", O_WRONLY | O_CREAT | O_APPEND, 0600)) {
    std::ifstream stored("words");
    for (std::string line; std::getline(stored, line);)
      if (line.ends_with('.') && line.find('\0') == line.npos) all_.insert(line.substr(0, line.size() - 1));
    sync();  // after a kill, the file may contain words that are not yet durable
  }

  /// The leading newline terminates a line that a power loss has torn, and the dot marks a complete word.
  void add(const std::string& word) {
    const std::string line = "\n" + word + ".\n";
    for (std::string_view rest = line; !rest.empty();) {
      const ssize_t written = write(file_, rest.data(), rest.size());
      if (written < 0) fail();
      rest.remove_prefix(static_cast<std::size_t>(written));
    }
    sync();
    all_.insert(word);
  }
  std::string list() const {
    std::string text;
    for (const std::string& word : all_) text += word + " ";
    return text;
  }

 private:
  void sync() const {
    if (syncs_ && fsync(file_) != 0) fail();
  }
  [[noreturn]] static void fail() {
    std::perror("the file of the words");
    std::exit(1);
  }

  bool syncs_;
  int file_;
  std::set<std::string> all_;
};

asio::awaitable<std::string> read_line(tcp::socket& socket) {
  std::string line;
  const std::size_t size = co_await asio::async_read_until(socket, asio::dynamic_buffer(line), '\n', use_awaitable);
  co_return line.substr(0, size - 1);
}

/// Throws if the peer does not respond within a second.
asio::awaitable<void> copy_to(std::string peer, std::string word) {
  const auto executor = co_await asio::this_coro::executor;
  const auto socket = std::make_shared<tcp::socket>(executor);
  asio::steady_timer limit(executor, 1s);
  limit.async_wait([socket](auto /*error*/) { socket->close(); });
  tcp::resolver resolver(executor);
  const auto found = resolver.resolve(tcp::v4(), peer, "7000");
  co_await socket->async_connect(*found.begin(), use_awaitable);
  const std::string request = "copy " + word + "\n";
  co_await asio::async_write(*socket, asio::buffer(request), use_awaitable);
  co_await read_line(*socket);
}

/// An exception ends the connection, and the client does not know whether its word was added.
asio::awaitable<void> serve(tcp::socket socket, Words* words, const std::vector<std::string>* peers) {
  const std::string line = co_await read_line(socket);
  const std::string word = line.substr(line.find(' ') + 1);
  if (line != "list") words->add(word);
  if (line.starts_with("add "))
    for (const std::string& peer : *peers) co_await copy_to(peer, word);
  const std::string answer = (line == "list" ? words->list() : "ok") + "\n";
  co_await asio::async_write(socket, asio::buffer(answer), use_awaitable);
}

asio::awaitable<void> accept_all(tcp::acceptor* acceptor, Words* words, const std::vector<std::string>* peers) {
  for (;;) {
    tcp::socket socket = co_await acceptor->async_accept(use_awaitable);
    asio::co_spawn(acceptor->get_executor(), serve(std::move(socket), words, peers), asio::detached);
  }
}

int main(int argc, char** argv) {
  std::vector<std::string> peers(argv + 1, argv + argc);
  Words words(std::erase(peers, "--no-sync") == 0);
  std::erase(peers, asio::ip::host_name());
  asio::io_context context;
  tcp::acceptor acceptor(context, {tcp::v4(), 7000});
  std::cout << "listening, with the words: " << words.list() << '\n' << std::flush;
  asio::co_spawn(context, accept_all(&acceptor, &words, &peers), asio::detached);
  context.run();
  return 1;  // it cannot accept any more
}
