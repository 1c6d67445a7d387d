#include "kernel/elf/demangle.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <boost/core/demangle.hpp>
#include <charconv>
#include <string_view>
#include <utility>

namespace faultline::kernel {
namespace {

/// Reads a symbol of Rust's mangling v0 (RFC 2603), after its "_R". Debian has that only in a static GNU library.
class RustSymbolReader {
 public:
  struct Malformed {};
  explicit RustSymbolReader(std::string_view text) : text_(text) {}

  std::string path() { return nested(&RustSymbolReader::read_path); }

 private:
  using Rule = std::string (RustSymbolReader::*)();
  // A symbol is input, and its references can form cycles or double its length at each level.
  static constexpr int most_depth = 200, most_references = 500;

  std::string type() { return nested(&RustSymbolReader::read_type); }

  std::string nested(Rule rule) {
    if (++depth_ > most_depth) throw Malformed{};
    std::string name = skip('B') ? follow_reference(rule) : (this->*rule)();
    --depth_;
    return name;
  }

  std::string follow_reference(Rule rule) {
    const std::size_t target = number();
    if (is_hidden_) return {};
    if (++references_ > most_references) throw Malformed{};
    const std::size_t after = std::exchange(at_, target);
    std::string name = nested(rule);
    at_ = after;
    return name;
  }

  /// Passes over a part that the name omits.
  void hide(Rule rule) {
    const bool was_hidden = std::exchange(is_hidden_, true);
    nested(rule);
    is_hidden_ = was_hidden;
  }

  std::string read_path() {
    switch (const char tag = next()) {
      case 'C':
        return identifier();
      case 'N': {
        const char kind = next();
        const std::string parent = path(), name = identifier();
        if (kind >= 'A' && kind <= 'Z') return parent + (kind == 'C' ? "::{closure}" : "::{generated}");
        return name.empty() ? parent : parent + "::" + name;
      }
      case 'I': {
        std::string name = path();
        while (!skip('E')) hide_generic_argument();
        return name;
      }
      case 'M':
      case 'X':
        skip_number('s');
        hide(&RustSymbolReader::read_path);  // the module of the impl
        [[fallthrough]];
      case 'Y': {
        std::string self = type();
        return tag == 'M' ? self : "<" + self + " as " + path() + ">";
      }
      default:
        throw Malformed{};
    }
  }

  std::string read_type() {
    constexpr std::string_view basic[] = {"i8",    "bool", "char", "f64", "str",  "f32",  "",    "u8", "isize",
                                          "usize", "",     "i32",  "u32", "i128", "u128", "_",   "",   "",
                                          "i16",   "u16",  "()",   "...", "",     "i64",  "u64", "!"};
    const char tag = next();
    if (tag >= 'a' && tag <= 'z') return std::string(basic[tag - 'a']);
    switch (tag) {
      case 'R':
      case 'Q':
        skip_number('L');
        return (tag == 'R' ? "&" : "&mut ") + type();
      case 'P':
        return "*const " + type();
      case 'O':
        return "*mut " + type();
      case 'S':
        return "[" + type() + "]";
      case 'T':
        return types();
      case 'A': {
        std::string element = type();
        hide(&RustSymbolReader::read_constant);
        return "[" + element + "; _]";
      }
      case 'F': {
        skip_number('G');
        skip('U');
        if (skip('K') && !skip('C')) identifier();
        std::string parameters = types();
        return "fn" + parameters + " -> " + type();
      }
      case 'D':
        return trait_object();
      default:
        --at_;
        return read_path();
    }
  }

  std::string types() {
    std::string list;
    while (!skip('E')) list += (list.empty() ? "" : ", ") + type();
    return "(" + list + ")";
  }

  std::string trait_object() {
    std::string traits;
    skip_number('G');
    while (!skip('E')) {
      traits += (traits.empty() ? "" : " + ") + path();
      while (skip('p')) {
        identifier();
        hide_generic_argument();
      }
    }
    skip_number('L');
    return "dyn " + traits;
  }

  void hide_generic_argument() {
    if (!skip_number('L')) hide(skip('K') ? &RustSymbolReader::read_constant : &RustSymbolReader::read_type);
  }

  std::string read_constant() {
    if (skip('p')) return {};
    while (next() != '_') {}
    return {};
  }

  std::string identifier() {
    skip_number('s');
    skip('u');  // Punycode stays encoded
    std::size_t size = 0;
    if (!skip('0')) {
      const auto [end, error] = std::from_chars(text_.data() + at_, text_.data() + text_.size(), size);
      if (error != std::errc{}) throw Malformed{};
      at_ = static_cast<std::size_t>(end - text_.data());
    }
    skip('_');
    if (size > text_.size() - at_) throw Malformed{};
    return std::string(text_.substr(std::exchange(at_, at_ + size), size));
  }

  /// "_" is 0, and digits in base 62 before it stand for one more than their value.
  std::size_t number() {
    constexpr std::string_view digits = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    if (skip('_')) return 0;
    std::size_t value = 0;
    while (!skip('_')) value = value * digits.size() + digits.find(next());
    return value + 1;
  }

  bool skip_number(char tag) {
    if (!skip(tag)) return false;
    number();
    return true;
  }

  bool skip(char c) {
    if (at_ >= text_.size() || text_[at_] != c) return false;
    ++at_;
    return true;
  }

  char next() {
    if (at_ >= text_.size()) throw Malformed{};
    return text_[at_++];
  }

  std::string_view text_;
  std::size_t at_ = 0;
  int depth_ = 0, references_ = 0;
  bool is_hidden_ = false;
};

/// Rust's legacy symbols are mangled as those of C++, but end in a hash and escape punctuation.
std::string without_rust_hash(std::string name) {
  constexpr std::string_view rust_hash = "::h0123456789abcdef";
  constexpr std::pair<const char*, const char*> rust_escapes[] = {{"_$", "$"},    {"$LT$", "<"},  {"$GT$", ">"},
                                                                  {"$u20$", " "}, {"$u7b$", "{"}, {"$u7d$", "}"},
                                                                  {"$RF$", "&"},  {"$C$", ","},   {"..", "::"}};
  if (const std::size_t hash = name.rfind("::h");
      hash != name.npos && name.find_first_not_of("0123456789abcdef", hash + 3) - hash >= rust_hash.size() &&
      name.size() - hash >= rust_hash.size()) {
    name.resize(hash);
    for (const auto& [escape, text] : rust_escapes) boost::replace_all(name, escape, text);
  }
  return name;
}

}  // namespace

std::string demangle(const std::string& symbol) {
  if (symbol.starts_with("_Z")) return without_rust_hash(boost::core::demangle(symbol.c_str()));
  if (!symbol.starts_with("_R")) return symbol;
  try {
    return RustSymbolReader(std::string_view(symbol).substr(2)).path();
  } catch (const RustSymbolReader::Malformed&) {
    return symbol;
  }
}

}  // namespace faultline::kernel
