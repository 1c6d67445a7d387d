// machine_keys.hpp: how the keys under "machines" and "host" are declared. This header is not installed.
//
// Each key is one row in the table of its object:
//
//   machine_key("cpus", group.cpus, Is::integer, "The number of CPUs that the programs see. Default: $default.",
//               {.least = 1, .most = 64}),
//
// The reader, the writer and the schema (tools/report/machine_schema.cpp) follow from the row. The default is the
// field's initial value, and is not written. The value kind (machine_values.hpp) defines the JSON form.
#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machine_group.hpp"

namespace faultline {

class ScenarioReader;
struct MachineKey;
using MachineKeys = std::vector<MachineKey>;

/// The groups that can have a key.
enum class KeyScope : std::uint8_t {
  Program,   ///< those without "workload", and a "protocol" with a command
  Adapter,   ///< the same, and those whose workload has an adapter
  Any,       ///< all groups, and a "protocol" with a command
  Named,     ///< all groups under "machines"
  Workload,  ///< those with "workload"
};

inline bool needs_named_group(KeyScope scope) { return scope == KeyScope::Named || scope == KeyScope::Workload; }

struct MachineKeyRule {
  KeyScope scope = KeyScope::Program;  ///< only for the keys of a group
  bool required = false;
  std::uint64_t least = 0, most = 0;  ///< of an integer
  std::optional<bool> is_written{};   ///< unset: the key is written if it is required or differs from its default
  std::string_view expected{};        ///< names the value in error messages, for the kinds that say so
  std::string_view item{};            ///< describes one item of a list or map, for the kinds that say so
  /// The schema refers to this definition. The row defines it, unless its description is empty.
  std::string_view definition{};
  std::string_view examples{};  ///< JSON values, separated by commas
};

/// A JSON form of a field, without the field's type.
class MachineValueKind {
 public:
  virtual void read(ScenarioReader&, json_text::Value, void* field, const MachineKeyRule&) const = 0;
  virtual std::string write(const void* field) const = 0;
  virtual bool equal(const void* field, const void* other) const = 0;

  struct Schema {
    /// A JSON Schema without a description. $least, $most and $item stand for parts of the row's rule, $words for
    /// `words`, and $keys and $required for `keys`.
    std::string_view text;
    MachineKeys (*keys)() = nullptr;
    std::span<const std::string_view> words{};
  };
  Schema schema;

 protected:
  constexpr explicit MachineValueKind(const Schema& form) : schema(form) {}
  ~MachineValueKind() = default;
};

template <class T> class MachineValueOf final : public MachineValueKind {
 public:
  using Read = void (*)(ScenarioReader&, json_text::Value, T&, const MachineKeyRule&);
  using Write = std::string (*)(const T&);
  constexpr MachineValueOf(const Schema& form, Read reader, Write writer)
      : MachineValueKind(form),
        read_(reader),
        write_(writer) {}

  void read(ScenarioReader& reader, json_text::Value v, void* field, const MachineKeyRule& rule) const override {
    read_(reader, v, *static_cast<T*>(field), rule);
  }
  std::string write(const void* field) const override { return write_(*static_cast<const T*>(field)); }
  bool equal(const void* field, const void* other) const override {
    return *static_cast<const T*>(field) == *static_cast<const T*>(other);
  }

 private:
  Read read_;
  Write write_;
};

/// A row of a table. It points into the object for which the table was made.
struct MachineKey {
  std::string_view name;
  void* field;
  const MachineValueKind* kind;
  std::string_view about;  ///< for editors and the reference; $default stands for the default value
  MachineKeyRule rule;
};

template <class T>
MachineKey machine_key(std::string_view name, T& field, const MachineValueOf<T>& kind, std::string_view about,
                       const MachineKeyRule& rule = {}) {
  return {name, &field, &kind, about, rule};
}

// The tables. Keys are read in their order, so a key follows those that it depends on.

/// `workload` is that of the group, or a stand-in if it has none.
MachineKeys keys_of_group(MachineGroup& group, MachineWorkload& workload);
MachineKeys machine_keys_of(MachineFile&);
MachineKeys machine_keys_of(HealthCheck&);
MachineKeys machine_keys_of(MachineAction&);
MachineKeys machine_keys_of(MachineAlternative&);
MachineKeys machine_keys_of(MachineUpgrade&);
MachineKeys machine_keys_of(ThreadStalls&);
MachineKeys machine_keys_of(MpiSettings&);
MachineKeys machine_keys_of(TestSuite&);
MachineKeys machine_keys_of(HistoryRules&);
MachineKeys machine_keys_of(MachineRole&);
MachineKeys machine_keys_of(MachineWorkload::Request&);
MachineKeys machine_keys_of(HostFacts&);

/// Tables whose fields have their defaults. They are shared, so never read into them.
MachineKeys default_keys_of_group();
template <class T> MachineKeys default_machine_keys() {
  static T defaults;
  return machine_keys_of(defaults);
}

/// Returns the JSON object. `defaults` is the same table for an object with the default values.
std::string write_machine_keys(const MachineKeys& keys, const MachineKeys& defaults);
template <class T> std::string write_machine_object(const T& object) {
  T copy = object;  // a table needs fields that it could read into
  return write_machine_keys(machine_keys_of(copy), default_machine_keys<T>());
}

}  // namespace faultline
