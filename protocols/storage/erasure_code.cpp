// Reed-Solomon codes over GF(2^8) by the library ISA-L (Reed and Solomon, SIAM 1960).
#include "protocols/storage/erasure_code.hpp"

#include <isa-l/erasure_code.h>

#include <stdexcept>

namespace faultline {
namespace {

using Matrix = std::vector<unsigned char>;  // row by row
unsigned char* bytes_of(std::string& block) { return reinterpret_cast<unsigned char*>(block.data()); }

/// Multiplies a matrix by `blocks`, byte by byte, in the field GF(2^8).
std::vector<std::string> multiply(Matrix matrix, std::vector<std::string> blocks) {
  const std::size_t columns = blocks.size(), rows = matrix.size() / columns, size = blocks.front().size();
  std::vector<std::string> result(rows, std::string(size, '\0'));
  if (size == 0 || rows == 0) return result;
  Matrix tables(32 * columns * rows);
  std::vector<unsigned char*> from, to;
  for (std::string& block : blocks) from.push_back(bytes_of(block));
  for (std::string& block : result) to.push_back(bytes_of(block));
  ec_init_tables(static_cast<int>(columns), static_cast<int>(rows), matrix.data(), tables.data());
  ec_encode_data(static_cast<int>(size), static_cast<int>(columns), static_cast<int>(rows), tables.data(), from.data(),
                 to.data());
  return result;
}
/// The matrix that makes all blocks of the data blocks. Its upper part is the identity.
Matrix code_matrix(const ErasureCode& code) {
  Matrix matrix((code.data + code.parity) * code.data);
  gf_gen_rs_matrix(matrix.data(), static_cast<int>(code.data + code.parity), static_cast<int>(code.data));
  return matrix;
}

}  // namespace

std::vector<std::string> ErasureCode::encode(std::string_view object) const {
  const std::size_t size = (object.size() + data - 1) / data;
  std::string padded(object);
  padded.resize(size * data);
  std::vector<std::string> blocks;
  for (std::size_t i = 0; i < data; ++i) blocks.push_back(padded.substr(i * size, size));
  return multiply(code_matrix(*this), blocks);
}

std::string ErasureCode::decode(const std::map<std::uint64_t, std::string>& blocks, std::uint64_t size) const {
  if (blocks.size() < data) throw std::logic_error("too few blocks to decode an object");
  const Matrix all = code_matrix(*this);
  Matrix rows, inverse(data * data);
  std::vector<std::string> chosen;
  for (const auto& [i, block] : blocks) {
    if (chosen.size() == data) break;
    const auto row = all.begin() + static_cast<std::ptrdiff_t>(i * data);
    rows.insert(rows.end(), row, row + static_cast<std::ptrdiff_t>(data));
    chosen.push_back(block);
  }
  if (gf_invert_matrix(rows.data(), inverse.data(), static_cast<int>(data)) != 0)
    throw std::logic_error("these blocks do not determine the object");
  std::string object;
  for (const std::string& block : multiply(inverse, chosen)) object += block;
  object.resize(size);
  return object;
}

}  // namespace faultline
