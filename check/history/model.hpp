// model.hpp: a sequential object as a plain struct: its fields are the state, `apply` is what one operation does.
//
//     struct Register {
//       static constexpr std::string_view name = "register", about = "holds one value";
//       static constexpr Function functions[] = {{"read", Takes::Nothing, Returns::Value, .pure = true},
//                                                {"write", Takes::Value}};
//       Value value;
//       auto operator<=>(const Register&) const = default;
//       std::optional<Value> apply(const Operation& o) {
//         if (o.function == "read") return value;
//         value = o.argument;
//         return Value();
//       }
//     };
//
// A default-made one is the object as it is at first. `apply` changes the state and gives the response; nothing where
// the operation cannot happen in that state. It may look at the operation's result, where several are right.
//
// Optional members of a model:
//     static constexpr std::string_view initial = "any value";   // what a user may choose as the initial state
//     bool start(const Value& initial, const Value& key);        // takes it; false if it is something else
//     static std::vector<Value> touches(const Operation&);       // the keys of its objects; else that of the operation
//     static bool observes(const Operation&);                    // its answer depends on the state; else what returns
//                                                                // a value or success does
//     bool is_worth_trying(const Operation&) const;              // false spares the search a copy of the state: it
//                                                                // cannot happen here, or has no answer and no effect
//     static constexpr bool by_client = true;                    // it matters which client asks
//     static std::string_view wanted(std::string_view function, const Value& argument);
//                                                                // what the function takes, if `Takes` allows the
//                                                                // argument and the model does not; else empty
#pragma once
#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "check/history/history.hpp"
#include "sim/core/codec.hpp"

namespace faultline::history {

enum class Takes : std::uint8_t {
  Nothing,
  Value,  ///< anything but nil
  Number,
  Text,
  Pair,     ///< [old new]
  Steps,    ///< [["r" key nil] ["w" key value] ...]
  Appends,  ///< [["r" key nil] ["append" key value] ...]
};
inline bool takes_steps(Takes takes) { return takes == Takes::Steps || takes == Takes::Appends; }
enum class Returns : std::uint8_t {
  Nothing,  ///< only that it is done: a result is nil
  Value,    ///< what the client was told
  Success,  ///< true or false; what failed was refused by the object as it then was
};

struct Function {
  std::string_view name;  ///< of one meaning, in all models that have it
  Takes takes = Takes::Nothing;
  Returns returns = Returns::Nothing;
  bool pure = false;  ///< changes no state, ever
};

/// The states of one object that a search met, by number, 0 being the first; and the kinds of operations on it.
class States {
 public:
  static constexpr std::uint32_t none = ~std::uint32_t{0};
  virtual ~States() = default;
  /// The state after operation kind `kind` in state `state`; none if it cannot happen there, or with another result.
  virtual std::uint32_t next(std::uint32_t state, std::uint32_t kind) = 0;
  /// For people: the state, and what the operation would answer there ("nothing: it could not happen").
  virtual std::string text(std::uint32_t state) const = 0;
  virtual std::string response(std::uint32_t state, std::uint32_t kind) const = 0;
  virtual std::uint64_t bytes() const = 0;                     ///< an estimate of the memory they take
  virtual std::uint64_t bytes(std::uint32_t state) const = 0;  ///< that one alone
};

/// One object that operations are done on, one after the other.
class Object {
 public:
  virtual ~Object() = default;
  /// Does the operation. Returns whether it could happen, with the answer that the client got if there was one. If not,
  /// the object is of no more use, unless the function is pure.
  virtual bool apply(const Operation&) = 0;
};

/// A model among others, known by name.
struct Model {
  std::string_view name, about;
  std::span<const Function> functions;
  bool by_client;            ///< it matters which client asks
  std::string_view initial;  ///< allowed initial values; empty: nobody can choose one
  /// The objects that an operation touches. Objects that no operation touches together are judged apart.
  std::vector<Value> (*touches)(const Operation&);
  /// Whether the answer to an operation depends on the state, so that a wrong object could be caught by it. A write
  /// does not: an object that forgets all writes answers them in the same way.
  bool (*observes)(const Operation&);
  bool (*starts_with)(const Value&);  ///< whether that is an allowed initial value
  std::unique_ptr<States> (*states)(std::vector<const Operation*> kinds, const std::optional<Value>& initial);
  /// The object before the first of these operations.
  std::unique_ptr<Object> (*object)(const std::vector<const Operation*>&, const std::optional<Value>& initial);
  /// What a function takes in place of this argument; empty if the argument fits. May be null.
  std::string_view (*wanted)(std::string_view function, const Value& argument) = nullptr;

  const Function* find(std::string_view function) const;
  /// What is wrong with asking the model for this: which function or argument was found, what is allowed.
  std::optional<std::string> unfit(const std::string& function, const Value& argument) const;
  /// What is wrong with such an initial value, as a sentence.
  std::optional<std::string> unfit_initial(const Value&) const;
};

/// Has the operation returned, and is its answer a refusal, as that of a cas that did not match?
bool was_refused(const Operation&, const Model&);
/// Would the operation change the object if it succeeded? A dequeue does not count, because it may find nothing.
bool is_write(const Operation&, const Model&);

namespace detail {

/// Calls `see` with each value of a state, in order, as a Value.
template <class T, class See> void each_value(const T& part, See& see) {
  if constexpr (std::is_convertible_v<const T&, Value>) see(Value(part));
  else if constexpr (codec::is<T, std::optional>) part ? each_value(*part, see) : see(Value());
  else if constexpr (codec::Tuple<T>) std::apply([&](const auto&... e) { (each_value(e, see), ...); }, part);
  else if constexpr (requires { part.begin(); })
    for (const auto& e : part) each_value(e, see);
  else reflect::for_each(part, [&](const auto& f) { each_value(f, see); });
}
std::uint64_t footprint(const Value&);
template <class M> std::uint64_t footprint(const M& state) {
  std::uint64_t sum = sizeof(M);
  const auto add = [&](const Value& v) { sum += footprint(v); };
  each_value(state, add);
  return sum;
}
/// "3"; "["a" "b"]" of a container; "{"x" 1, "y" 2}" of a map.
template <class T> std::string state_text(const T& part) {
  if constexpr (std::is_convertible_v<const T&, Value>) return to_text(Value(part));
  else if constexpr (codec::is<T, std::optional>) return part ? state_text(*part) : "nil";
  else if constexpr (codec::Tuple<T>) return state_text(part.first) + " " + state_text(part.second);
  else if constexpr (requires { part.begin(); }) {
    std::string out;
    for (const auto& e : part) out += (out.empty() ? "" : codec::is<T, std::map> ? ", " : " ") + state_text(e);
    return codec::is<T, std::map> ? "{" + out + "}" : "[" + out + "]";
  } else {
    std::string out;
    const auto add = [&](const auto& field) { out += (out.empty() ? "" : ", ") + state_text(field); };
    reflect::for_each(part, add);
    return out;
  }
}

template <class M> std::vector<Value> touches(const Operation& o) {
  if constexpr (requires { M::touches(o); }) return M::touches(o);
  else return {o.key};
}
template <class M> bool observes(const Operation& o) {
  if constexpr (requires { M::observes(o); }) {
    return M::observes(o);
  } else {
    const auto f = std::ranges::find(M::functions, o.function, &Function::name);
    // A workload may add functions to its object. Those without an argument, such as drain, are reads.
    return f == std::end(M::functions) ? o.argument.nil() : f->returns != Returns::Nothing;
  }
}

template <class M> std::string_view wanted(std::string_view function, const Value& argument) {
  if constexpr (requires { M::wanted(function, argument); }) return M::wanted(function, argument);
  else return {};
}

/// All that is one model's own in the search.
template <class M> class StatesOf final : public States {
 public:
  StatesOf(std::vector<const Operation*> kinds, M first) : kinds_(std::move(kinds)) { number(std::move(first)); }

  std::uint32_t next(std::uint32_t state, std::uint32_t kind) override {
    const Operation& o = *kinds_[kind];
    if constexpr (requires { states_[state]->is_worth_trying(o); })
      if (!states_[state]->is_worth_trying(o)) return none;
    M after = *states_[state];
    const std::optional<Value> response = after.apply(o);
    if (!response || (o.outcome == Outcome::Returned && *response != o.result)) return none;
    return number(std::move(after));
  }
  std::string text(std::uint32_t state) const override { return state_text(*states_[state]); }
  std::string response(std::uint32_t state, std::uint32_t kind) const override {
    M after = *states_[state];
    const std::optional<Value> response = after.apply(*kinds_[kind]);
    return response ? to_text(*response) : "nothing: it could not happen";
  }
  std::uint64_t bytes() const override { return bytes_; }
  std::uint64_t bytes(std::uint32_t state) const override { return sizes_[state]; }

 private:
  std::uint32_t number(M state) {
    const auto [at, fresh] = numbers_.try_emplace(std::move(state), static_cast<std::uint32_t>(states_.size()));
    if (fresh) {
      states_.push_back(&at->first), sizes_.push_back(static_cast<std::uint32_t>(64 + footprint(at->first)));
      bytes_ += sizes_.back();
    }
    return at->second;
  }
  std::vector<const Operation*> kinds_;
  std::map<M, std::uint32_t> numbers_;
  std::vector<const M*> states_;
  std::vector<std::uint32_t> sizes_;  // in bytes, by state
  std::uint64_t bytes_ = 0;
};

template <class M> bool starts_with(const Value& initial) {
  if constexpr (requires { M::initial; }) return M{}.start(initial, {});
  else return false;
}
template <class M> M first_state(const std::vector<const Operation*>& operations, const std::optional<Value>& initial) {
  M first{};
  if constexpr (requires { M::initial; })
    if (initial)
      for (const Operation* o : operations)
        for (const Value& key : touches<M>(*o)) first.start(*initial, key);
  return first;
}
template <class M>
std::unique_ptr<States> states_of(std::vector<const Operation*> kinds, const std::optional<Value>& initial) {
  M first = first_state<M>(kinds, initial);
  return std::make_unique<StatesOf<M>>(std::move(kinds), std::move(first));
}

template <class M> class ObjectOf final : public Object {
 public:
  explicit ObjectOf(M state) : state_(std::move(state)) {}
  bool apply(const Operation& o) override {
    const std::optional<Value> response = state_.apply(o);
    return response && (o.outcome != Outcome::Returned || *response == o.result);
  }

 private:
  M state_;
};
template <class M>
std::unique_ptr<Object> object_of(const std::vector<const Operation*>& operations,
                                  const std::optional<Value>& initial) {
  return std::make_unique<ObjectOf<M>>(first_state<M>(operations, initial));
}

}  // namespace detail

/// The model of a struct; it lives as long as the program.
template <class M> const Model& model_of() {
  static const Model model{M::name,
                           M::about,
                           M::functions,
                           requires { M::by_client; },
                           [] {
                             if constexpr (requires { M::initial; }) return M::initial;
                             else return std::string_view();
                           }(),
                           detail::touches<M>,
                           detail::observes<M>,
                           detail::starts_with<M>,
                           detail::states_of<M>,
                           detail::object_of<M>,
                           detail::wanted<M>};
  return model;
}

}  // namespace faultline::history
