#include "cli/command_line/command_line.hpp"

#include <CLI/CLI.hpp>
#include <filesystem>
#include <optional>
#include <set>
#include <span>

#include "cli/command_line/help.hpp"
#include "run/console/problems.hpp"
#include "run/console/time_limit.hpp"
#include "run/console/usage.hpp"
#include "run/files/output_guard.hpp"
#include "run/system/modules.hpp"
#include "run/system/program_changed.hpp"
#include "sim/core/words.hpp"
#include "sim/engine/machine_cannot_start.hpp"

namespace faultline::cli {

const char* const usual_exit_codes =
    "  0  the result matches the scenario's \"expect\"\n"
    "  1  a property is violated, or the result differs from \"expect\"\n"
    "  2  usage error or invalid file\n"
    "  3  unexpectedly inconclusive, or out of memory\n"
    "  4  a checker crashed or threw, or a bug in Faultline\n";

namespace {

/// An option that may come many times takes all words that follow it. If the argument of the command has got none, as
/// in `run --set A=B FILE`, this lets each option take only one word. Returns whether to parse the command line again.
bool leave_words_to_argument(CLI::App& command) {
  const auto arguments = command.get_options([](CLI::Option* option) { return option->get_positional(); });
  if (arguments.empty() || arguments.front()->count() > 0) return false;
  for (CLI::Option* option : command.get_options())
    if (!option->get_positional()) option->allow_extra_args(false);
  return true;
}

const char* heading(Topic topic) {
  switch (topic) {
    case Topic::Run:
      return "Run scenarios";
    case Topic::Explain:
      return "Inspect a run";
    case Topic::FindBugs:
      return "Find bugs";
    case Topic::Catalogue:
      break;
  }
  return "Browse the library";
}

std::string footer(const CommandHelp& help) {
  std::string text = "Examples\n" + help.examples;
  if (!help.exit_codes.empty()) text += "\nExit codes\n" + help.exit_codes;
  return text;
}

/// Is it the name of an option? A negative number is not.
bool is_option(std::string_view word) {
  return word.size() > 1 && word[0] == '-' && !(word[1] >= '0' && word[1] <= '9');
}

/// Says which option has too many values, or too few. The parser has refused the words, but its exception names the
/// reason only in a sentence. So this goes through the words again.
std::string explain_mismatch(const CLI::App& command, std::span<char* const> words) {
  std::set<const CLI::Option*> seen;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view word = words[i];
    if (!word.starts_with("--")) continue;
    const std::string name(word.substr(0, word.find('=')));
    const CLI::Option* option = command.get_option_no_throw(name);
    if (!option) continue;
    const bool is_flag = option->get_items_expected_max() == 0;
    const bool has_value = name.size() < word.size();
    if (is_flag && has_value) return name + " takes no value";
    const bool is_first = seen.insert(option).second;
    if (!is_first && option->get_multi_option_policy() == CLI::MultiOptionPolicy::Throw)
      return name + " is given twice";
    const bool is_last = i + 1 == words.size() || is_option(words[i + 1]);
    if (!is_flag && !has_value && is_last) return name + " needs a value";
  }
  return "an option has too many values, or too few";
}

/// Throws Misuse if the command line has a word that is neither a command nor an option nor an argument.
void refuse_unknown_words(const CLI::App& app, const std::string& command) {
  auto unknown = app.remaining();
  std::erase(unknown, "--");  // it ends the options
  if (unknown.empty()) return;
  const std::string& word = unknown.front();
  std::vector<std::string> known;
  if (word.starts_with('-')) {
    for (const CLI::Option* option : app.get_options())
      for (const std::string& name : option->get_lnames()) known.push_back("--" + name);
    const std::string name = word.substr(0, word.find('='));
    const CLI::Option* const ranks = app.get_option_no_throw("--np");
    const char* const advice = ranks && ranks->count() > 0 ? " (put -- before a program that has options)" : "";
    throw Misuse{"there is no option " + name + advice + did_you_mean(name, known)};
  }
  for (const CLI::App* sub : app.get_subcommands([](auto*) { return true; })) known.push_back(sub->get_name());
  if (known.empty()) throw Misuse{"one argument too many: \"" + word + "\""};
  const std::string group = command.empty() ? "" : command + " ";
  const bool is_file = group.empty() && std::filesystem::exists(word);
  const std::string meant = is_file ? "; did you mean \"run " + word + "\"?" : did_you_mean(word, known);
  throw Misuse{"there is no command \"" + group + word + "\"" + meant};
}

bool wants_only_result(const CLI::App& command) {
  const auto is_given = [&](const char* name) {
    const CLI::Option* option = command.get_option_no_throw(name);
    return option != nullptr && option->count() > 0;
  };
  return is_given("--json") || is_given("--quiet");
}

}  // namespace

void refuse_empty_values(const CLI::App& app) {
  for (const CLI::Option* option : app.get_options())
    for (const std::string& value : option->results())
      if (value.empty())
        throw Misuse{(option->get_positional() ? option->get_name(true) : option->get_name()) +
                     " needs a value, found an empty one"};
}

std::vector<std::unique_ptr<Command>> all_commands() {
  std::vector<std::unique_ptr<Command>> commands;
  for (const auto make : modules().commands) commands.push_back(make());
  return commands;
}

CommandLine::CommandLine() : CommandLine("") {}

CommandLine::CommandLine(std::string_view only) : app_(std::make_unique<CLI::App>("", "faultline")) {
  app_->description(
      "Faultline tests distributed systems by deterministic simulation, fault injection and model checking");
  app_->formatter(help_formatter());
  app_->option_defaults()->disable_flag_override();  // or CLI11 takes "--quiet=no" for --quiet
  app_->set_version_flag("-V,--version", "faultline " + version_and_commit(), "Print the version and exit");
  app_->set_help_flag("-h,--help", "Print this help and exit; every command has it too");
  app_->footer(
      "Examples\n"
      "  faultline run scenarios/first.json              run once and check all properties\n"
      "  faultline run scenarios/first.json --seeds 1..1000\n"
      "  faultline list protocols                        list the built-in algorithms\n"
      "  faultline describe EagerReliableBroadcast       show its guarantees and assumptions\n\n"
      "`faultline COMMAND --help` explains a command.\n\n"
      "Exit codes\n" +
      std::string(usual_exit_codes));
  app_->require_subcommand(0, 1);
  app_->allow_extras();

  for (auto& command : all_commands()) {
    CommandHelp help = command->help();
    entries_.push_back({std::move(command), std::move(help), nullptr, nullptr});
  }
  if (find(only) != nullptr) std::erase_if(entries_, [&](const Entry& e) { return e.help.name != only; });
  std::ranges::sort(entries_, {}, [](const Entry& e) { return std::pair(e.help.topic, e.help.name); });
  for (Entry& entry : entries_) {
    entry.app = &add_app(entry.help);
    entry.options = std::make_unique<Options>(*entry.app);
    entry.command->declare(*entry.options);
    if (entry.app->get_option_no_throw("--for") == nullptr)
      entry.options->option("--for", Argument::time(), time_limit_, "Stop after this real time, such as 60s");
  }
}

CommandLine::~CommandLine() = default;

/// Adds the parser of a command, and before it the one of its group if there is none yet.
CLI::App& CommandLine::add_app(const CommandHelp& help) {
  CLI::App* parent = app_.get();
  const auto blank = help.name.find(' ');
  if (blank != std::string::npos) {
    const std::string group = help.name.substr(0, blank);
    const auto found = app_->get_subcommands([&](const CLI::App* sub) { return sub->get_name() == group; });
    parent = found.empty() ? nullptr : found.front();
    if (!parent) {
      parent = app_->add_subcommand(group, help.group_summary)->group(heading(help.topic));
      parent->set_help_flag("-h,--help", "Print this help and exit");
      parent->footer("Examples\n" + help.examples);
      parent->require_subcommand(0, 1);
      parent->allow_extras();
    }
  }
  CLI::App& app = *parent->add_subcommand(help.name.substr(blank + 1), help.summary);  // npos + 1 is 0
  app.group(parent == app_.get() ? heading(help.topic) : "Commands");
  app.set_help_flag("-h,--help", "Print this help and exit");
  app.footer(footer(help));
  app.allow_extras();
  return app;
}

const CommandLine::Entry* CommandLine::find(std::string_view name) const {
  const auto found = std::ranges::find(entries_, name, [](const Entry& e) { return std::string_view(e.help.name); });
  return found == entries_.end() ? nullptr : &*found;
}

const CommandLine::Entry* CommandLine::parsed() const {
  const auto found = std::ranges::find_if(entries_, [](const Entry& e) { return e.app->parsed(); });
  return found == entries_.end() ? nullptr : &*found;
}

int CommandLine::parse_and_run(int argc, char** argv, Console& console) {
  try {
    app_->parse(argc, argv);
    if (parsed() && leave_words_to_argument(*parsed()->app)) app_->parse(argc, argv);
  } catch (const CLI::Success& e) {
    return app_->exit(e, console.out, console.err);  // --help and --version
  } catch (const CLI::ArgumentMismatch&) {
    const std::span words(argv, static_cast<std::size_t>(argc));
    throw Misuse{explain_mismatch(parsed() ? *parsed()->app : *app_, words)};
  } catch (const CLI::ParseError& e) {
    throw Misuse{e.what()};
  }
  if (const Entry* entry = parsed()) {
    refuse_unknown_words(*entry->app, entry->help.name);
    refuse_empty_values(*entry->app);
    entry->options->read();
    const TimeLimit limit(time_limit_, TimeLimit::Otherwise::Exit);
    const OutputGuard guard(entry->options->files());
    const Console* const progress = console.progress && !wants_only_result(*entry->app) ? &console : nullptr;
    std::vector<std::shared_ptr<void>> scopes;
    for (const auto enter : modules().command_scopes) scopes.push_back(enter(entry->help.name, progress));
    return entry->command->run(console);
  }
  const auto groups = app_->get_subcommands();  // a group without a command, or none
  const CLI::App& last = groups.empty() ? *app_ : *groups.front();
  refuse_unknown_words(last, groups.empty() ? "" : last.get_name());
  console.err << last.help(groups.empty() ? "" : "faultline");
  return bad_input;
}

int CommandLine::run(int argc, char** argv, Console& console) {
  const std::string_view first = argc > 1 ? argv[1] : "";
  if (first == "--complete") {
    print_completions(*this, {argv + 2, argv + argc}, console.out);
    return as_expected;
  }
  if (first == "--manual") {
    print_manual(*this, console.out);
    return as_expected;
  }
  std::vector<char*> words(argv, argv + argc);
  char help[] = "--help";
  if (first == "help") {  // `help run` is `run --help`
    words.erase(words.begin() + 1);
    words.push_back(help);
  }
  try {
    return parse_and_run(argc, words.data(), console);
  } catch (const ProgramChanged& change) {
    complain(change.what(), console);
    return bad_input;
  } catch (const MachineCannotStart& error) {
    complain(error.what(), console);
    return bad_input;
  } catch (const Misuse& misuse) {
    complain(misuse.sentence, console);
    const auto commands = app_->get_subcommands();
    const std::string command = parsed() ? parsed()->help.name : commands.empty() ? "" : commands.front()->get_name();
    console.err << '`' << console.program << ' ' << command << (command.empty() ? "" : " ")
                << "--help` shows the usage.\n";
    return bad_input;
  }
}

std::vector<CommandWords> command_words() {
  const CommandLine line;
  std::vector<CommandWords> all = {{"", {"--help", "--version"}}};
  for (const auto& entry : line.entries()) {
    CommandWords& words = all.emplace_back(CommandWords{entry.help.name, {"--help"}});
    for (const Options::Declared& option : entry.options->declared())
      if (!option.is_argument) words.options.push_back(option.name);
  }
  return all;
}

}  // namespace faultline::cli
