// references.hpp: keeps the values of variables out of the scenario that a Compose file becomes.
//
// Where a scenario can refer to a variable, interpolation inserts a *mark* instead of the value. A mark contains no
// space, quote or brace, so it passes unchanged through the translation, whose last step makes it a placeholder.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "machines/compose/tree.hpp"
#include "sim/scenario/machines/secret_filter.hpp"

namespace faultline::compose {

struct EnvFile {
  std::string path;  ///< as written
  bool is_raw = false;
};

struct Reference {
  std::string name, value;
  std::vector<EnvFile> files{};            ///< none: the value is from the shell or .env
  std::vector<std::string> assignments{};  ///< "NAME=value" for the other variables that these files use
  std::size_t word = 0;                    ///< of words_of_value(), from 1; 0: the whole value

  /// As find_variable() takes it. `prefix` leads from the group's "here" to the project.
  std::string source(const std::string& prefix = "") const;
};

class References {
 public:
  /// An empty value needs no mark.
  std::string mark(Reference);
  std::string with_values(std::string_view text) const;
  /// Replaces each mark by one for each word, so that the text is split into the same words as with the values.
  std::string with_marked_words(std::string_view text);
  /// For a message, which shows $NAME.
  std::string with_names(std::string_view text) const;
  /// Replaces the marks of a scenario by placeholders. Throws an Error if none can stand for a secret.
  void write_placeholders(Tree& scenario, const std::string& directory);

 private:
  using Replacement = std::function<std::string(const Reference&, std::string_view before, std::string_view after)>;
  std::string replaced(std::string_view text, const Replacement&) const;
  void write_placeholders(Tree&, const Tree& parent, const std::string& directory, const std::string& prefix);

  std::vector<Reference> all_;
};

/// Implements find_in_env_files. `files` is a list such as "a.env, raw b.env, USER=app".
std::optional<std::string> read_from_env_files(const std::string& name, std::string_view files,
                                               const std::string& here);

/// Implements values_in_private_files.
NamedValues read_private_files(const Scenario&);

}  // namespace faultline::compose
