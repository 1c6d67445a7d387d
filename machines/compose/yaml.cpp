// yaml.cpp: builds a Tree from the events of yaml-cpp, whose own nodes have no merge keys and allow duplicate keys.
#include "machines/compose/tree.hpp"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <sstream>

#include "sim/scenario/json_text.hpp"

namespace faultline::compose {
namespace {

Place place_of_mark(const YAML::Mark& mark) {
  return {static_cast<std::size_t>(std::max(mark.line, 0)) + 1, static_cast<std::size_t>(std::max(mark.column, 0)) + 1};
}

/// yaml-cpp takes a '?' inside a plain scalar of a flow list for syntax. Valid YAML never has this character.
constexpr char hidden_question_mark = '\x1f';

std::string with_hidden_question_marks(std::string text) {
  for (std::size_t at = text.find('?', 1); at != std::string::npos; at = text.find('?', at + 1))
    if (std::string_view(" \t\r\n[{,\\").find(text[at - 1]) == std::string_view::npos) text[at] = hidden_question_mark;
  return text;
}

/// Names an invisible character at or just before the line of a syntax error.
std::optional<Error> find_wrong_blank(const std::string& text, std::size_t error_line) {
  std::istringstream lines(text);
  std::string line;
  for (std::size_t number = 1; number <= error_line && std::getline(lines, line); ++number) {
    if (number + 1 < error_line) continue;
    if (const std::size_t at = line.find('\t'); at < line.find_first_not_of(" \t"))
      return Error{{number, at + 1}, "invalid YAML: found a tab in the indentation; use spaces"};
    if (const std::size_t at = line.find("\u00a0"); at != std::string::npos)
      return Error{{number, at + 1}, "invalid YAML: found a no-break space (U+00A0); use an ordinary space"};
  }
  return {};
}

class TreeBuilder final : public YAML::EventHandler {
 public:
  Tree root;

  void OnDocumentStart(const YAML::Mark&) override {}
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override { add({.place = place_of_mark(mark)}, anchor); }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    const auto found = anchors_.find(anchor);
    if (found == anchors_.end()) throw Error{place_of_mark(mark), "found an alias inside its own anchor"};
    count_copy(found->second, place_of_mark(mark), open_.size());
    add(found->second, YAML::NullAnchor);
  }

  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& written) override {
    const Place place = place_of_mark(mark);
    const Tree::Merge merge = merge_of_tag(tag, place);
    std::string text = written;
    std::ranges::replace(text, hidden_question_mark, '?');
    if (json_text::malformed_utf8(text)) throw Error{place, "found an unsupported escape; write the character itself"};
    const Tree::Kind kind = tag == "?" || tag == "!override" ? Tree::Kind::Plain : Tree::Kind::String;
    add({.kind = kind, .place = place, .text = text, .merge = merge}, anchor);
  }

  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(Tree::Kind::List, place_of_mark(mark), tag, anchor);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(Tree::Kind::Map, place_of_mark(mark), tag, anchor);
  }
  void OnMapEnd() override { close(); }

 private:
  struct Open {
    Tree tree;
    YAML::anchor_t anchor;
    std::optional<Tree> key{};  ///< that waits for its value
    std::set<std::string> keys{};
    std::vector<Tree> merged{};  ///< the maps of "<<"; an earlier one wins
  };

  static Tree::Merge merge_of_tag(const std::string& tag, Place place) {
    if (tag == "?" || tag == "!" || tag == "tag:yaml.org,2002:str") return Tree::Merge::Usual;
    if (tag == "!override") return Tree::Merge::Override;
    if (tag == "!reset") return Tree::Merge::Reset;
    throw Error{place, "found the unsupported YAML tag " + json_text::quote(tag) + "; remove it, or quote the value"};
  }

  /// Aliases of aliases grow exponentially.
  void count_copy(const Tree& tree, Place place, std::size_t depth) {
    copied_bytes_ += sizeof tree + tree.key.size() + tree.text.size();
    if (copied_bytes_ > json_text::max_bytes || depth > json_text::max_depth)
      throw Error{place, "found aliases that expand to more than 16 MiB or 64 levels"};
    for (const Tree& child : tree.children) count_copy(child, place, depth + 1);
  }

  void open(Tree::Kind kind, Place place, const std::string& tag, YAML::anchor_t anchor) {
    if (open_.size() == json_text::max_depth) throw Error{place, "found more than 64 levels of nesting"};
    open_.push_back({{.kind = kind, .place = place, .merge = merge_of_tag(tag, place)}, anchor});
  }

  void close() {
    Open last = std::move(open_.back());
    open_.pop_back();
    for (const Tree& base : last.merged)
      for (const Tree& member : members_of(base))
        if (last.keys.insert(member.key).second) last.tree.children.push_back(member);
    check_size(last.tree);
    add(std::move(last.tree), last.anchor);
  }

  void add(Tree value, YAML::anchor_t anchor) {
    if (value.merge == Tree::Merge::Reset) value = {.place = value.place, .merge = value.merge};
    if (anchor != YAML::NullAnchor) anchors_[anchor] = value;
    if (open_.empty()) root = std::move(value);
    else if (open_.back().tree.is_list()) open_.back().tree.children.push_back(std::move(value));
    else add_to_map(open_.back(), std::move(value));
  }

  static void add_to_map(Open& map, Tree value) {
    if (!map.key) {
      if (!value.is_scalar()) reject(value, " as a key; put quotes around a string that begins with {");
      if (!map.keys.insert(value.text).second) reject(value, " twice as a key of one map; keep one of them");
      map.key = std::move(value);
      return;
    }
    value.key = map.key->text;
    value.place = map.key->place;
    if (value.key == "<<" && map.key->kind == Tree::Kind::Plain) map.merged = one_or_more(value);
    else map.tree.children.push_back(std::move(value));
    map.key.reset();
  }

  std::vector<Open> open_;
  std::map<YAML::anchor_t, Tree> anchors_;
  std::size_t copied_bytes_ = 0;
};

Tree parse_one_document(const std::string& text) {
  std::istringstream in(with_hidden_question_marks(text));
  try {
    YAML::Parser parser(in);
    TreeBuilder first, second;
    parser.HandleNextDocument(first);
    if (parser.HandleNextDocument(second) && (!second.root.is_null() || parser.HandleNextDocument(second)))
      throw Error{second.root.place, "found a second YAML document; check the indentation, or merge the documents"};
    return std::move(first.root);
  } catch (const YAML::Exception& e) {
    const Place place = place_of_mark(e.mark);
    if (e.msg == YAML::ErrorMsg::DOC_IN_SCALAR) throw Error{place, "invalid YAML: a quote above is never closed"};
    throw find_wrong_blank(text, place.line).value_or(Error{place, "invalid YAML: " + e.msg});
  }
}

}  // namespace

Tree parse_yaml(const std::string& text) {
  constexpr std::size_t largest_file = 1 << 20;  // yaml-cpp can need a hundred times as much memory
  if (text.size() > largest_file) throw Error{{}, "found more than 1 MiB of YAML; move large contents to files"};
  // yaml-cpp lets the end of the input close a quoted string, but not the marker that ends a document.
  if (text.ends_with('\n')) return parse_one_document(text + "...\n");
  parse_one_document(text + "\n...\n");
  return parse_one_document(text);  // a block at its end gains no newline
}

}  // namespace faultline::compose
