#include "cli/command_line/help.hpp"

#include <CLI/CLI.hpp>
#include <sstream>

#include "run/console/console.hpp"

namespace faultline::cli {
namespace {

class Help final : public CLI::Formatter {
  std::string make_help(const CLI::App* app, std::string name, CLI::AppFormatMode) const override {
    std::ostringstream out;
    const Console console{out, out};
    out << app->get_description() << ".\n\nusage: " << name;
    ConsoleTable arguments, options;
    std::vector<std::pair<std::string, ConsoleTable>> sections;
    for (const CLI::Option* option : app->get_options()) {
      if (!option->get_positional()) {
        std::string spelling = option->get_name(false, true);
        if (const auto comma = spelling.find(','); comma != spelling.npos) spelling.insert(comma + 1, " ");
        if (option->get_expected_min() > 0) spelling += " " + option->get_type_name();
        options.row({{std::move(spelling)}, {option->get_description()}});
        continue;
      }
      out << ' ' << option->get_name(true) << (option->get_expected_max() > 1 ? "..." : "");
      arguments.row({{option->get_name(true)}, {option->get_description()}});
    }
    for (const CLI::App* sub : app->get_subcommands([](auto*) { return true; })) {
      if (sections.empty() || sections.back().first != sub->get_group()) sections.push_back({sub->get_group(), {}});
      sections.back().second.row({{sub->get_name()}, {sub->get_description()}});
    }
    out << (sections.empty() ? " [options]\n" : " COMMAND [options]\n");
    sections.push_back({"Arguments", std::move(arguments)});
    sections.push_back({"Options", std::move(options)});
    for (const auto& [title, table] : sections) {
      if (table.empty()) continue;
      out << '\n' << title << '\n';
      table.print(console);
    }
    const std::string footer = app->get_footer();
    out << '\n' << footer << (footer.ends_with('\n') ? "" : "\n");
    return out.str();
  }
};

}  // namespace

std::shared_ptr<CLI::FormatterBase> help_formatter() { return std::make_shared<Help>(); }

}  // namespace faultline::cli
