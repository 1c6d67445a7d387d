// crdt_models.hpp: calculates which values a replica may have, from the updates that it has seen.
//
// Each model takes the updates in any order. Its function `problem` returns nothing if the value is right, and
// otherwise what the updates give.
#pragma once
#include <memory>
#include <optional>
#include <set>

#include "protocols/crdt/commands.hpp"
#include "protocols/crdt/specification.hpp"
#include "protocols/crdt/version_vector.hpp"

namespace faultline::crdt {

/// An update of a convergent object.
struct Update {
  ProcessId origin{};
  std::uint64_t number = 0;  ///< at its origin, from 1
  VersionVector past{};      ///< the updates that its origin had seen
  Payload command{};
  Time at{};
  bool has_target = false;  ///< of a remove or a delete: its origin had seen something to remove
  std::string character{};  ///< of a delete: what it deletes
  std::uint64_t gone = 0;   ///< of a delete: how many such characters its origin had deleted or seen deleted then

  bool has_seen(const Update& other) const { return number_of(past, other.origin) >= other.number; }
};

/// Counters: the value is the sum, also if it does not fit into 64 bits.
class SumModel {
 public:
  bool add(const Update&);  ///< returns false if the command is none of a counter
  static bool is_value(const Payload&);
  std::optional<std::string> problem(const Payload& value) const;

 private:
  __extension__ using Wide = __int128;
  Wide sum_ = 0;
};

/// Sets, maps and registers. An element of a set is a key without a text, and a register is one key.
class KeyModel {
 public:
  /// Returns false if the command is none of a set, a map or a register.
  bool add(const std::shared_ptr<const Update>&);
  /// Has the key of this command ever had a text?
  bool has_had(const Payload& command) const;
  /// The specifications that a data type with such a value may have. None if it is no value of these data types.
  static std::vector<CrdtSpecification> specifications_for(const Payload& value);
  std::optional<std::string> problem(const Payload& value, CrdtSpecification) const;

 private:
  using Texts = std::set<std::string>;
  struct Write {
    std::shared_ptr<const Update> update;
    std::optional<std::string> text;  // nothing: it removes the key
  };
  struct Key {
    std::vector<Write> latest;  // the updates that no other update of the key has seen
    VersionVector removes;      // the last remove of each process
    bool was_written = false, was_removed_after_write = false;
  };
  static std::set<Texts> allowed(const Key&, CrdtSpecification);

  std::map<std::string, Key> keys_;
};

/// Texts. A value does not say which of two equal characters was deleted, so the model has three rules that do not
/// need it. An edit changes the text of its own process exactly as it says. Each character is there as often as it was
/// inserted and not deleted. Characters that stay keep their order.
class TextModel {
 public:
  /// Finds the character that a delete means. The last value must be that of the update's origin before the update.
  void describe(Update&) const;
  bool add(const Update&);  ///< returns false if the command is none of a text
  /// `own` is the update of this process if it is the only one since the last value. Remembers the value.
  std::optional<std::string> problem(const Document::Value&, const Update* own);

 private:
  using Characters = std::vector<std::string>;
  struct Count {
    std::uint64_t inserted = 0;
    std::uint64_t least_deleted = 0, most_deleted = 0;  // two concurrent deletes may mean the same character
  };
  std::optional<std::string> wrong_edit(const Characters& text, const Update& own) const;
  std::optional<std::string> wrong_count(const Characters& text) const;
  std::optional<std::string> wrong_order(const Characters& text) const;

  std::map<std::string, Count> counts_;
  Characters last_;                     // the last value
  std::set<std::string> just_deleted_;  // since the last value
};

}  // namespace faultline::crdt
