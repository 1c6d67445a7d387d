// The client/server protocol of MySQL and MariaDB. Each query, execution of a prepared statement, or ping is a call.
//
// A command has the sequence number 0. Its response begins with the number 1, and that packet says whether it failed.
#include <deque>
#include <map>

#include "machines/rpc/frames.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

constexpr FrameFormat mysql_packet{.header_size = 4, .length_offset = 0, .length_size = 3, .is_little_endian = true};

enum class MysqlCommand : std::uint8_t { Quit = 1, Query = 3, Ping = 14, Prepare = 22, Execute, LongData, Close };

class MysqlDecoder final : public Decoder {
 public:
  void sent(std::string_view bytes, Messages& out) override {
    while (!has_switched_) {
      const auto packet = from_client_.take(bytes, mysql_packet);
      if (!packet) return;
      if (!std::exchange(has_logged_in_, true)) on_login(packet->payload);
      else if (packet->header.back() == 0 && !packet->payload.empty()) on_command(packet->payload, out);
    }
  }

  void received(std::string_view bytes, Messages& out) override {
    while (!has_switched_) {
      const auto packet = from_server_.take(bytes, mysql_packet);
      if (!packet) return;
      // In a long result the numbers wrap around, from 255 to 0.
      const bool is_first = packet->header.back() == 1 && last_number_ != 0;
      last_number_ = packet->header.back();
      if (is_first && !awaited_.empty() && !packet->payload.empty()) on_response(packet->payload, out);
    }
  }

  std::string rejection() const override {
    constexpr std::string_view shutdown_error = "\xff\x1d\x04#08S01Server shutdown in progress";  // 1053
    if (has_switched_ || awaited_.size() != 1 || !from_server_.is_between_frames()) return {};
    return std::string{static_cast<char>(shutdown_error.size()), 0, 0, 1}.append(shutdown_error);
  }

  bool has_switched() const override { return has_switched_; }

 private:
  struct Awaited {
    std::optional<std::uint64_t> call{};
    std::string statement{};  ///< that is being prepared
  };

  void on_login(std::string_view packet) {
    constexpr std::uint64_t compression = 1 << 5, tls = 1 << 11, zstd = 1 << 26, query_attributes = 1 << 27;
    const std::uint64_t capabilities = little_endian(packet.substr(0, 4));
    has_switched_ = (capabilities & (compression | tls | zstd)) != 0;
    has_attributes_ = (capabilities & query_attributes) != 0;
  }

  void on_command(std::string_view fields, Messages& out) {
    using enum MysqlCommand;
    constexpr std::string_view no_attributes("\0\1", 2);
    const auto command = static_cast<MysqlCommand>(take_bytes(fields, 1).front());
    const std::uint64_t id = little_endian(fields.substr(0, 4));
    if (awaited_.empty()) last_number_ = 1;  // the previous result may have ended with 0
    if (command == Query && has_attributes_ && fields.starts_with(no_attributes)) fields.remove_prefix(2);
    if (command == Query) add_call(fields, out);
    else if (command == Ping) add_call("PING", out);
    else if (command == Execute) add_call(statements_.contains(id) ? statements_.at(id) : "EXECUTE", out);
    else if (command == Prepare) awaited_.push_back({.statement = short_name(fields)});
    else if (command == Close) statements_.erase(id);
    else if (command != Quit && command != LongData) awaited_.emplace_back();
    if (awaited_.size() > most_remembered) has_switched_ = true;
  }

  /// Drivers put the values into the text of a statement, so its first string ends the name.
  void add_call(std::string_view statement, Messages& out) {
    const std::size_t quote = statement.find('\''), space = statement.rfind(' ', quote);
    const std::size_t end = quote == std::string_view::npos ? statement.size() : std::min(space, statement.size());
    out.push_back(request_message(calls_, statement.substr(0, end), statement.substr(end)));
    awaited_.push_back({calls_++});
  }

  void on_response(std::string_view fields, Messages& out) {
    constexpr std::size_t size_of_sql_state = 6;
    const Awaited awaited = std::move(awaited_.front());
    awaited_.pop_front();
    const char kind = take_bytes(fields, 1).front();
    if (kind == 0 && !awaited.statement.empty() && statements_.size() < most_remembered)
      statements_[little_endian(fields.substr(0, 4))] = awaited.statement;
    if (!awaited.call) return;
    if (kind != '\xff') return out.push_back(response_message(*awaited.call, kind == 0 ? "OK" : "(rows)", false));
    const std::string code = std::to_string(little_endian(take_bytes(fields, 2)));
    if (fields.starts_with('#')) take_bytes(fields, size_of_sql_state);
    out.push_back(response_message(*awaited.call, "ERROR " + code + " " + std::string(fields), true));
  }

  FrameSplitter from_client_, from_server_;
  bool has_logged_in_ = false, has_switched_ = false, has_attributes_ = false;
  char last_number_ = 0;  ///< of the server's packets
  std::map<std::uint64_t, std::string> statements_;
  std::deque<Awaited> awaited_;
  std::uint64_t calls_ = 0;
};

}  // namespace

bool is_mysql_greeting(std::string_view bytes) {
  constexpr std::string_view after_length("\0\0\0\x0a", 4);  // a short first packet, of protocol version 10
  return bytes.size() > 1 && bytes.substr(1).starts_with(after_length);
}

std::unique_ptr<Decoder> make_mysql_decoder() { return std::make_unique<MysqlDecoder>(); }

}  // namespace faultline::rpc
