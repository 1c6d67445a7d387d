// state_measures.hpp: reduces the state of a module to numbers, which the fuzzer compares across processes.
#pragma once
#include <algorithm>

#include "sim/core/hash.hpp"
#include "sim/core/random.hpp"
#include "sim/process/stable.hpp"
#include "sim/process/type.hpp"

namespace faultline {

struct StateMeasure {
  enum class Kind : std::uint8_t {
    Flag,      ///< an enum, a bool, or whether an optional has a value
    Number,    ///< an integer, or the size of a container
    Identity,  ///< a process id or a hash, of which only equality matters
  };
  std::uint32_t record = 0;  ///< a hash of the module, and of the container entry if the field is inside one
  std::uint32_t field = 0;   ///< a hash of the field's place in its algorithm, without keys and indices
  std::uint64_t value = 0;
  Kind kind{};
};

/// Leaves out times, parameters and submodules. Looks only into the last entries of the outermost containers.
class StateMeasures {
 public:
  std::vector<StateMeasure> all;
  std::uint32_t record = 0, field = 0;  ///< of the next measure

  template <class T> void add(const T& value) {
    using enum StateMeasure::Kind;
    if constexpr (std::is_same_v<T, ProcessId>) push(Identity, index(value));
    else if constexpr (std::is_enum_v<T> || std::is_same_v<T, bool>) push(Flag, static_cast<std::uint64_t>(value));
    else if constexpr (std::is_integral_v<T>) push(Number, static_cast<std::uint64_t>(value));
    else if constexpr (std::is_same_v<T, std::string>) push(Identity, hash_of(value));
    else if constexpr (std::is_same_v<T, Payload>) push(Identity, hash_of(value.bytes()));
    else if constexpr (codec::is<T, std::optional>) push(Flag, value.has_value());
    else if constexpr (codec::is<T, std::variant>) push(Flag, value.index());
    else if constexpr (codec::is<T, Stable>) add(value.get());
    else if constexpr (codec::is<T, Journal>) add_list(value, value.first(), value.last() + 1, value.last());
    else if constexpr (codec::is<T, std::vector>) add_list(value, 0, value.size(), value.size());
    else if constexpr (codec::is<T, std::map>) add_map(value);
    else if constexpr (codec::is<T, std::set>) push(Number, value.size());
    else if constexpr (!codec::EncodesItself<T> && !codec::is_array<T> && codec::ReadableStruct<T>)
      reflect::with_fields(value, AddFields{*this});
  }

 private:
  static constexpr std::size_t most_list_entries = 4, most_map_entries = 8;
  struct AddFields {
    StateMeasures& to;
    template <class... F> void operator()(const F&... fields) const {
      const std::uint32_t outer = to.field;
      [[maybe_unused]] std::uint64_t number = 0;
      ((to.field = below(outer, number++), to.add(fields)), ...);
      to.field = outer;
    }
  };
  static std::uint32_t below(std::uint32_t outer, std::uint64_t inner) {
    return static_cast<std::uint32_t>(mix(outer * draw_step + inner + 1));
  }
  void push(StateMeasure::Kind, std::uint64_t value);

  template <class List> void add_list(const List& list, std::uint64_t first, std::uint64_t end, std::uint64_t size) {
    push(StateMeasure::Kind::Number, size);
    if (is_in_entry_) return;
    const std::size_t before = all.size();
    for (auto i = end - std::min<std::uint64_t>(end - first, most_list_entries); i < end; ++i) add_entry(i, list[i]);
    push_content(before);
  }
  /// An entry for another process means something else at each process, so it has no counterpart to compare.
  template <class Map> void add_map(const Map& map) {
    push(StateMeasure::Kind::Number, map.size());
    if constexpr (!std::is_same_v<typename Map::key_type, ProcessId>) {
      if (is_in_entry_) return;
      const std::size_t before = all.size();
      std::size_t left = most_map_entries;
      for (auto entry = map.rbegin(); entry != map.rend() && left-- > 0; ++entry) {
        codec::encode(entry->first, key_);
        add_entry(hash_of(key_), entry->second);
      }
      push_content(before);
    }
  }
  template <class T> void add_entry(std::uint64_t key, const T& entry) {
    const std::uint32_t outer_record = std::exchange(record, below(below(record, field), key));
    const std::uint32_t outer_field = std::exchange(field, below(field, 0));
    is_in_entry_ = true;
    add(entry);
    is_in_entry_ = false;
    record = outer_record;
    field = outer_field;
  }
  /// Adds the hash of the measures from `first` on.
  void push_content(std::size_t first);

  bool is_in_entry_ = false;
  std::string key_;
};

}  // namespace faultline
