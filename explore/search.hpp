// search.hpp: visits every state that a system can reach, first those that are nearest to its first states.
//
// A state is a string of bytes, and equal states have equal bytes. The search keeps only a fingerprint of each state
// that it has visited, so it needs about 16 bytes for each. Two states could have the same fingerprint, and then one of
// them is never visited; `SearchResult::chance_of_a_miss` says how likely that is.
//
// Several threads find the next states, and one thread adds them to those that are known. So the result does not depend
// on the number of threads.
//
// A model need not have processes or messages. See docs/guide/models.md.
#pragma once
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "explore/visited.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/types.hpp"

namespace faultline {

/// Gets what a StateSpace finds.
class StateVisitor {
 public:
  /// A state to which one event leads.
  virtual void visit(std::string_view state) = 0;
  /// The state whose next states are asked for is wrong. The search ends there.
  virtual void wrong() = 0;

 protected:
  ~StateVisitor() = default;
};

/// A visitor that calls a function for each state, and ignores wrong states.
template <class Function> class EachState final : public StateVisitor {
 public:
  explicit EachState(Function function) : function_(std::move(function)) {}
  void visit(std::string_view state) override { function_(state); }
  void wrong() override {}

 private:
  Function function_;
};

/// The states of a system, and how one leads to another.
class StateSpace {
 public:
  virtual ~StateSpace() = default;
  /// Visits the first states.
  virtual void begin(StateVisitor&) = 0;
  /// Visits each state to which one event leads from `state`, always in the same order; or calls wrong().
  virtual void next(std::string_view state, StateVisitor&) = 0;
  /// The same states for another thread. Null: only one thread can search.
  virtual std::unique_ptr<StateSpace> reader() { return nullptr; }
  /// While the state space is frozen, readers are at work, and nothing may change what they share. If `next` of a
  /// reader had to change it, it throws NeedsOwner. The search then asks the state space itself, after the readers.
  virtual void freeze(bool) {}
  struct NeedsOwner {};
  /// About how many bytes `next` has used for the things that it remembers.
  virtual std::uint64_t memory() const { return 0; }

  // ---- for a search that is interrupted: what `next` has learned
  virtual void save(SavedFile&) const {}
  virtual void load(SavedFile&) {}
  /// The same for a file of version 2.
  virtual void load_version_2(SavedFile& file) { load(file); }
  /// Looks for damage in what save() of version 2 has written, and learns nothing from it.
  virtual void check_version_2(SavedFile&) const {}
  /// Would `load` end without a crash? It is asked for a file that may be damaged, and must change nothing.
  virtual bool survives(const std::function<void()>& /*load*/) const { return true; }
};

/// Why a search ended.
enum class SearchEnd : std::uint8_t {
  Complete,  ///< every state was visited
  Wrong,     ///< a state was wrong
  States,    ///< at the limit of states
  Depth,     ///< at the limit of depth
  Memory,    ///< at the limit of memory
  Asked,     ///< SearchOptions::go_on returned false
};

struct SearchResult {
  std::uint64_t states = 0;       ///< distinct states that were found
  std::uint64_t transitions = 0;  ///< events that were tried, also those that lead to a known state
  std::uint64_t depth = 0;        ///< events from a first state to the states that are farthest from it
  std::uint64_t ends = 0;         ///< states from which no event leads on
  SearchEnd end = SearchEnd::Complete;
  std::uint64_t memory = 0;  ///< the most bytes that the search has used at one time
  bool is_complete() const { return end == SearchEnd::Complete; }
  /// The shortest way to a wrong state, from a first state on. Empty if no visited state is wrong.
  std::vector<std::string> path{};

  /// The chance is at most this that a state was missed, because another one had the same fingerprint.
  double chance_of_a_miss() const;
};

struct SearchOptions {
  std::uint64_t most_memory = 1'000'000'000;  ///< the search ends when it has about so many bytes
  std::uint64_t most_states = 4'000'000'000;  ///< the search ends when it has found so many; at most this default
  std::uint64_t most_depth = std::numeric_limits<std::uint64_t>::max();  ///< events from a first state
  /// Is called now and then. The search ends if it returns false.
  std::function<bool(const SearchResult&)> go_on{};
  std::uint32_t threads = 1;  ///< the result does not depend on it
  /// If this is not empty, the search is written to this file from time to time, and if it ends by `go_on`, memory or
  /// depth. The next search with the same file goes on from there, unless why_anew() has a reason. It throws
  /// std::runtime_error if the file is damaged, or belongs to a search with another `identity`.
  std::string file{};
  std::string identity{};
  bool begins_anew = false;    ///< does not go on from `file`
  std::uint64_t programs = 0;  ///< a hash of the code that the states depend on, besides the executable file
  /// The time from one save to the next. It is longer if saving would take more than a twentieth of the time. 0: after
  /// each batch of states.
  std::chrono::milliseconds save_every{1000};
  bool trusts_file = false;  ///< goes on from `file` even if it is of another program, or names none
};

/// The `identity` of the search that is saved in the file. Nothing if there is no such file.
std::optional<std::string> saved_identity(const std::string& file);
/// Why the search will not take the states of its `file`. It follows "because" in a sentence. Empty if it will, or if
/// there is no such file.
std::string why_anew(const SearchOptions&);
/// The name that a file gets in place of being replaced or removed by a search that has begun anew: the first free one
/// of FILE.old, FILE.old2 and so on.
std::string name_for_old_search(const std::string& file);
/// Will the search take states that some search has taken only because of `trusts_file`?
bool rests_on_trust(const SearchOptions&);

SearchResult search(StateSpace&, const SearchOptions& = {});

// ---- models that are plain structs ----------------------------------------------------------------

template <class State> using Found = std::function<void(const State&)>;

template <class State> struct ModelProperty;  // plain_model.hpp

/// What search_model() returns: the same, with the path as states.
template <class State> struct ModelResult : SearchResult {
  std::vector<State> path{};
};

namespace detail {
template <class Model> class ModelStates final : public StateSpace {
 public:
  using State = typename Model::State;
  explicit ModelStates(const Model& model) : model_(model) {}
  static State state_from(std::string_view bytes) { return codec::decode<State>(bytes).value(); }

  void begin(StateVisitor& visitor) override { model_.begin(found_by(visitor)); }
  void next(std::string_view bytes, StateVisitor& visitor) override {
    const State state = state_from(bytes);
    if (!model_.holds(state)) return visitor.wrong();
    model_.next(state, found_by(visitor));
  }
  std::unique_ptr<StateSpace> reader() override { return std::make_unique<ModelStates>(model_); }

 private:
  Found<State> found_by(StateVisitor& visitor) {
    return [this, &visitor](const State& state) {
      codec::encode(state, bytes_);
      visitor.visit(bytes_);
    };
  }
  const Model& model_;
  std::string bytes_;
};
}  // namespace detail

/// Visits every state of a model. The model has a plain struct `State`, and the functions `begin`, `next` and `holds`
/// as in docs/guide/models.md. check_model() does more.
template <class Model> auto search_model(const Model& model, const SearchOptions& options = {}) {
  using Properties = std::vector<ModelProperty<typename Model::State>>;
  static_assert(
      !requires {
        { model.properties() } -> std::same_as<Properties>;
      }, "search_model() would not check properties(): call check_model()");
  detail::ModelStates<Model> states(model);
  ModelResult<typename Model::State> result{search(states, options)};
  for (const std::string& bytes : result.SearchResult::path) result.path.push_back(states.state_from(bytes));
  return result;
}

}  // namespace faultline
