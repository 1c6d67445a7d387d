#include "cli/command_line/options.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>

#include "sim/core/json.hpp"
#include "sim/core/units.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

void check_word(const std::string& name, const Argument& value, const std::string& typed) {
  if (!value.only_words) return;
  const auto words = value.words();
  require(std::ranges::find(words, typed) != words.end(),
          name + " takes " + enumerate(words, "or") + ", found \"" + typed + "\"" + did_you_mean(typed, words));
}

std::uint64_t read_number(const std::string& name, const Argument& value, const std::string& typed) {
  const auto n = number_from(typed);
  require(n && *n >= value.least && *n <= value.most, name + " takes a number from " + std::to_string(value.least) +
                                                          " to " + std::to_string(value.most) + ", found \"" + typed +
                                                          "\"");
  return *n;
}

}  // namespace

void Options::argument(const Argument& value, std::string& target, const std::string& text) {
  declared_.push_back({.name = value.name, .text = text, .value = value, .is_argument = true});
  keep_paths([&target] { return std::vector{target}; });
  app_->add_option(value.name, target, text);
}

void Options::argument(const Argument& value, std::vector<std::string>& target, const std::string& text) {
  declared_.push_back({.name = value.name, .text = text, .value = value, .is_argument = true, .repeats = true});
  keep_paths([&target] { return target; });
  app_->add_option(value.name, target, text);
}

void Options::add(const std::string& name, const Argument& value, const std::string& text,
                  std::function<void(const std::string& typed)> store) {
  declared_.push_back({.name = name, .text = text, .value = value});
  std::string& typed = typed_.emplace_back();
  app_->add_option(name == "--out" ? "-o,--out" : name, typed, text)->type_name(value.name);
  readers_.push_back([&typed, store = std::move(store)] {
    if (!typed.empty()) store(typed);
  });
}

void Options::option(const std::string& name, const Argument& value, std::string& target, const std::string& text) {
  add(name, value, text, [=, &target](const std::string& typed) {
    check_word(name, value, typed);
    target = typed;
  });
  keep_paths([&target] { return std::vector{target}; });
}

void Options::option(const std::string& name, const Argument& value, std::optional<std::string>& target,
                     const std::string& text) {
  add(name, value, text, [&target](const std::string& typed) { target = typed; });
}

void Options::option(const std::string& name, const Argument& value, std::uint64_t& target, const std::string& text) {
  add(name, value, text, [=, &target](const std::string& typed) { target = read_number(name, value, typed); });
}

void Options::option(const std::string& name, const Argument& value, std::optional<std::uint64_t>& target,
                     const std::string& text) {
  add(name, value, text, [=, &target](const std::string& typed) { target = read_number(name, value, typed); });
}

void Options::option(const std::string& name, const Argument& value, unsigned& target, const std::string& text) {
  add(name, value, text,
      [=, &target](const std::string& typed) { target = static_cast<unsigned>(read_number(name, value, typed)); });
}

void Options::option(const std::string& name, const Argument& value, std::optional<Duration>& target,
                     const std::string& text) {
  add(name, value, text, [=, &target](const std::string& typed) {
    target = json::duration_from(typed);
    const Parsed<Duration> parsed = parse_span(typed);
    const auto* why = number_from(typed) ? nullptr : std::get_if<std::string>(&parsed);
    require(target && *target > Duration{},
            name + " takes a time with a unit, such as 10s, found \"" + typed + "\"" + (why ? *why : ""));
  });
}

void Options::option(const std::string& name, const Argument& value, std::vector<std::string>& target,
                     const std::string& text) {
  declared_.push_back({.name = name, .text = text, .value = value, .repeats = true});
  app_->add_option(name, target, text)->type_name(value.name)->expected(1)->take_all();
}

void Options::flag(const std::string& name, bool& target, const std::string& text) {
  declared_.push_back({.name = name, .text = text, .value = {}, .is_flag = true});
  app_->add_flag(name, target, text);
}

void Options::read() const {
  for (const auto& reader : readers_) reader();
}

void Options::keep_paths(std::function<std::vector<std::string>()> paths) {
  const Argument& value = declared_.back().value;
  const bool is_path = value.kind == Argument::Kind::File || value.kind == Argument::Kind::Folder;
  if (is_path) paths_.emplace_back(declared_.size() - 1, std::move(paths));
}

std::vector<NamedFile> Options::files() const {
  std::vector<NamedFile> files;
  for (const auto& [index, paths] : paths_) {
    const Argument& value = declared_[index].value;
    const Argument::Words words = value.words ? value.words() : Argument::Words{};
    for (const std::string& path : paths())
      if (!path.empty() && std::ranges::count(words, path) == 0)
        files.push_back({declared_[index].name, path, value.writes});
  }
  return files;
}

void add_json_flag(Options& options, bool& json) {
  options.flag("--json", json, "Print one JSON document instead of text");
}

void add_set_option(Options& options, std::vector<std::string>& sets) {
  options.option("--set", Argument::text("PATH=VALUE"), sets,
                 "Override a scenario value, such as processes.count=7 or /network/loss=5%; may be repeated");
}

void add_time_limit_option(Options& options, std::optional<Duration>& time, const std::string& without_limit) {
  options.option("--for", Argument::time(), time,
                 "Stop after this real time, such as 60s, even during a run, and report the results so far" +
                     (without_limit.empty() ? "" : ". Default: " + without_limit));
}

}  // namespace faultline::cli
