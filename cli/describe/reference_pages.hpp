// reference_pages.hpp: makes the pages of docs/reference/ that list what the program knows of itself.
#pragma once
#include <iosfwd>
#include <string>
#include <string_view>

namespace faultline::cli {

void print_scenario_page(std::ostream&);  ///< scenario.md, from the schema
void print_faults_page(std::ostream&);    ///< faults.md, from the kinds of fault
void print_commands_page(std::ostream&);  ///< commands.md, from the help

/// A plain text as Markdown that fits into a cell of a table. A `span` stays a span.
std::string markdown_text(std::string_view);
/// Prints a plain text as a paragraph of Markdown, and an empty line.
void print_markdown_paragraph(std::string_view, std::ostream&);

}  // namespace faultline::cli
