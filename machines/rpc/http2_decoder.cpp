// Cleartext HTTP/2 (RFC 9113) and gRPC. Each stream that the client opens is a call.
//
// A gRPC server can act on the first message of a stream, so that completes the request. The outcome of a gRPC call is
// in the trailers, so they complete the response.
#include "machines/rpc/protocols.hpp"

#include <nghttp2/nghttp2.h>

#include <map>

#include "machines/rpc/frames.hpp"
#include "machines/rpc/grpc_text.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

struct Http2Headers {
  std::string method{}, path{}, status{}, content_type{}, grpc_status{}, grpc_message{};

  void add(std::string_view name, std::string_view value) {
    value = value.substr(0, longest_summary);
    if (name == ":method") method = value;
    else if (name == ":path") path = value;
    else if (name == ":status") status = value;
    else if (name == "content-type") content_type = value;
    else if (name == "grpc-status") grpc_status = value;
    else if (name == "grpc-message") grpc_message = value;
  }
};

/// A DATA, HEADERS or RST_STREAM frame.
struct Http2Frame {
  std::uint64_t type = 0, stream = 0;
  bool ends_stream = false;
  std::string payload{};   ///< its start, without padding
  std::uint64_t size = 0;  ///< of the payload
  Http2Headers headers{};
};

/// The frames of one direction.
class Http2Reader {
 public:
  Http2Reader() {
    constexpr std::size_t largest_table = 1 << 20;  // accepts what the peers agree on, without reading their SETTINGS
    nghttp2_hd_inflater* inflater = nullptr;
    if (nghttp2_hd_inflate_new(&inflater) != 0) throw std::bad_alloc();
    inflater_.reset(inflater);
    is_stopped_ = nghttp2_hd_inflate_change_table_size(inflater, largest_table) != 0;
  }

  /// Consumes bytes up to the end of the next frame that concerns a call. CONTINUATION frames join their HEADERS.
  std::optional<Http2Frame> take(std::string_view& bytes) {
    while (!is_stopped_) {
      const auto wire = frames_.take(bytes, {9, 0, 3});
      if (!wire) break;
      const std::uint64_t type = big_endian(wire->header.substr(3, 1)), flags = big_endian(wire->header.substr(4, 1));
      const bool has_headers = type == NGHTTP2_HEADERS || type == NGHTTP2_PUSH_PROMISE || type == NGHTTP2_CONTINUATION;
      is_stopped_ = is_in_headers_ != (type == NGHTTP2_CONTINUATION) || (has_headers && wire->size > longest_unit);
      if (is_stopped_ || (!has_headers && type != NGHTTP2_DATA && type != NGHTTP2_RST_STREAM)) continue;
      if (type == NGHTTP2_CONTINUATION) frame_.payload = wire->payload;
      else frame_ = without_padding(*wire, type, flags);
      is_in_headers_ = has_headers && (flags & NGHTTP2_FLAG_END_HEADERS) == 0;
      if (has_headers) inflate();
      if (!is_stopped_ && !is_in_headers_ && frame_.type != NGHTTP2_PUSH_PROMISE) return std::exchange(frame_, {});
    }
    return {};
  }

  bool is_between_frames() const { return !is_stopped_ && !is_in_headers_ && frames_.is_between_frames(); }

 private:
  static Http2Frame without_padding(const WireFrame& wire, std::uint64_t type, std::uint64_t flags) {
    std::string_view payload = wire.payload;
    const bool is_padded = type != NGHTTP2_RST_STREAM && (flags & NGHTTP2_FLAG_PADDED) != 0;
    const std::uint64_t padding = is_padded ? big_endian(take_bytes(payload, 1)) : 0;
    if (type == NGHTTP2_HEADERS && (flags & NGHTTP2_FLAG_PRIORITY) != 0) take_bytes(payload, 5);
    if (type == NGHTTP2_PUSH_PROMISE) take_bytes(payload, 4);
    const std::uint64_t size = wire.size - std::min(wire.size, wire.payload.size() - payload.size() + padding);
    return {.type = type,
            .stream = big_endian(wire.header.substr(5)) & 0x7fff'ffff,
            .ends_stream = (flags & NGHTTP2_FLAG_END_STREAM) != 0,
            .payload = std::string(payload.substr(0, size)),
            .size = size};
  }

  void inflate() {
    const auto text = [](const std::uint8_t* start, std::size_t size) {
      return std::string_view(reinterpret_cast<const char*>(start), size);
    };
    std::string_view block = frame_.payload;
    int state = NGHTTP2_HD_INFLATE_EMIT;
    while (state == NGHTTP2_HD_INFLATE_EMIT) {
      nghttp2_nv field{};
      const auto used =
          nghttp2_hd_inflate_hd2(inflater_.get(), &field, &state, reinterpret_cast<const std::uint8_t*>(block.data()),
                                 block.size(), is_in_headers_ ? 0 : 1);
      is_stopped_ = used < 0;
      if (is_stopped_) return;
      block.remove_prefix(static_cast<std::size_t>(used));
      if ((state & NGHTTP2_HD_INFLATE_EMIT) != 0)
        frame_.headers.add(text(field.name, field.namelen), text(field.value, field.valuelen));
    }
    if (!is_in_headers_) nghttp2_hd_inflate_end_headers(inflater_.get());
  }

  FrameSplitter frames_;
  std::unique_ptr<nghttp2_hd_inflater, void (*)(nghttp2_hd_inflater*)> inflater_{nullptr, nghttp2_hd_inflate_del};
  Http2Frame frame_;
  bool is_in_headers_ = false, is_stopped_ = false;
};

std::string http2_frame_bytes(char type, char flags, std::uint64_t stream, const std::string& payload) {
  return big_endian_bytes(payload.size(), 3) + type + flags + big_endian_bytes(stream, 4) + payload;
}

/// A short field that leaves the peer's dynamic table as it is.
std::string hpack_literal(const std::string& name, const std::string& value) {
  return big_endian_bytes(name.size(), 2) + name + big_endian_bytes(value.size(), 1) + value;
}

class Http2Decoder final : public Decoder {
 public:
  void sent(std::string_view bytes, Messages& out) override {
    preface_missing_ -= take_bytes(bytes, preface_missing_).size();
    while (auto frame = from_client_.take(bytes)) {
      if (frame->type == NGHTTP2_HEADERS && frame->stream > last_opened_) open(*frame);
      if (frame->type == NGHTTP2_RST_STREAM) streams_.erase(frame->stream);
      const auto stream = streams_.find(frame->stream);
      if (stream != streams_.end()) on_request_frame(*frame, stream->second, out);
    }
  }

  void received(std::string_view bytes, Messages& out) override {
    std::map<std::uint64_t, std::size_t> without_body;  // by stream: its response in `out`
    while (const auto frame = from_server_.take(bytes)) {
      if (frame->type == NGHTTP2_DATA) {
        const auto response = without_body.extract(frame->stream);
        const std::string_view body = std::string_view(frame->payload).substr(0, longest_summary);
        if (response && is_text(body)) append_words(out[response.mapped()].summary, body);
      }
      const auto stream = streams_.find(frame->stream);
      if (stream == streams_.end() || !on_response_frame(*frame, stream->second, out)) continue;
      without_body[frame->stream] = out.size() - 1;
      streams_.erase(stream);
    }
  }

  std::string rejection() const override {
    const auto latest = streams_.find(last_reported_);
    if (latest == streams_.end() || latest->second.has_response_begun || !from_server_.is_between_frames()) return {};
    const std::string fields = latest->second.is_grpc ? hpack_literal(":status", "200") +
                                                            hpack_literal("content-type", "application/grpc") +
                                                            hpack_literal("grpc-status", "14")
                                                      : hpack_literal(":status", "503");
    // A server must begin with SETTINGS, and may repeat them.
    return http2_frame_bytes(NGHTTP2_SETTINGS, 0, 0, "") +
           http2_frame_bytes(NGHTTP2_HEADERS, NGHTTP2_FLAG_END_HEADERS | NGHTTP2_FLAG_END_STREAM, latest->first,
                             fields);
  }

 private:
  struct Stream {
    std::string method{}, path{};
    bool is_grpc = false, has_response_begun = false;
    std::optional<std::uint64_t> call{};  ///< once the request is reported
    std::string request_body{}, response_body{};
    std::uint64_t request_size = 0;
  };

  void open(const Http2Frame& frame) {
    if (streams_.size() == most_remembered) streams_.erase(streams_.begin());
    last_opened_ = frame.stream;
    streams_[frame.stream] = {.method = frame.headers.method,
                              .path = frame.headers.path,
                              .is_grpc = frame.headers.content_type.starts_with("application/grpc") &&
                                         !frame.headers.content_type.starts_with("application/grpc-web")};
  }

  void on_request_frame(const Http2Frame& frame, Stream& stream, Messages& out) {
    constexpr std::size_t grpc_prefix = 5;  // a flag and a length
    if (frame.type == NGHTTP2_DATA) {
      keep_start(stream.request_body, frame.payload);
      stream.request_size += frame.size;
    }
    const bool has_message = stream.is_grpc && stream.request_size >= grpc_prefix &&
                             stream.request_size - grpc_prefix >= big_endian(stream.request_body.substr(1, 4));
    if (frame.ends_stream || has_message) report_request(frame.stream, stream, out);
  }

  /// Returns the number of the call.
  std::uint64_t report_request(std::uint64_t id, Stream& stream, Messages& out) {
    if (stream.call) return *stream.call;
    out.push_back(stream.is_grpc ? request_message(calls_, stream.path, text_of_grpc_message(stream.request_body))
                                 : http_request_message(calls_, stream.method, stream.path, stream.request_body));
    stream.call = calls_;
    last_reported_ = id;
    return calls_++;
  }

  /// Returns whether it has reported the response.
  bool on_response_frame(const Http2Frame& frame, Stream& stream, Messages& out) {
    const Http2Headers& headers = frame.headers;
    if (headers.status.starts_with('1')) return false;
    const std::uint64_t call = report_request(frame.stream, stream, out);
    stream.has_response_begun = true;
    if (frame.type == NGHTTP2_DATA) keep_start(stream.response_body, frame.payload);
    if (frame.type == NGHTTP2_RST_STREAM) {
      const auto code = static_cast<std::uint32_t>(big_endian(frame.payload));
      out.push_back(response_message(call, std::string("RST_STREAM ") + nghttp2_http2_strerror(code), true));
    } else if (!headers.status.empty() &&
               (!stream.is_grpc || (headers.status != "200" && headers.grpc_status.empty()))) {
      out.push_back(response_message(call, headers.status, stream.is_grpc || headers.status >= "400"));
    } else if (stream.is_grpc && frame.ends_stream) {
      const std::string status = text_of_grpc_status(headers.grpc_status, headers.grpc_message);
      out.push_back(response_message(call, status, headers.grpc_status != "0"));
      append_words(out.back().summary, text_of_grpc_message(stream.response_body));
    } else {
      return false;
    }
    return true;
  }

  Http2Reader from_client_, from_server_;
  std::size_t preface_missing_ = http2_preface.size();
  std::map<std::uint64_t, Stream> streams_;  ///< the unanswered ones
  std::uint64_t last_opened_ = 0, last_reported_ = 0, calls_ = 0;
};

}  // namespace

std::unique_ptr<Decoder> make_http2_decoder() { return std::make_unique<Http2Decoder>(); }

}  // namespace faultline::rpc
