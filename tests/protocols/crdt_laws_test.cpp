// Convergent data types under random commands: the laws of merge, and a comparison with simple models.
#include <catch2/catch.hpp>

#include "protocols/catalog.hpp"
#include "protocols/crdt/commands.hpp"
#include "protocols/crdt/ports.hpp"
#include "sim/process/algorithm_info.hpp"
#include "sim/process/world.hpp"
#include "tests/support/processes.hpp"

using namespace faultline;

namespace {

std::vector<const Algorithm*> data_types() {
  know_protocols();
  return catalog().providing(*catalog().port("ConvergentDataType"));
}

/// Copies of one data type, without a replication: the test decides which of them merges what.
class Copies {
 public:
  explicit Copies(std::string_view type, std::size_t count = 3)
      : world_((know_protocols(), count), {std::string(type), {}, {}}) {}

  template <class Command> void update(ProcessId p, const Command& command) {
    world_.request(p, ConvergentDataType::Update{command});
    note_change(p);
  }
  void merge(ProcessId p, const Replica& other) {
    world_.request(p, ConvergentDataType::Merge{other});
    note_change(p);
  }
  void merge(ProcessId p, ProcessId other) { merge(p, state(other)); }
  Replica state(ProcessId p) {
    world_.request(p, ConvergentDataType::Take{});
    return world_.events.back().payload.as<ConvergentDataType::Whole>().value().replica;
  }
  /// What the last change of this replica added to it.
  const Replica& delta(ProcessId p) const { return changes_.at(p).delta; }
  /// The value after the last change of this replica. A replica that never changed has a new value.
  template <class Value> Value value(ProcessId p) const {
    const auto change = changes_.find(p);
    return change == changes_.end() ? Value{} : change->second.value.as<Value>().value();
  }
  /// All replicas merge the states of all.
  void meet() {
    for (int round = 0; round < 2; ++round)
      for (ProcessId p : world_.ids())
        for (ProcessId q : world_.ids())
          if (p != q) merge(p, q);
  }
  const std::vector<ProcessId>& ids() const { return world_.ids(); }

 private:
  void note_change(ProcessId p) {
    if (auto change = world_.events.back().payload.as<ConvergentDataType::Changed>()) changes_[p] = *std::move(change);
  }
  World world_;
  std::map<ProcessId, ConvergentDataType::Changed> changes_;
};

/// A new replica that has merged these states, in their order.
Replica merged(const Algorithm& type, std::initializer_list<Replica> states) {
  Copies one(type.name, 1);
  for (const Replica& state : states) one.merge(p0, state);
  return one.state(p0);
}
bool are_same(const Replica& a, const Replica& b) { return codec::encode(a) == codec::encode(b); }

/// States of three replicas that make random updates and merge each other, and the deltas of the updates. Some of the
/// states are older than others.
std::vector<Replica> random_states(const Algorithm& type, std::uint64_t seed) {
  Draws draws(Key(seed, stream("random states")));
  Copies replicas(type.name);
  std::vector<Replica> states;
  for (int step = 0; step < 24; ++step) {
    const ProcessId p = replicas.ids()[draws.below(3)], q = replicas.ids()[draws.below(3)];
    if (p != q && draws.below(3) == 0) {
      replicas.merge(p, q);
      continue;
    }
    const CommandInfo& command = type.commands[draws.below(type.commands.size())];
    replicas.update(p, command.draw(draws, Keys{{.keys = 2}}, "t" + std::to_string(step)));
    states.push_back(draws.below(3) == 0 ? replicas.delta(p) : replicas.state(p));
  }
  return states;
}

}  // namespace

TEST_CASE("merging is commutative, associative and idempotent for every data type", "[slow]") {
  for (const Algorithm* type : data_types()) {
    INFO(type->name);
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
      INFO("seed " << seed);
      const std::vector<Replica> states = random_states(*type, seed);
      Draws draws(Key(seed, stream("chosen states")));
      for (int i = 0; i < 8; ++i) {
        const auto choose = [&] { return states[draws.below(states.size())]; };
        const Replica a = choose(), b = choose(), c = choose();
        const Replica ab = merged(*type, {a, b});
        REQUIRE(are_same(merged(*type, {a, a}), merged(*type, {a})));
        REQUIRE(are_same(merged(*type, {b, a}), ab));
        REQUIRE(are_same(merged(*type, {a, merged(*type, {b, c})}), merged(*type, {ab, c})));
        REQUIRE(are_same(merged(*type, {ab, a, b}), ab));
      }
    }
  }
}

TEST_CASE("a replica contains every state that it had before") {
  for (const Algorithm* type : data_types()) {
    INFO(type->name);
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      Draws draws(Key(seed, stream("earlier states")));
      Copies replicas(type->name);
      std::vector<Replica> earlier;
      for (int step = 0; step < 20; ++step) {
        const CommandInfo& command = type->commands[draws.below(type->commands.size())];
        replicas.update(p0, command.draw(draws, Keys{{.keys = 2}}, "t" + std::to_string(step)));
        if (draws.below(3) == 0) replicas.merge(p1, p0), replicas.update(p1, command.draw(draws, Keys{}, "u"));
        if (draws.below(3) == 0) replicas.merge(p0, p1);
        earlier.push_back(replicas.state(p0));
      }
      for (const Replica& state : earlier) replicas.merge(p0, state);
      REQUIRE(are_same(replicas.state(p0), earlier.back()));
    }
  }
}

// ---- sets, maps and registers that replace and remove only what they have seen ----------------------

namespace {

/// Texts by key, where each put has a tag of its own. A process replaces and removes the tags that it has seen, and
/// keeps their names for ever (Shapiro et al. 2011, Specification 15). So it is plainly right, and grows for ever.
struct TaggedMap {
  using Value = std::map<std::uint64_t, std::set<std::uint64_t>>;
  std::map<std::uint64_t, std::pair<std::uint64_t, std::uint64_t>> added;  // key and text, by tag
  std::set<std::uint64_t> removed;                                         // tags

  void remove(std::uint64_t key) {
    for (const auto& [tag, entry] : added)
      if (entry.first == key) removed.insert(tag);
  }
  void put(std::uint64_t tag, std::uint64_t key, std::uint64_t text) {
    remove(key);
    added.emplace(tag, std::pair(key, text));
  }
  void merge(const TaggedMap& other) {
    added.insert(other.added.begin(), other.added.end());
    removed.insert(other.removed.begin(), other.removed.end());
  }
  Value value() const {
    Value all;
    for (const auto& [tag, entry] : added)
      if (!removed.contains(tag)) all[entry.first].insert(entry.second);
    return all;
  }
};

/// How a data type does what a TaggedMap does.
struct Observed {
  const char* type;
  std::function<Payload(std::uint64_t key, std::uint64_t text)> put;
  std::function<Payload(std::uint64_t key)> remove;  // none: it cannot
  std::function<TaggedMap::Value(const Copies&, ProcessId)> value;
};

const Observed observed[] = {
    {"ORSet", [](auto key, auto) { return Payload(Set::Add{key}); }, [](auto key) { return Payload(Set::Remove{key}); },
     [](const Copies& replicas, ProcessId p) {
       TaggedMap::Value all;
       for (std::uint64_t element : replicas.value<Set::Elements>(p).elements) all[element] = {0};
       return all;
     }},
    {"ORMap", [](auto key, auto text) { return Payload(KeyValue::Put{std::to_string(key), std::to_string(text)}); },
     [](auto key) { return Payload(ConvergentMap::Remove{std::to_string(key)}); },
     [](const Copies& replicas, ProcessId p) {
       TaggedMap::Value all;
       for (const auto& [key, texts] : replicas.value<ConvergentMap::Value>(p).entries)
         for (const std::string& text : texts) all[std::stoull(key)].insert(std::stoull(text));
       return all;
     }},
    {"MVRegister",
     [](auto, auto text) { return Payload(Register::Write{text}); },
     {},
     [](const Copies& replicas, ProcessId p) {
       const auto values = replicas.value<ConvergentRegister::Values>(p).values;
       return values.empty() ? TaggedMap::Value{} : TaggedMap::Value{{0, values}};
     }}};

}  // namespace

TEST_CASE("a set, a map and a register without tombstones have the values of a plain one that forgets nothing") {
  for (const Observed& object : observed) {
    INFO(object.type);
    const bool is_register = !object.remove, is_set = object.type == std::string("ORSet");
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
      INFO("seed " << seed);
      Draws draws(Key(seed, stream("observed")));
      Copies replicas(object.type);
      std::map<ProcessId, TaggedMap> plain;
      for (std::uint64_t tag = 1; tag <= 40; ++tag) {
        const ProcessId p = replicas.ids()[draws.below(3)], q = replicas.ids()[draws.below(3)];
        const std::uint64_t key = is_register ? 0 : draws.below(3), text = is_set ? 0 : tag;
        const auto action = draws.below(3);
        if (action == 0) {
          if (p == q) continue;
          replicas.merge(p, q);
          plain[p].merge(plain[q]);
        } else if (action == 1 && object.remove) {
          replicas.update(p, object.remove(key));
          plain[p].remove(key);
        } else {
          replicas.update(p, object.put(key, text));
          plain[p].put(tag, key, text);
        }
        REQUIRE(object.value(replicas, p) == plain[p].value());
      }
    }
  }
}

TEST_CASE("in a 2P-Set a remove wins over a concurrent add") {
  Copies set("TwoPhaseSet");
  set.update(p0, Set::Add{1});
  set.merge(p1, p0);
  set.update(p1, Set::Remove{1});
  set.update(p2, Set::Add{1});
  set.meet();
  for (ProcessId p : set.ids()) CHECK(set.value<Set::Elements>(p).elements.empty());
}

// ---- text -------------------------------------------------------------------------------------------

TEST_CASE("people who take turns write the text that one of them would write alone") {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    INFO("seed " << seed);
    Draws draws(Key(seed, stream("turns")));
    Copies text("SharedText");
    std::string expected;
    ProcessId last = p0;
    for (int turn = 0; turn < 60; ++turn) {
      const ProcessId p = text.ids()[draws.below(3)];
      if (p != last) text.merge(p, last);
      last = p;
      const std::uint64_t position = draws.below(expected.size() + 2);  // also behind the end
      if (draws.below(3) == 0) {
        text.update(p, Document::Delete{position});
        if (position < expected.size()) expected.erase(position, 1);
      } else {
        const std::string word(1 + draws.below(3), static_cast<char>('a' + draws.below(26)));
        text.update(p, Document::Insert{position, word});
        expected.insert(std::min<std::size_t>(position, expected.size()), word);
      }
      REQUIRE(text.value<Document::Value>(p).text == expected);
    }
  }
}

TEST_CASE("words that three people type at the same time stay whole, wherever and however they type them") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    INFO("seed " << seed);
    Draws draws(Key(seed, stream("words")));
    Copies text("SharedText");
    std::size_t length = 0;  // of the text that all have before
    for (int i = 0; i < 6; ++i, ++length) {
      const ProcessId p = text.ids()[draws.below(3)];
      text.update(p, Document::Insert{draws.below(length + 1), "."});
      text.meet();
    }
    const std::string words[] = {"abcd", "efgh", "ijkl"};
    const std::uint64_t common_place = draws.below(length + 1);
    for (ProcessId p : text.ids()) {
      const std::string& word = words[index(p)];
      const std::uint64_t place = draws.below(4) == 0 ? draws.below(length + 1) : common_place;
      const auto way = draws.below(3);
      if (way == 0) text.update(p, Document::Insert{place, word});
      for (std::size_t i = 0; way == 1 && i < word.size(); ++i)
        text.update(p, Document::Insert{place + i, word.substr(i, 1)});
      for (std::size_t i = word.size(); way == 2 && i-- > 0;)
        text.update(p, Document::Insert{place, word.substr(i, 1)});
    }
    text.meet();
    const std::string all = text.value<Document::Value>(p0).text;
    INFO(all);
    for (ProcessId p : text.ids()) REQUIRE(text.value<Document::Value>(p).text == all);
    REQUIRE(all.size() == length + 12);
    for (const std::string& word : words) REQUIRE(all.find(word) != std::string::npos);
  }
}
