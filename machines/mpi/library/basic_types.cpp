// The predefined datatypes, and their arithmetic.
#include <cstdint>
#include <cstdio>
#include <cstring>

#include "machines/mpi/library/datatype.hpp"

namespace faultline::libmpi {
namespace {

struct Character {
  signed char code;
};
struct Byte {
  unsigned char code;
};
template <class T> struct Complex {
  T real, imaginary;
};
/// For MPI_MAXLOC and MPI_MINLOC.
template <class Value, class Index = int> struct Located {
  Value value;
  Index index;
};

template <class T> bool apply(Operator op, T in, T& inout) {
  using enum Operator;
  if (op == Max) inout = in > inout ? in : inout;
  else if (op == Min) inout = in < inout ? in : inout;
  else if constexpr (std::is_floating_point_v<T>) {
    if (op == Sum) inout += in;
    else if (op == Product) inout *= in;
    else return false;
  } else if (op == Sum) __builtin_add_overflow(in, inout, &inout);
  else if (op == Product) __builtin_mul_overflow(in, inout, &inout);
  else if (op == And) inout = in && inout;
  else if (op == Or) inout = in || inout;
  else if (op == Xor) inout = !in != !inout;
  else if (op == BitAnd) inout &= in;
  else if (op == BitOr) inout |= in;
  else if (op == BitXor) inout ^= in;
  else return false;
  return true;
}
bool apply(Operator op, Character in, Character& inout) { return apply(op, in.code, inout.code); }
bool apply(Operator op, Byte in, Byte& inout) { return apply(op, in.code, inout.code); }

template <class T> bool apply(Operator op, Complex<T> in, Complex<T>& inout) {
  const auto [real, imaginary] = inout;
  if (op == Operator::Sum) inout = {in.real + real, in.imaginary + imaginary};
  else inout = {in.real * real - in.imaginary * imaginary, in.real * imaginary + in.imaginary * real};
  return op == Operator::Sum || op == Operator::Product;
}

template <class T> std::string text_of_value(T value) {
  if constexpr (std::is_integral_v<T>) return std::to_string(value);
  char text[32];
  std::snprintf(text, sizeof text, "%g", static_cast<double>(value));
  return text;
}
std::string text_of_value(Character value) { return std::to_string(value.code); }
std::string text_of_value(Byte value) { return std::to_string(value.code); }
template <class T> std::string text_of_value(Complex<T> value) {
  return text_of_value(value.real) + (value.imaginary < 0 ? "" : "+") + text_of_value(value.imaginary) + "i";
}

template <class T> T load(const char* bytes) {
  T value;
  std::memcpy(&value, bytes, sizeof value);
  return value;
}

template <class T> bool combine_values(Operator op, const char* in, char* inout, std::size_t count) {
  for (; count > 0; --count, in += sizeof(T), inout += sizeof(T)) {
    T result = load<T>(inout);
    if (!apply(op, load<T>(in), result)) return false;
    std::memcpy(inout, &result, sizeof result);
  }
  return true;
}

template <class Value, class Index> bool combine_located(Operator op, const char* in, char* inout, std::size_t count) {
  constexpr std::size_t size = sizeof(Value) + sizeof(Index);
  if (op != Operator::MaxLoc && op != Operator::MinLoc) return false;
  for (; count > 0; --count, in += size, inout += size) {
    const auto one = load<Value>(in), other = load<Value>(inout);
    const bool is_earlier = load<Index>(in + sizeof(Value)) < load<Index>(inout + sizeof(Value));
    if (one == other ? is_earlier : (one > other) == (op == Operator::MaxLoc)) std::memcpy(inout, in, size);
  }
  return true;
}

template <class T>
constexpr Element element{sizeof(T), combine_values<T>,
                          [](const char* bytes) { return text_of_value(load<T>(bytes)); }};
template <class Value, class Index>
constexpr Element element<Located<Value, Index>>{sizeof(Value) + sizeof(Index), combine_located<Value, Index>, nullptr};

struct BasicType {
  const void* symbol;
  const char* name;
  const Element* whole;
  Aint extent, alignment;
  Datatype::Block first, second{};
};

template <class T> constexpr BasicType basic_type(const void* symbol, const char* name, const T*) {
  return {symbol, name, &element<T>, sizeof(T), alignof(T), {0, sizeof(T), &element<T>}};
}
template <class Value, class Index>
constexpr BasicType basic_type(const void* symbol, const char* name, const Located<Value, Index>*) {
  using T = Located<Value, Index>;
  return {symbol,
          name,
          &element<T>,
          sizeof(T),
          alignof(T),
          {0, sizeof(Value), &element<Value>},
          {offsetof(T, index), sizeof(Index), &element<Index>}};
}

using FloatPair = Located<float, float>;
using DoublePair = Located<double, double>;

// clang-format off
#define FAULTLINE_BASIC_TYPES(X) \
  X(char, CHAR, Character) X(character, CHARACTER, Character) X(byte, BYTE, Byte) X(packed, PACKED, Byte) \
  X(signed_char, SIGNED_CHAR, int8_t) X(unsigned_char, UNSIGNED_CHAR, uint8_t) X(wchar, WCHAR, int32_t) \
  X(short, SHORT, int16_t) X(unsigned_short, UNSIGNED_SHORT, uint16_t) \
  X(int, INT, int32_t) X(unsigned, UNSIGNED, uint32_t) \
  X(long, LONG, int64_t) X(unsigned_long, UNSIGNED_LONG, uint64_t) \
  X(long_long_int, LONG_LONG_INT, int64_t) X(unsigned_long_long, UNSIGNED_LONG_LONG, uint64_t) \
  X(int8_t, INT8_T, int8_t) X(int16_t, INT16_T, int16_t) X(int32_t, INT32_T, int32_t) X(int64_t, INT64_T, int64_t) \
  X(uint8_t, UINT8_T, uint8_t) X(uint16_t, UINT16_T, uint16_t) \
  X(uint32_t, UINT32_T, uint32_t) X(uint64_t, UINT64_T, uint64_t) \
  X(aint, AINT, int64_t) X(offset, OFFSET, int64_t) X(count, COUNT, int64_t) \
  X(c_bool, C_BOOL, uint8_t) X(cxx_bool, CXX_BOOL, uint8_t) \
  X(float, FLOAT, float) X(double, DOUBLE, double) X(long_double, LONG_DOUBLE, long double) \
  X(c_complex, C_COMPLEX, Complex<float>) X(c_float_complex, C_COMPLEX, Complex<float>) \
  X(c_double_complex, C_DOUBLE_COMPLEX, Complex<double>) \
  X(c_long_double_complex, C_LONG_DOUBLE_COMPLEX, Complex<long double>) \
  X(cxx_cplex, CXX_FLOAT_COMPLEX, Complex<float>) X(cxx_dblcplex, CXX_DOUBLE_COMPLEX, Complex<double>) \
  X(cxx_ldblcplex, CXX_LONG_DOUBLE_COMPLEX, Complex<long double>) \
  X(2int, 2INT, Located<int>) X(short_int, SHORT_INT, Located<short>) X(long_int, LONG_INT, Located<long>) \
  X(float_int, FLOAT_INT, Located<float>) X(double_int, DOUBLE_INT, Located<double>) \
  X(longdbl_int, LONG_DOUBLE_INT, Located<long double>) \
  X(integer, INTEGER, int32_t) X(integer1, INTEGER1, int8_t) X(integer2, INTEGER2, int16_t) \
  X(integer4, INTEGER4, int32_t) X(integer8, INTEGER8, int64_t) \
  X(logical, LOGICAL, int32_t) X(logical1, LOGICAL1, int8_t) X(logical2, LOGICAL2, int16_t) \
  X(logical4, LOGICAL4, int32_t) X(logical8, LOGICAL8, int64_t) \
  X(real, REAL, float) X(real4, REAL4, float) X(real8, REAL8, double) X(real16, REAL16, long double) \
  X(dblprec, DOUBLE_PRECISION, double) X(cplex, COMPLEX, Complex<float>) X(dblcplex, DOUBLE_COMPLEX, Complex<double>) \
  X(complex8, COMPLEX8, Complex<float>) X(complex16, COMPLEX16, Complex<double>) \
  X(complex32, COMPLEX32, Complex<long double>) \
  X(2integer, 2INTEGER, Located<int>) X(2real, 2REAL, FloatPair) X(2dblprec, 2DOUBLE_PRECISION, DoublePair)
// clang-format on

}  // namespace

#define FAULTLINE_TYPE_SYMBOL(symbol, name, type) FAULTLINE_HANDLE(ompi_mpi_##symbol, 512)
FAULTLINE_BASIC_TYPES(FAULTLINE_TYPE_SYMBOL)
FAULTLINE_HANDLE(ompi_mpi_datatype_null, 512)

// NOLINTNEXTLINE(bugprone-macro-parentheses)
#define FAULTLINE_TYPE_ROW(symbol, name, type) basic_type(ompi_mpi_##symbol, "MPI_" #name, static_cast<type*>(nullptr)),
static constexpr BasicType basic_types[] = {FAULTLINE_BASIC_TYPES(FAULTLINE_TYPE_ROW)};

void predefine_datatypes() {
  for (const BasicType& basic : basic_types) {
    Datatype& type = *predefine<Datatype>(basic.symbol, basic.name);
    type.blocks = {basic.first};
    if (basic.second.element) type.blocks.push_back(basic.second);
    type.size = basic.whole->size;
    type.upper = basic.extent;
    type.true_upper = type.blocks.back().offset + static_cast<Aint>(type.blocks.back().size);
    type.alignment = basic.alignment;
    type.is_committed = true;
    type.basic_type = static_cast<int>(&basic - basic_types);
  }
}

const Element& element_of_basic_type(int index) { return *basic_types[index].whole; }
bool is_character(const Element* e) { return e == &element<Character>; }
bool is_byte(const Element* e) { return e == &element<Byte>; }

}  // namespace faultline::libmpi
