// Version 3 of the PostgreSQL protocol. Each Query or Execute message is a call.
//
// The server works through the client's messages in order, so one queue pairs them with its responses. A statement can
// still fail after CommandComplete, when its implicit transaction commits. So the last call before a ReadyForQuery
// returns with that message, which the server sends in the same write and for which clients wait.
#include <deque>
#include <map>

#include "machines/rpc/frames.hpp"
#include "machines/rpc/postgres_values.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

constexpr FrameFormat postgres_startup_frame{4, 0, 4, 4}, postgres_typed_frame{5, 1, 4, 4};

class PostgresDecoder final : public Decoder {
 public:
  void sent(std::string_view bytes, Messages& out) override {
    while (!is_stopped_) {
      const auto frame = from_client_.take(bytes, has_started_ ? postgres_typed_frame : postgres_startup_frame);
      if (!frame) return;
      if (has_started_) on_client_message(frame->header.front(), frame->payload, out);
      else on_startup(big_endian(frame->payload.substr(0, 4)));
      if (awaited_.size() > 4 * most_remembered) is_stopped_ = true;
    }
  }

  void received(std::string_view bytes, Messages& out) override {
    if (!bytes.empty() && std::exchange(awaits_encryption_, false) && take_bytes(bytes, 1) != "N") is_stopped_ = true;
    while (!is_stopped_) {
      const auto frame = from_server_.take(bytes, postgres_typed_frame);
      if (!frame) return;
      if (!awaited_.empty()) on_server_message(frame->header.front(), frame->payload, out);
    }
  }

  std::string rejection() const override {
    using namespace std::string_view_literals;
    constexpr auto fields = "SFATAL\0VFATAL\0C57P01\0Mterminating connection due to administrator command\0\0"sv;
    if (is_stopped_ || answered_ + 1 != calls_ || !from_server_.is_between_frames()) return {};
    return big_endian_bytes(fields.size() + 4, 4).insert(0, 1, 'E').append(fields);
  }

  bool has_switched() const override { return is_stopped_; }

 private:
  struct Statement {
    std::string text{};
    std::vector<std::uint64_t> types{};
  };
  struct Portal {
    std::string statement{}, parameters{};
  };
  /// What the server has yet to respond to. A Query is a Call and a Sync.
  struct Awaited {
    enum class Kind : std::uint8_t { Call, Describe, Sync };
    Kind kind{};
    bool is_query = false;
    std::string statement{};  ///< the name, in a Describe
  };
  using Kind = Awaited::Kind;

  /// The server also ignores the rest of a name.
  static std::string take_name(std::string_view& fields) {
    constexpr std::size_t longest_name = 63;
    return std::string(take_postgres_string(fields).substr(0, longest_name));
  }

  template <class Value>
  static void remember(std::map<std::string, Value>& values, const std::string& name, Value value) {
    if (values.size() == most_remembered && !values.contains(name)) values.erase(std::prev(values.end()));
    values[name] = std::move(value);
  }

  void on_startup(std::uint64_t code) {
    awaits_encryption_ = code == postgres_ssl_request || code == postgres_gss_request;
    has_started_ = is_postgres_version(code);
    is_stopped_ = !awaits_encryption_ && !has_started_;
    if (has_started_) awaited_.push_back({Kind::Sync});
  }

  void on_client_message(char type, std::string_view fields, Messages& out) {
    if (type == 'Q') {
      out.push_back(request_message(calls_++, take_postgres_string(fields), ""));
      awaited_.push_back({.kind = Kind::Call, .is_query = true});
    }
    if (type == 'Q' || type == 'S' || type == 'F') awaited_.push_back({Kind::Sync});
    else if (type == 'P') on_parse(fields);
    else if (type == 'B') on_bind(fields);
    else if (type == 'E') on_execute(take_name(fields), out);
    else if (type == 'D' && take_bytes(fields, 1) == "S")
      awaited_.push_back({Kind::Describe, false, take_name(fields)});
    else if (type == 'C' && take_bytes(fields, 1) == "S") statements_.erase(take_name(fields));
  }

  void on_parse(std::string_view fields) {
    const std::string name = take_name(fields);
    std::string text = short_name(take_postgres_string(fields));
    remember(statements_, name, {std::move(text), take_postgres_numbers(fields, 4)});
  }

  void on_bind(std::string_view fields) {
    const std::string portal = take_name(fields), name = take_name(fields);
    const auto found = statements_.find(name);
    const Statement statement = found == statements_.end() ? Statement{"EXECUTE " + name} : found->second;
    remember(portals_, portal, {statement.text, text_of_postgres_parameters(fields, statement.types)});
  }

  void on_execute(const std::string& name, Messages& out) {
    const auto found = portals_.find(name);
    const Portal portal = found == portals_.end() ? Portal{"FETCH " + name} : found->second;
    out.push_back(request_message(calls_++, portal.statement, portal.parameters));
    awaited_.push_back({Kind::Call});
  }

  void on_server_message(char type, std::string_view fields, Messages& out) {
    if (type == 'D' && first_row_.empty()) first_row_ = text_of_postgres_row(fields);
    else if (type == 'C') on_complete(take_postgres_string(fields), out);
    else if (type == 'I') on_complete("(empty)", out);
    else if (type == 's') on_complete("(suspended)", out);
    else if (type == 'E') end_calls_before_sync(text_of_postgres_error(fields), true, out);
    else if (type == 'Z') on_ready(out);
    else if (type == 't' && awaited_.front().kind == Kind::Describe) on_parameter_types(fields);
    // The server ignores the Sync that a client sends before it knows that the statement is COPY FROM STDIN.
    else if (type == 'G' && is_last_before_sync() && !awaited_.front().is_query) awaited_.erase(awaited_.begin() + 1);
    else if (type == 'W') is_stopped_ = true;  // streaming replication
  }

  bool is_last_before_sync() const { return awaited_.size() > 1 && awaited_[1].kind == Kind::Sync; }

  void on_parameter_types(std::string_view fields) {
    const auto statement = statements_.find(awaited_.front().statement);
    if (statement != statements_.end()) statement->second.types = take_postgres_numbers(fields, 4);
    awaited_.pop_front();
  }

  void on_complete(std::string_view tag, Messages& out) {
    if (awaited_.front().kind != Kind::Call) return;
    result_ = one_line(tag);
    append_words(result_, std::exchange(first_row_, {}));
    if (is_last_before_sync()) return;
    out.push_back(response_message(answered_++, std::exchange(result_, {}), false));
    awaited_.pop_front();
  }

  void on_ready(Messages& out) {
    const bool is_skipped = result_.empty();
    end_calls_before_sync(is_skipped ? std::string(skipped) : result_, is_skipped, out);
    if (!awaited_.empty()) awaited_.pop_front();
  }

  /// The first call has this outcome. Any others follow an error, so the server skips them.
  void end_calls_before_sync(std::string_view outcome, bool is_error, Messages& out) {
    for (; !awaited_.empty() && awaited_.front().kind != Kind::Sync; awaited_.pop_front())
      if (awaited_.front().kind == Kind::Call)
        out.push_back(response_message(answered_++, std::exchange(outcome, skipped), std::exchange(is_error, true)));
    result_.clear();
    first_row_.clear();
  }

  static constexpr std::string_view skipped = "skipped after an earlier error";

  FrameSplitter from_client_, from_server_;
  bool awaits_encryption_ = false, has_started_ = false, is_stopped_ = false;
  std::map<std::string, Statement> statements_;
  std::map<std::string, Portal> portals_;
  std::deque<Awaited> awaited_;
  std::string first_row_, result_;  ///< of the oldest unanswered call
  std::uint64_t calls_ = 0, answered_ = 0;
};

}  // namespace

std::unique_ptr<Decoder> make_postgres_decoder() { return std::make_unique<PostgresDecoder>(); }

}  // namespace faultline::rpc
