// secret_filter.hpp: masks the values of a scenario's variables in what its programs write.
//
// The filter is applied where text enters a run's records, so every output inherits it, whatever it shortens, escapes
// or compresses. Digests, triggers and signatures are made from the masked text too. A filter on the output files
// would miss a value that a report has cut, and would break the triggers of a saved failure that quote a log line.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace faultline {

struct Scenario;

using NamedValues = std::set<std::pair<std::string, std::string>>;
/// The credentials in .env and in mounted secrets, which programs may read by themselves. The module of machines sets
/// this.
inline NamedValues (*values_in_private_files)(const Scenario&) = nullptr;

bool is_name_of_credential(std::string_view);
/// Whether the value of this variable is masked. Short values are not, and neither are paths. Numbers, addresses and
/// single words are masked only if the name suggests a credential.
bool is_secret(std::string_view name, std::string_view value);

class SecretFilter {
 public:
  /// Knows the secret values of the machines' variables, and the secret parts of those, such as a URL's password. A
  /// value that the machines' settings also spell out, as they often do "postgres", is public.
  explicit SecretFilter(const Scenario&);

  bool empty() const { return by_first_byte_.empty(); }
  /// Replaces each secret by "{env NAME}", also if it is escaped, in Base64, or cut off by "...".
  std::string masked(std::string_view text) const;
  /// The same with one asterisk for each byte, for data whose lengths matter. The data may begin or end in a secret.
  std::string starred(std::string_view bytes) const;
  /// Whether a file contains a secret. Words and numbers do not count, because they occur by chance.
  bool occurs_in(std::string_view content) const;

 private:
  struct Secret {
    std::string bytes, name;
  };
  struct Match {
    std::size_t at, size;
    const Secret* secret;
  };

  void add(std::string_view value, const std::string& name);
  std::optional<Match> longest_match_at(std::string_view text, std::size_t at, bool may_end_inside) const;
  std::vector<Match> matches_in(std::string_view text, bool may_end_inside) const;

  std::vector<std::vector<Secret>> by_first_byte_;
};

}  // namespace faultline
