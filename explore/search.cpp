#include "explore/search.hpp"

#include <atomic>
#include <filesystem>
#include <thread>

#include "sim/core/hash.hpp"

namespace faultline {
namespace {

/// Some states that wait, one after the other.
struct Batch {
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

  Batch next;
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

  void expand(const Batch& batch, std::vector<NextStates>& found) {
    if (found.size() < batch.ends.size()) found.resize(batch.ends.size());
    if (readers_.empty()) {
      for (std::size_t i = 0; i < batch.ends.size(); ++i) found[i].find(space_, batch[i]);
      return;
    }
    std::atomic<std::size_t> next{0};
    const auto work = [&](StateSpace& reader) {
      constexpr std::size_t at_once = 32;
      for (std::size_t i = next.fetch_add(at_once); i < batch.ends.size(); i = next.fetch_add(at_once))
        for (std::size_t j = i; j < std::min(i + at_once, batch.ends.size()); ++j) found[j].find(reader, batch[j]);
    };
    space_.freeze(true);
    {
      std::vector<std::jthread> threads;
      for (std::size_t t = 1; t < readers_.size(); ++t) threads.emplace_back([&, t] { work(*readers_[t]); });
      work(*readers_.front());
    }
    space_.freeze(false);
    for (std::size_t i = 0; i < batch.ends.size(); ++i)
      if (found[i].needs_owner) found[i].find(space_, batch[i]);
  }

 private:
  StateSpace& space_;
  std::vector<std::unique_ptr<StateSpace>> readers_;
};

class Search {
 public:
  Search(StateSpace& space, const SearchOptions& options)
      : space_(space),
        options_(options),
        expander_(space, options.threads),
        waiting_(options.most_memory / 8) {}

  SearchResult run() {
    if (!options_.file.empty()) check_file();
    if (!options_.file.empty() && !options_.begins_anew && std::filesystem::exists(options_.file)) {
      load();
    } else {
      NextStates first;
      space_.begin(first);
      add(first, none);
      result_.transitions = 0;
      left_in_level_ = waiting_.size();
    }
    while (true) {
      if (left_in_level_ == 0) {
        if (waiting_.size() == 0) return ended(SearchEnd::Complete);
        left_in_level_ = waiting_.size();
        ++result_.depth;
      }
      if (result_.depth >= options_.most_depth) return ended(SearchEnd::Depth);
      if (const auto end = search_batch()) return ended(*end);
    }
  }

 private:
  static constexpr std::uint32_t none = 0xffff'ffff;
  /// How a state was found first: from state `parent`, as the result of event number `event`.
  struct Origin {
    std::uint32_t parent, event;
  };

  /// Visits the next states of some that wait. Returns why the search ends, if it does.
  std::optional<SearchEnd> search_batch() {
    constexpr std::uint64_t most = 2048;
    batch_.clear();
    for (std::uint64_t n = std::min(most, left_in_level_); n > 0; --n) {
      waiting_.pop(batch_.bytes);
      batch_.ends.push_back(batch_.bytes.size());
    }
    left_in_level_ -= batch_.ends.size();
    expander_.expand(batch_, found_);
    for (std::size_t i = 0; i < batch_.ends.size(); ++i) {
      constexpr std::size_t ahead = 6;
      if (i + ahead < batch_.ends.size())
        for (std::uint64_t fingerprint : found_[i + ahead].fingerprints) seen_.prefetch(fingerprint);
      const std::uint32_t parent = expanded_++;
      if (found_[i].is_wrong) {
        result_.path = path_to(parent);
        return SearchEnd::Wrong;
      }
      add(found_[i], parent);
      result_.ends += found_[i].fingerprints.empty();
      if (result_.states >= options_.most_states) return SearchEnd::States;
    }
    result_.memory = std::max(result_.memory, memory());
    if (memory() > options_.most_memory) return SearchEnd::Memory;
    if (options_.go_on && !options_.go_on(result_)) return SearchEnd::Asked;
    return {};
  }

  void add(const NextStates& found, std::uint32_t parent) {
    const auto& fingerprints = found.fingerprints;
    for (std::size_t i = 0; i < fingerprints.size(); ++i) {
      ++result_.transitions;
      if (!seen_.insert(fingerprints[i])) continue;
      ++result_.states;
      origins_.push_back({parent, static_cast<std::uint32_t>(i)});
      waiting_.push(found.next[i]);
    }
  }

  SearchResult ended(SearchEnd end) {
    result_.end = end;
    result_.memory = std::max(result_.memory, memory());
    if (options_.file.empty()) return std::move(result_);
    if (end == SearchEnd::Memory || end == SearchEnd::Asked || end == SearchEnd::Depth) save();
    else std::filesystem::remove(options_.file);
    return std::move(result_);
  }
  std::uint64_t memory() const {
    return seen_.memory() + origins_.size() * sizeof(Origin) + waiting_.memory() + space_.memory();
  }

  /// Finds the states on the way to a state again, by the events that led there.
  std::vector<std::string> path_to(std::uint32_t state) {
    std::vector<std::uint32_t> events;
    for (; state != none; state = origins_[state].parent) events.push_back(origins_[state].event);
    std::vector<std::string> path;
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
      NextStates found;
      if (path.empty()) space_.begin(found);
      else found.find(space_, path.back());
      path.emplace_back(found.next[*event]);
    }
    return path;
  }

  // ---- a search that was interrupted
  static constexpr std::string_view format = "Faultline search 3", version_2 = "Faultline search 2";
  std::string unfinished() const { return options_.file + ".new"; }
  /// Throws now, and not after hours, if the file cannot be written.
  void check_file() const {
    SavedFile(unfinished(), "wb").close();
    std::filesystem::remove(unfinished());
  }
  void save() {
    SavedFile file(unfinished(), "wb");
    file.write_text(format);
    file.write_text(options_.identity);
    for (std::uint64_t n : {result_.states, result_.transitions, result_.depth, result_.ends, left_in_level_})
      file.write(n);
    file.write(expanded_);
    seen_.save(file);
    for (const Origin& origin : origins_) file.write(origin);
    waiting_.save(file);
    space_.save(file);
    file.close();
    std::filesystem::rename(unfinished(), options_.file);
  }
  void load() {
    SavedFile file(options_.file, "rb");
    const std::string found = file.read_text();
    const std::string_view name = format.substr(0, format.rfind(' ') + 1);
    if (found.starts_with(name) && (found.size() > format.size() || found > format))
      throw std::runtime_error(options_.file +
                               " has a search of a later version: you need a later release of Faultline");
    if (found != format && found != version_2)
      throw std::runtime_error(options_.file + " has no search of this version");
    if (file.read_text() != options_.identity)
      throw std::runtime_error(options_.file + " has a search of another scenario, or with other options");
    for (std::uint64_t* n : {&result_.states, &result_.transitions, &result_.depth, &result_.ends, &left_in_level_})
      file.read(*n);
    file.read(expanded_);
    seen_.load(file);
    for (std::uint64_t i = 0; i < result_.states; ++i) file.read(origins_.emplace_back());
    waiting_.load(file);
    if (found == format) space_.load(file);
    else space_.load_version_2(file);
  }

  StateSpace& space_;
  const SearchOptions& options_;
  SearchResult result_;
  Expander expander_;
  Fingerprints seen_;
  std::deque<Origin> origins_;  // by the number of the state, in the order in which states were found
  Frontier waiting_;
  std::uint64_t left_in_level_ = 0;  // states that wait and are as far from a first state as the present ones
  std::uint32_t expanded_ = 0;       // states whose next ones have been visited
  Batch batch_;
  std::vector<NextStates> found_;
};

}  // namespace

double SearchResult::chance_of_a_miss() const {
  return static_cast<double>(states) * static_cast<double>(states) / 2 / 18446744073709551616.0;
}

std::optional<std::string> saved_identity(const std::string& path) {
  if (!std::filesystem::exists(path)) return {};
  SavedFile file(path, "rb");
  return file.read_text().starts_with("Faultline search ") ? std::optional(file.read_text()) : std::nullopt;
}

SearchResult search(StateSpace& space, const SearchOptions& options) { return Search(space, options).run(); }

}  // namespace faultline
