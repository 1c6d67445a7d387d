// help.hpp: the layout of `--help`.
#pragma once
#include <memory>

namespace CLI {
class FormatterBase;
}

namespace faultline::cli {

/// Prints the summary, the usage, tables of commands, arguments and options, and the footer.
std::shared_ptr<CLI::FormatterBase> help_formatter();

}  // namespace faultline::cli
