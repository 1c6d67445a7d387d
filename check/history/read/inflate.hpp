// inflate.hpp: streaming decompression with zlib, for gzipped histories and HTTP content codings.
#pragma once
#include <cstdint>
#include <istream>
#include <memory>
#include <string>

namespace faultline::history {

/// The header and checksum around DEFLATE data: RFC 1952, RFC 1950, or none (RFC 1951).
enum class DeflateWrapper : std::uint8_t { Gzip, Zlib, None };

/// The decompressed bytes of another stream, in constant memory. Concatenated gzip members form one stream.
/// Damaged input ends the stream, and the checksum comes last, so read to the end and then check error().
class InflateStream : public std::istream {
 public:
  /// `compressed` must outlive this stream.
  InflateStream(std::istream& compressed, DeflateWrapper);
  ~InflateStream() override;

  /// The cause and position, such as "incorrect data check at byte 91". Empty if the input was valid so far.
  const std::string& error() const;

 private:
  class Buffer;
  std::unique_ptr<Buffer> buffer_;
};

}  // namespace faultline::history
