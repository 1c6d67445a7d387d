// keys.hpp: how the keys of scenario files are declared. This header is not installed.
//
// Each key is one row in the table of its object, which is a function keys_of() in a file *_keys.cpp:
//
//   ScenarioKey("cpus", group.cpus, is::integer, "The number of CPUs that the programs see. Default: $default.",
//               {.least = 1, .most = 64}),
//
// The reader, the writer, the schema (cli/describe/key_schema.cpp) and the reference follow from the row. Keys are read
// in the order of the table, so a key follows those that it depends on. The default is the field's initial value, and
// is not written. The value kind (values.hpp) defines the JSON form. If a key is not stored in one field, its row names
// the whole object, with a kind of its own.
//
// A fault type declares its own keys (sim/fault/field.hpp).
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/json_text.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

class ScenarioReader;
struct ScenarioKey;
using ScenarioKeys = std::vector<ScenarioKey>;

/// The groups of machines that can have a key.
enum class KeyScope : std::uint8_t {
  Program,   ///< those without "workload", and a "protocol" with a command
  Adapter,   ///< the same, and those whose workload has an adapter
  Any,       ///< all groups, and a "protocol" with a command
  Named,     ///< all groups under "machines"
  Workload,  ///< those with "workload"
};

inline bool needs_named_group(KeyScope scope) { return scope == KeyScope::Named || scope == KeyScope::Workload; }

struct KeyRule {
  KeyScope scope = KeyScope::Program;   ///< only for the keys of a group
  bool needs_machines = false;          ///< only for top-level keys
  std::string_view machine_conflict{};  ///< only for top-level keys: why a scenario with machines rejects the key
  bool required = false;
  std::uint64_t least = 0, most = 0;  ///< of an integer
  bool is_allowed = true;             ///< false: the reader treats the key as unknown in this object
  std::optional<bool> is_written{};   ///< unset: the key is written if it is required or differs from its default
  std::string_view precedes{};        ///< files and the reference have the key just before this one
  std::string_view what{};            ///< names an object in error messages
  std::string_view expected{};        ///< names the value in error messages, for the kinds that say so
  std::string_view item{};            ///< describes one item of a list or map
  /// The schema refers to this definition. The row defines it, unless its description is empty.
  std::string_view definition{};
  std::string_view examples{};  ///< JSON values, separated by commas
};

/// A JSON form of a field, without the field's type.
class ValueKind {
 public:
  virtual void read_field(ScenarioReader&, json_text::Value, void* field, const KeyRule&) const = 0;
  /// Returns JSON without spaces, or an empty string to omit the key. With a `scenario`, its machines appear by name.
  virtual std::string write_field(const void* field, const Scenario* scenario) const = 0;
  virtual bool equal(const void* field, const void* other) const = 0;

  struct Schema {
    /// A JSON Schema without a description; empty if it is that of `base`. It may contain these variables:
    ///   $least, $most   the bounds in the row's rule
    ///   $keys           the members "properties", "additionalProperties" and "required" for `keys`
    ///   $words          `words` as a list
    ///   $each_required  a list with {"required": [WORD]} for each of `words`
    ///   $base           the schema of `base`, which the rule's `item` describes
    ///   $duration       the regular expression of a duration
    /// Its "definitions" move to the top of the schema.
    std::string_view text{};
    ScenarioKeys (*keys)() = nullptr;
    std::vector<std::string> (*words)() = nullptr;
    const ValueKind* base = nullptr;
    std::string_view definition{};  ///< the name of a kind that the schema defines once, and then refers to
    std::string_view about{};       ///< describes that definition
  };
  Schema schema;

 protected:
  constexpr explicit ValueKind(const Schema& form) : schema(form) {}
  ~ValueKind() = default;
};

template <class T> class ValueOf final : public ValueKind {
 public:
  using Type = T;
  using Read = void (*)(ScenarioReader&, json_text::Value, T&, const KeyRule&);
  using Write = std::string (*)(const T&);
  using WriteIn = std::string (*)(const T&, const Scenario*);  ///< for a value that may name machines
  constexpr ValueOf(const Schema& form, Read reader, Write writer) : ValueKind(form), read_(reader), write_(writer) {}
  constexpr ValueOf(const Schema& form, Read reader, WriteIn writer)
      : ValueKind(form),
        read_(reader),
        write_in_(writer) {}

  void read(ScenarioReader& reader, json_text::Value v, T& out, const KeyRule& rule = {}) const {
    read_(reader, v, out, rule);
  }
  std::string write(const T& value, const Scenario* scenario = nullptr) const {
    return write_ ? write_(value) : write_in_(value, scenario);
  }

 private:
  void read_field(ScenarioReader& reader, json_text::Value v, void* field, const KeyRule& rule) const override {
    read(reader, v, *static_cast<T*>(field), rule);
  }
  std::string write_field(const void* field, const Scenario* scenario) const override {
    return write(*static_cast<const T*>(field), scenario);
  }
  bool equal(const void* field, const void* other) const override {
    return *static_cast<const T*>(field) == *static_cast<const T*>(other);
  }

  Read read_;
  Write write_ = nullptr;
  WriteIn write_in_ = nullptr;
};

/// A row of a table. It points into the object for which the table was made.
struct ScenarioKey {
  template <class T>
  ScenarioKey(std::string_view name, T& field, const ValueOf<T>& kind, std::string_view about, const KeyRule& rule = {})
      : name(name),
        field(&field),
        kind(&kind),
        about(about),
        rule(rule) {}

  std::string_view name;
  void* field;
  const ValueKind* kind;
  /// For editors and the reference; $default stands for the default value. Empty if a definition describes the key.
  std::string_view about;
  KeyRule rule;
};

// The tables that several files use. Those of machines are in machine_keys.hpp.
ScenarioKeys keys_of(Scenario&);
ScenarioKeys keys_of(Processes&);
ScenarioKeys keys_of(LinkModel&);
std::vector<std::string> names_of_link_keys();

/// A table whose fields have their defaults. They are shared, so never read into them.
template <class T> ScenarioKeys default_keys() {
  static T defaults;
  return keys_of(defaults);
}

/// A table that is only for writing, so it does not modify the object.
template <class T> ScenarioKeys keys_to_write(const T& object) { return keys_of(const_cast<T&>(object)); }

/// The indices of the rows, in the order in which files have them.
std::vector<std::size_t> order_in_files(const ScenarioKeys&);

/// Returns the JSON object. `defaults` is the same table for an object with the default values.
std::string write_keys(const ScenarioKeys& keys, const ScenarioKeys& defaults, const Scenario* scenario = nullptr);
template <class T> std::string write_object(const T& object, const Scenario* scenario = nullptr) {
  return write_keys(keys_to_write(object), default_keys<T>(), scenario);
}

}  // namespace faultline
