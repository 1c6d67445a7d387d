#include "explore/search.hpp"

#include <atomic>
#include <chrono>
#include <exception>
#include <filesystem>
#include <system_error>
#include <thread>

#include "explore/origins.hpp"
#include "explore/saved_search.hpp"
#include "sim/core/hash.hpp"
#include "sim/core/output_file.hpp"

namespace faultline {
namespace {

/// Some states that wait, one after the other.
struct StateBatch {
  std::string bytes;
  std::vector<std::size_t> ends;
  std::string_view operator[](std::size_t i) const {
    const std::size_t begin = i == 0 ? 0 : ends[i - 1];
    return std::string_view(bytes).substr(begin, ends[i] - begin);
  }
  void clear() {
    bytes.clear();
    ends.clear();
  }
};

/// The next states of one state.
class NextStates final : public StateVisitor {
 public:
  void find(StateSpace& space, std::string_view state) {
    next.clear();
    fingerprints.clear();
    is_wrong = needs_owner = false;
    try {
      space.next(state, *this);
    } catch (StateSpace::NeedsOwner) {
      needs_owner = true;
    }
  }
  void visit(std::string_view state) override {
    next.bytes += state;
    next.ends.push_back(next.bytes.size());
    fingerprints.push_back(hash_of(state));
  }
  void wrong() override { is_wrong = true; }

  StateBatch next;
  std::vector<std::uint64_t> fingerprints;
  bool is_wrong = false, needs_owner = false;
};

/// Finds the next states of a batch, with several threads.
class Expander {
 public:
  Expander(StateSpace& space, std::uint32_t threads) : space_(space) {
    for (std::uint32_t i = 0; threads > 1 && i < threads; ++i)
      if (auto reader = space.reader()) readers_.push_back(std::move(reader));
  }

  void expand(const StateBatch& batch, std::vector<NextStates>& found) {
    if (found.size() < batch.ends.size()) found.resize(batch.ends.size());
    if (readers_.empty()) {
      for (std::size_t i = 0; i < batch.ends.size(); ++i) found[i].find(space_, batch[i]);
      return;
    }
    std::atomic<std::size_t> next{0};
    std::vector<std::exception_ptr> errors(readers_.size());
    const auto work = [&](std::size_t t) {
      constexpr std::size_t at_once = 32;
      try {
        for (std::size_t i = next.fetch_add(at_once); i < batch.ends.size(); i = next.fetch_add(at_once))
          for (std::size_t j = i; j < std::min(i + at_once, batch.ends.size()); ++j)
            found[j].find(*readers_[t], batch[j]);
      } catch (...) {
        errors[t] = std::current_exception();
      }
    };
    space_.freeze(true);
    {
      std::vector<std::jthread> threads;
      for (std::size_t t = 1; t < readers_.size(); ++t) {
        try {
          threads.emplace_back(work, t);
        } catch (const std::system_error&) {
          break;  // the threads that the system has allowed do all the work
        }
      }
      work(0);
    }
    space_.freeze(false);
    for (const std::exception_ptr& error : errors)
      if (error) std::rethrow_exception(error);
    for (std::size_t i = 0; i < batch.ends.size(); ++i)
      if (found[i].needs_owner) found[i].find(space_, batch[i]);
  }

 private:
  StateSpace& space_;
  std::vector<std::unique_ptr<StateSpace>> readers_;
};

/// How far a search has come. It is all that a file has, besides what the StateSpace has learned.
struct Visited {
  static constexpr std::uint32_t none = 0xffff'ffff;

  explicit Visited(std::uint64_t most_memory) : waiting(most_memory / 8) {}

  void save(SavedFile& file) {
    for (std::uint64_t n : {result.states, result.transitions, result.depth, result.ends, left_in_level}) file.write(n);
    file.write(expanded);
    seen.save(file);
    origins.for_each_block([&](const void* bytes, std::size_t size) { file.write(bytes, size); });
    waiting.save(file);
  }

  void load(SavedFile& file) {
    for (std::uint64_t* n : {&result.states, &result.transitions, &result.depth, &result.ends, &left_in_level})
      file.read(*n);
    file.read(expanded);
    seen.load(file);
    file.check(seen.size() == result.states, "its state count does not match its contents");
    for (std::uint64_t i = 0; i < result.states; ++i) {
      Origin origin{};
      file.read(origin);
      file.check(origin.parent == none || origin.parent < i, "a state has a later state as its parent");
      origins.push(origin);
    }
    waiting.load(file, [&](std::string_view state) {
      file.check(!seen.insert(hash_of(state)), "a queued state has no matching fingerprint");
    });
    file.check(expanded + waiting.size() == result.states && left_in_level <= waiting.size() &&
                   result.ends <= expanded && result.depth <= expanded,
               "its state counts are inconsistent");
  }

  SearchResult result;
  Fingerprints seen;
  Origins origins;
  Frontier waiting;
  std::uint64_t left_in_level = 0;  ///< states that wait and are as far from a first state as the present ones
  std::uint32_t expanded = 0;       ///< states whose next ones have been visited
};

class Search : Visited {
 public:
  Search(StateSpace& space, const SearchOptions& options)
      : Visited(options.most_memory),
        space_(space),
        options_(options),
        expander_(space, options.threads) {}

  SearchResult run() {
    if (!go_on_from_file()) {
      NextStates first;
      space_.begin(first);
      add(first, none);
      result.transitions = 0;
      left_in_level = waiting.size();
    }
    try {
      return ended(search_levels());
    } catch (const std::exception&) {
      throw;
    } catch (...) {  // the state space asks for a search with other options, which has other states
      if (is_in_file_) std::filesystem::remove(options_.file);
      throw;
    }
  }

 private:
  using Clock = std::chrono::steady_clock;

  SearchEnd search_levels() {
    next_save_ = Clock::now() + options_.save_every;
    while (true) {
      if (left_in_level == 0) {
        if (waiting.size() == 0) return SearchEnd::Complete;
        left_in_level = waiting.size();
        ++result.depth;
      }
      if (result.depth >= options_.most_depth && !is_behind_file()) return SearchEnd::Depth;
      if (const auto end = search_batch()) return *end;
      if (!options_.file.empty() && Clock::now() >= next_save_) save_search();
    }
  }

  /// Visits the next states of some that wait. Returns why the search ends, if it does.
  std::optional<SearchEnd> search_batch() {
    constexpr std::uint64_t most = 2048;
    batch_.clear();
    for (std::uint64_t n = std::min(most, left_in_level); n > 0; --n) {
      waiting.pop(batch_.bytes);
      batch_.ends.push_back(batch_.bytes.size());
    }
    left_in_level -= batch_.ends.size();
    expander_.expand(batch_, found_);
    for (std::size_t i = 0; i < batch_.ends.size(); ++i) {
      constexpr std::size_t ahead = 6;
      if (i + ahead < batch_.ends.size())
        for (std::uint64_t fingerprint : found_[i + ahead].fingerprints) seen.prefetch(fingerprint);
      const std::uint32_t parent = expanded++;
      if (found_[i].is_wrong) {
        result.path = path_to(parent);
        return SearchEnd::Wrong;
      }
      add(found_[i], parent);
      result.ends += found_[i].fingerprints.empty();
      if (result.states >= options_.most_states) return SearchEnd::States;
    }
    result.memory = std::max(result.memory, memory());
    if (memory() > options_.most_memory) return SearchEnd::Memory;
    if (options_.go_on && !options_.go_on(result)) return SearchEnd::Asked;
    return {};
  }

  void add(const NextStates& found, std::uint32_t parent) {
    const auto& fingerprints = found.fingerprints;
    for (std::size_t i = 0; i < fingerprints.size(); ++i) {
      ++result.transitions;
      if (!seen.insert(fingerprints[i])) continue;
      ++result.states;
      origins.push({parent, static_cast<std::uint32_t>(i)});
      waiting.push(found.next[i]);
    }
  }

  SearchResult ended(SearchEnd end) {
    result.end = end;
    result.memory = std::max(result.memory, memory());
    if (options_.file.empty()) return std::move(result);
    if (end == SearchEnd::Memory || end == SearchEnd::Asked || end == SearchEnd::Depth) save_search();
    else if (has_old_file_) set_old_file_aside();
    else std::filesystem::remove(options_.file);
    return std::move(result);
  }
  std::uint64_t memory() const { return seen.memory() + origins.memory() + waiting.memory() + space_.memory(); }

  /// Finds the states on the way to a state again, by the events that led there.
  std::vector<std::string> path_to(std::uint32_t state) {
    std::vector<std::uint32_t> events;
    while (state != none) {
      const Origin origin = origins.at(state);
      events.push_back(origin.event);
      state = origin.parent;
    }
    std::vector<std::string> path;
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
      NextStates found;
      if (path.empty()) space_.begin(found);
      else found.find(space_, path.back());
      if (*event >= found.fingerprints.size())
        throw std::runtime_error(
            "cannot reconstruct the path to the violation: the checkpoint is corrupt, or a handler is not "
            "deterministic");
      path.emplace_back(found.next[*event]);
    }
    return path;
  }

  // ---- the file
  bool is_behind_file() const { return expanded < expanded_in_old_file_; }

  void set_old_file_aside() {
    std::filesystem::rename(options_.file, name_for_old_search(options_.file));
    has_old_file_ = false;
  }

  void save_search() {
    if (is_behind_file()) return;
    if (has_old_file_) set_old_file_aside();
    const Clock::time_point began = Clock::now();
    write_saved_search(options_, rests_on_trust_, [this](SavedFile& file) {
      save(file);
      space_.save(file);
    });
    is_in_file_ = true;
    if (options_.save_every.count() > 0)
      next_save_ = began + std::max<Clock::duration>(options_.save_every, 20 * (Clock::now() - began));
  }

  /// Returns false if the search must begin with the first states.
  bool go_on_from_file() {
    if (options_.file.empty()) return false;
    if (const OutputFile trial(options_.file); trial.problem())  // now, and not after hours
      throw std::runtime_error(*trial.problem());
    has_old_file_ = has_saved_search(options_.file);
    if (options_.begins_anew || !has_old_file_) return false;
    SavedFile file(options_.file, "rb");
    const SavedHead head = read_saved_head(file);
    if (head.has_checksum()) check_checksum(file);
    if (head.identity != options_.identity)
      throw std::runtime_error(options_.file + " is a checkpoint for a different scenario or different options");
    const std::uint32_t expanded_before = head.has_checksum() ? 0 : check_old_file();
    if (!why_anew(options_).empty()) {
      expanded_in_old_file_ = expanded_before;
      return false;
    }
    rests_on_trust_ = rests_on_trust(options_);
    if (rests_on_trust_) file.check(space_.survives([this] { load_file(); }), "a process crashes in one of its states");
    load_file();
    has_old_file_ = false;
    is_in_file_ = true;
    return true;
  }

  void load_file() {
    SavedFile file(options_.file, "rb");
    const int version = read_saved_head(file).version;
    load(file);
    if (version == 2) space_.load_version_2(file);
    else space_.load(file);
  }

  /// Looks for damage in a file without a checksum. Returns how many of its states are done.
  std::uint32_t check_old_file() const {
    SavedFile file(options_.file, "rb");
    const int version = read_saved_head(file).version;
    Visited old(options_.most_memory);
    old.load(file);
    if (version == 2) space_.check_version_2(file);
    return old.expanded;
  }

  StateSpace& space_;
  const SearchOptions& options_;
  Expander expander_;
  std::uint32_t expanded_in_old_file_ = 0;  // the search comes at least as far
  bool has_old_file_ = false;               // the file has a search from which this one has not gone on
  bool rests_on_trust_ = false;
  bool is_in_file_ = false;  // the file has an earlier state of this search
  Clock::time_point next_save_;
  StateBatch batch_;
  std::vector<NextStates> found_;
};

}  // namespace

double SearchResult::chance_of_a_miss() const {
  return static_cast<double>(states) * static_cast<double>(states) / 2 / 18446744073709551616.0;
}

SearchResult search(StateSpace& space, const SearchOptions& options) { return Search(space, options).run(); }

}  // namespace faultline
