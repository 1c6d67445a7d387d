#include "check/history/read/inflate.hpp"

#include <zlib.h>

#include <array>
#include <new>

namespace faultline::history {

class InflateStream::Buffer : public std::streambuf {
 public:
  Buffer(std::istream& compressed, DeflateWrapper wrapper) : compressed_(compressed), wrapper_(wrapper) {
    constexpr int window_bits[] = {16 + MAX_WBITS, MAX_WBITS, -MAX_WBITS};  // zlib's codes for each DeflateWrapper
    if (inflateInit2(&zlib_, window_bits[static_cast<int>(wrapper)]) != Z_OK) throw std::bad_alloc();
  }
  ~Buffer() override { inflateEnd(&zlib_); }
  Buffer(const Buffer&) = delete;
  Buffer& operator=(const Buffer&) = delete;

  std::string error;

 private:
  int_type underflow() override {
    zlib_.next_out = reinterpret_cast<Bytef*>(output_.data());
    zlib_.avail_out = chunk_bytes;
    while (zlib_.avail_out == chunk_bytes && error.empty()) {
      if (zlib_.avail_in == 0) refill();
      if (!has_member_ended_) decompress();
      else if (zlib_.avail_in != 0) continue_after_member();
      else break;
    }
    setg(output_.data(), output_.data(), output_.data() + (chunk_bytes - zlib_.avail_out));
    return gptr() == egptr() ? traits_type::eof() : traits_type::to_int_type(*gptr());
  }

  void refill() {
    compressed_.read(input_.data(), chunk_bytes);
    zlib_.next_in = reinterpret_cast<Bytef*>(input_.data());
    zlib_.avail_in = static_cast<uInt>(compressed_.gcount());
    bytes_read_ += zlib_.avail_in;
    if (compressed_.bad()) fail("read error");
  }

  void decompress() {
    const int status = inflate(&zlib_, Z_NO_FLUSH);
    if (status == Z_MEM_ERROR) throw std::bad_alloc();
    if (status == Z_STREAM_END) has_member_ended_ = true;
    else if (status == Z_BUF_ERROR) fail("unexpected end of data");
    else if (status != Z_OK) fail(zlib_.msg ? zlib_.msg : zError(status));
  }

  /// As in gzip(1), zero padding or another member may follow a member.
  void continue_after_member() {
    if (wrapper_ != DeflateWrapper::Gzip) {
      fail("trailing data");
    } else if (*zlib_.next_in == 0) {
      ++zlib_.next_in;
      --zlib_.avail_in;
    } else {
      inflateReset(&zlib_);
      has_member_ended_ = false;
    }
  }

  void fail(const std::string& cause) {
    if (error.empty()) error = cause + " at byte " + std::to_string(bytes_read_ - zlib_.avail_in);
  }

  static constexpr uInt chunk_bytes = 1 << MAX_WBITS;  // the size of the DEFLATE window
  std::istream& compressed_;
  const DeflateWrapper wrapper_;
  z_stream zlib_{};
  std::array<char, chunk_bytes> input_{}, output_{};
  std::uint64_t bytes_read_ = 0;
  bool has_member_ended_ = false;
};

InflateStream::InflateStream(std::istream& compressed, DeflateWrapper wrapper)
    : std::istream(nullptr),
      buffer_(std::make_unique<Buffer>(compressed, wrapper)) {
  rdbuf(buffer_.get());
  exceptions(badbit);  // otherwise std::bad_alloc would look like the end of the data
}

InflateStream::~InflateStream() = default;

const std::string& InflateStream::error() const { return buffer_->error; }

}  // namespace faultline::history
