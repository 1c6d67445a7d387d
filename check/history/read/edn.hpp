// edn.hpp: extensible data notation (the data syntax of Clojure), and what else Clojure prints.
//
// Input may be hostile: reading never throws, never recurses over 64 deep, and one form has at most 1,100,000 parts.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::edn {

enum class Kind : std::uint8_t { Nil, Boolean, Number, Text, Keyword, List, Set, Map, Other };

/// A form. Vectors and lists are both lists; other atoms (1.5, ##NaN, symbols, \c) are Other, with their spelling.
struct Form {
  Kind kind = Kind::Nil;
  std::size_t offset = 0;     ///< in the text, in bytes
  std::int64_t number = 0;    ///< of a number; 1 of true
  std::string text{};         ///< of texts and keywords (without the colon); the spelling of Other
  std::vector<Form> items{};  ///< of a map: key, value, key, value
  /// The value of a keyword in a map; null: it has none.
  const Form* find(std::string_view keyword) const;
};

struct Trouble {
  std::size_t offset;
  std::string message;  ///< what was found, what is allowed
};

/// Reads one form after the other. Blanks, commas, comments and #_ forms are skipped; #tag form is the form.
class Reader {
 public:
  /// `unwrap`: reads the forms inside the lists that stand around them. A list that begins with a number or a word is
  /// no such list.
  explicit Reader(std::string_view text, std::size_t from = 0, bool unwrap = false)
      : text_(text),
        at_(from),
        unwrap_(unwrap) {}
  /// The next form; nothing at the end, or if there is trouble.
  std::optional<Form> next();
  const std::optional<Trouble>& trouble() const { return trouble_; }
  /// How far it has read.
  std::size_t offset() const { return at_; }
  /// Goes on at the start of another text, which is the rest of a stream. Offsets count from there.
  void go_on_with(std::string_view text) { text_ = text, at_ = 0; }

 private:
  bool enter_wrapper();
  void skip_blanks(int depth);
  bool read(Form&, int depth);
  bool read_items(Form&, char closing, int depth);
  bool read_text(Form&);
  bool read_escape(std::string& text);
  bool read_hash(Form&, int depth);
  bool read_enclosed(Form&, char closing);
  bool read_atom(Form&);
  void read_word(Form&);
  bool fail(std::size_t offset, std::string message);
  bool done() const { return at_ >= text_.size(); }

  std::string_view text_;
  std::size_t at_, parts_ = 0, begin_ = 0;  // the last two: of the form that `next` reads
  bool unwrap_;
  char wrapped_until_ = 0;
  std::optional<Trouble> trouble_;
};

}  // namespace faultline::edn
