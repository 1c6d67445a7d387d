// yaml.cpp: builds a Tree from the events of yaml-cpp, whose own nodes have no merge keys and allow duplicate keys.
#include "machines/compose/tree.hpp"

#ifdef FAULTLINE_HAS_YAML
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <sstream>

#include "sim/scenario/json_text.hpp"

namespace faultline::tools::compose {
namespace {

Place place_of_mark(const YAML::Mark& mark) {
  return {static_cast<std::size_t>(std::max(mark.line, 0)) + 1, static_cast<std::size_t>(std::max(mark.column, 0)) + 1};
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
                const std::string& text) override {
    const Place place = place_of_mark(mark);
    check_tag(tag, place);
    if (json_text::malformed_utf8(text)) throw Error{place, "found an unsupported escape; write the character itself"};
    add({.kind = tag == "?" ? Tree::Kind::Plain : Tree::Kind::String, .place = place, .text = text}, anchor);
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

  static void check_tag(const std::string& tag, Place place) {
    if (tag == "?" || tag == "!" || tag == "tag:yaml.org,2002:str") return;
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
    check_tag(tag, place);
    if (open_.size() == json_text::max_depth) throw Error{place, "found more than 64 levels of nesting"};
    open_.push_back({{.kind = kind, .place = place}, anchor});
  }

  void close() {
    Open last = std::move(open_.back());
    open_.pop_back();
    for (const Tree& base : last.merged)
      for (const Tree& member : members_of(base))
        if (last.keys.insert(member.key).second) last.tree.children.push_back(member);
    add(std::move(last.tree), last.anchor);
  }

  void add(Tree value, YAML::anchor_t anchor) {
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

}  // namespace

Tree parse_yaml(const std::string& text) {
  // yaml-cpp lets the end of the input close a quoted string, but not the marker that ends a document.
  std::istringstream in(text + (text.ends_with('\n') ? "...\n" : "\n...\n"));
  try {
    YAML::Parser parser(in);
    TreeBuilder first, second;
    parser.HandleNextDocument(first);
    if (parser.HandleNextDocument(second) && (!second.root.is_null() || parser.HandleNextDocument(second)))
      throw Error{second.root.place, "found a second YAML document; check the indentation, or merge the documents"};
    return std::move(first.root);
  } catch (const YAML::Exception& e) {
    const bool is_open_quote = e.msg == YAML::ErrorMsg::DOC_IN_SCALAR;
    throw Error{place_of_mark(e.mark), "invalid YAML: " + (is_open_quote ? "a quote above is never closed" : e.msg)};
  }
}

}  // namespace faultline::tools::compose
#else
faultline::tools::compose::Tree faultline::tools::compose::parse_yaml(const std::string&) {
  throw Error{{}, "this build cannot read Compose files; install libyaml-cpp-dev, and build Faultline again"};
}
#endif
