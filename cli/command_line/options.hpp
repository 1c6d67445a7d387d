// options.hpp: the arguments and options that a command declares.
#pragma once
#include <cstdint>
#include <deque>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "run/console/usage.hpp"
#include "sim/core/types.hpp"

namespace CLI {
class App;
}

namespace faultline::cli {

/// The form of an argument or of an option's value. Shell completion offers what fits.
struct Argument {
  enum class Kind : std::uint8_t { Text, Number, Time, File, Folder, Word };
  using Words = std::vector<std::string>;

  std::string name;  ///< as the help shows it, such as FILE
  Kind kind = Kind::Text;
  std::uint64_t least = 0, most = std::numeric_limits<std::uint64_t>::max();  ///< of a number
  std::function<Words()> words = {};                                          ///< that shells offer
  bool only_words = false;                                                    ///< any other word is a Misuse
  Writes writes = Writes::Nothing;

  static Argument text(std::string name) { return {.name = std::move(name)}; }
  static Argument file(std::string name) { return {.name = std::move(name), .kind = Kind::File}; }
  static Argument folder(std::string name) { return {.name = std::move(name), .kind = Kind::Folder}; }
  /// A file or a folder that the command writes. Its variable is a std::string.
  static Argument output(std::string name, Writes writes) {
    return {.name = std::move(name), .kind = writes_folder(writes) ? Kind::Folder : Kind::File, .writes = writes};
  }
  static Argument time() { return {.name = "TIME", .kind = Kind::Time}; }
  static Argument number(std::uint64_t least = 0, std::uint64_t most = std::numeric_limits<std::uint64_t>::max()) {
    return {.name = "N", .kind = Kind::Number, .least = least, .most = most};
  }
  /// A word such as the name of an algorithm. The command itself refuses unknown words.
  static Argument word(std::string name, std::function<Words()> words) {
    return {.name = std::move(name), .kind = Kind::Word, .words = std::move(words)};
  }
  /// One of `words`, or a file.
  static Argument word_or_file(std::string name, std::function<Words()> words) {
    return {.name = std::move(name), .kind = Kind::File, .words = std::move(words)};
  }
  /// One of `words`.
  static Argument one_of(std::string name, Words words) {
    return {.name = std::move(name), .kind = Kind::Word, .words = [=] { return words; }, .only_words = true};
  }
};

class Options {
 public:
  struct Declared {
    std::string name;  ///< "--seed", or "FILE" for an argument
    std::string text;
    Argument value;
    bool is_argument = false, is_flag = false, repeats = false;
  };

  /// Declares options in `app`, which must outlive this object.
  explicit Options(CLI::App& app) : app_(&app) {}
  Options(const Options&) = delete;

  /// An argument, which the command line gives without a name. Arguments come in the order of their declaration.
  void argument(const Argument&, std::string&, const std::string& text);
  /// The last argument, which may come many times.
  void argument(const Argument&, std::vector<std::string>&, const std::string& text);

  /// An option with a value. If the command line does not have it, the variable keeps what it has.
  void option(const std::string& name, const Argument&, std::string&, const std::string& text);
  void option(const std::string& name, const Argument&, std::optional<std::string>&, const std::string& text);
  void option(const std::string& name, const Argument&, std::uint64_t&, const std::string& text);
  void option(const std::string& name, const Argument&, std::optional<std::uint64_t>&, const std::string& text);
  void option(const std::string& name, const Argument&, unsigned&, const std::string& text);
  void option(const std::string& name, const Argument&, std::optional<Duration>&, const std::string& text);
  /// An option that may come many times.
  void option(const std::string& name, const Argument&, std::vector<std::string>&, const std::string& text);
  /// An option without a value.
  void flag(const std::string& name, bool&, const std::string& text);

  /// Checks and stores all values. Call it after `app` has parsed the command line. Throws Misuse.
  void read() const;

  const std::vector<Declared>& declared() const { return declared_; }
  /// The inputs and outputs, also those that are defaults. Call it after read().
  std::vector<NamedFile> files() const;

 private:
  /// Declares an option, and calls `store` in read() if the command line has it.
  void add(const std::string& name, const Argument&, const std::string& text,
           std::function<void(const std::string& typed)> store);

  /// Lets files() find the values of the last declaration, if they are paths.
  void keep_paths(std::function<std::vector<std::string>()> paths);

  CLI::App* app_;
  std::vector<Declared> declared_;
  std::deque<std::string> typed_;  // CLI11 writes here, so elements must keep their addresses
  std::vector<std::function<void()>> readers_;
  std::vector<std::pair<std::size_t, std::function<std::vector<std::string>()>>> paths_;  // by index of declared_
};

// Options that several commands have.
void add_json_flag(Options&, bool&);
void add_set_option(Options&, std::vector<std::string>&);

/// `without_limit` ends the help text, if a command has a default.
void add_time_limit_option(Options&, std::optional<Duration>&, const std::string& without_limit = {});

}  // namespace faultline::cli
