#include "cli/describe/name_search.hpp"

#include <algorithm>
#include <ostream>

namespace faultline::cli {
namespace {

using SearchWords = std::vector<std::string>;

bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }
bool is_small_letter(char c) { return c >= 'a' && c <= 'z'; }
bool is_in_word(char c) { return is_capital(c) || is_small_letter(c) || (c >= '0' && c <= '9'); }

/// The words of a text in lower case: "HotStuff, 2019" has "hot", "stuff" and "2019".
SearchWords search_words(std::string_view text) {
  SearchWords words;
  char before = ' ';
  for (const char c : text) {
    if (is_in_word(c)) {
      if (!is_in_word(before) || (is_capital(c) && is_small_letter(before))) words.emplace_back();
      words.back() += is_capital(c) ? static_cast<char>(c - 'A' + 'a') : c;
    }
    before = c;
  }
  return words;
}

/// Without "and" and "'s", so that "Dolev and Strong's" is "Dolev-Strong".
SearchWords telling_words(std::string_view text) {
  SearchWords words = search_words(text);
  std::erase(words, "and");
  std::erase(words, "s");
  return words;
}

std::string run_together(const SearchWords& words) {
  std::string all;
  for (const std::string& word : words) all += word;
  return all;
}

bool is_same_or_plural(const std::string& a, const std::string& b) {
  return a == b || (std::min(a.size(), b.size()) > 2 && (a + "s" == b || a == b + "s"));
}

/// Is `wanted` one of the words, or some neighbours run together?
bool has_phrase(const SearchWords& words, const std::string& wanted) {
  for (std::size_t first = 0; first < words.size(); ++first) {
    std::string phrase;
    for (std::size_t last = first; last < words.size(); ++last) {
      phrase += words[last];
      if (is_same_or_plural(phrase, wanted)) return true;
    }
  }
  return false;
}

std::vector<std::string> split_at_commas(std::string_view list) {
  std::vector<std::string> names;
  while (!list.empty()) {
    const std::size_t comma = std::min(list.find(','), list.size());
    const std::string_view name = list.substr(0, comma);
    if (const std::size_t first = name.find_first_not_of(' '); first != name.npos)
      names.emplace_back(name.substr(first));
    list.remove_prefix(std::min(comma + 1, list.size()));
  }
  return names;
}

enum class NameMatch : std::uint8_t { WholeName, Phrase, AllWords, None };

NameMatch match_of(const Algorithm& algorithm, std::string_view query) {
  const std::string wanted = run_together(telling_words(query));
  if (wanted.empty()) return NameMatch::None;
  std::vector<SearchWords> texts{telling_words(algorithm.name), telling_words(algorithm.about.title)};
  for (const std::string& name : other_names_of(algorithm)) texts.push_back(telling_words(name));
  if (std::ranges::any_of(texts, [&](const auto& text) { return is_same_or_plural(run_together(text), wanted); }))
    return NameMatch::WholeName;
  texts.push_back(telling_words(algorithm.about.source));
  const auto is_somewhere = [&](const std::string& phrase) {
    return std::ranges::any_of(texts, [&](const SearchWords& text) { return has_phrase(text, phrase); });
  };
  if (is_somewhere(wanted) || is_somewhere(run_together(search_words(query)))) return NameMatch::Phrase;
  // "Paxos Commit" is not some commit algorithm that cites Paxos.
  if (!say_absent(query).empty()) return NameMatch::None;
  return std::ranges::all_of(telling_words(query), is_somewhere) ? NameMatch::AllWords : NameMatch::None;
}

}  // namespace

bool is_same_name(std::string_view a, std::string_view b) {
  const std::string letters = run_together(search_words(a));
  return !letters.empty() && letters == run_together(search_words(b));
}

std::vector<std::string> other_names_of(const Algorithm& algorithm) {
  return split_at_commas(algorithm.about.known_as);
}

std::vector<const Algorithm*> algorithms_matching(std::string_view words) {
  std::vector<const Algorithm*> whole, phrase, scattered;
  for (const Algorithm* algorithm : catalog().algorithms()) {
    const NameMatch match = match_of(*algorithm, words);
    if (match == NameMatch::WholeName) whole.push_back(algorithm);
    if (match == NameMatch::Phrase) phrase.push_back(algorithm);
    if (match == NameMatch::AllWords) scattered.push_back(algorithm);
  }
  whole.insert(whole.end(), phrase.begin(), phrase.end());
  return whole.empty() ? scattered : whole;
}

const std::vector<AbsentProtocol>& absent_protocols() {
  static const std::vector<AbsentProtocol> all = {
      {"Logoot, LSEQ, Treedoc, WOOT, YATA", "SharedText", "It is Fugue, another CRDT for collaborative text editing."},
      {"chain replication, CRAQ", "",
       "examples/chain/chain.cpp implements plain chain replication as a user protocol."},
      {"Zab, ZooKeeper atomic broadcast", "Raft", "It is another replicated log with a leader."},
      {"EPaxos, Egalitarian Paxos, Mencius", "MultiPaxos", "It has one leader at a time."},
      {"Paxos Commit", "ConsensusBasedNonBlockingAtomicCommit", "It decides with one consensus for all votes."},
      {"Chandra-Toueg consensus, rotating coordinator", "LeaderDrivenConsensus",
       "A leader detector chooses its coordinator."},
      {"Tendermint, Zyzzyva, Streamlet", "HotStuff", "It is another Byzantine log with a leader, and so is Pbft."},
      {"Nakamoto consensus, Nakamoto, Bitcoin, proof of work", "HotStuff", "Its blockchain has a fixed membership."},
      {"Chang-Roberts, ring election", "MonarchicalLeaderElection",
       "It elects the live process with the highest rank, and learns of crashes from a failure detector."},
      {"HyParView, Plumtree, Cyclon", "LightweightProbabilisticBroadcast", "It also gossips with partial views."},
      {"Pastry, Tapestry", "Kademlia", "It also routes by the longest common prefix of IDs."},
      {"DynamoDB", "QuorumStore",
       "It is the Dynamo of 2007, which has no leader. DynamoDB has a leader for each partition, as MultiPaxos has."},
      {"Spanner, TrueTime", "HybridLogicalClock", "It orders events near physical time, and does not wait."},
      {"Percolator, Calvin, sagas, two-phase locking, 2PL", "BankOverAtomicCommit",
       "It decides each transaction by atomic commit."},
      {"Maekawa, Raymond's tree", "RicartAgrawala", "It also provides mutual exclusion, but asks all processes."},
      {"Redlock", "", "examples/lock/lock.cpp implements two server-based locks as user protocols."}};
  return all;
}

std::string say_absent(std::string_view name) {
  const std::string wanted = run_together(telling_words(name));
  for (const AbsentProtocol& absent : absent_protocols()) {
    for (const std::string& known : split_at_commas(absent.names)) {
      if (!is_same_or_plural(run_together(telling_words(known)), wanted)) continue;
      const std::string nearest = absent.nearest.empty() ? "" : "The nearest is " + std::string(absent.nearest) + ". ";
      return "the catalog does not contain " + known + ". " + nearest + std::string(absent.remark);
    }
  }
  return "";
}

void print_matches(const std::vector<const Algorithm*>& algorithms, const Console& console) {
  ConsoleTable table;
  for (const Algorithm* algorithm : algorithms) {
    const About& about = algorithm->about;
    std::string text = std::string(about.title) + " (" + std::string(about.source) + ")";
    if (!about.known_as.empty()) text += ". Also: " + std::string(about.known_as);
    table.row({{std::string(algorithm->name), Style::Bold}, {text}});
  }
  table.print(console);
  console.out << "\n`faultline describe NAME` explains each.\n";
}

}  // namespace faultline::cli
