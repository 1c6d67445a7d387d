#include "cli/run/divergence_report.hpp"

#include <ostream>

#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

void print_two_calls(const CallDivergence& call, const Console& console) {
  console.out << " diverge at call " << grouped(call.number) << " of " << call.machine << ", at " << time_text(call.at)
              << ": " << call.what << '\n';
  for (const std::string& text : call.before) console.out << console.paint(Style::Dim, "  both:  " + text) << '\n';
  console.out << "  one:   " << call.a << "\n  other: " << call.b << '\n';
  const std::string advice =
      !call.changed_files.empty()
          ? "Programs read host files that changed during the runs: " + enumerate(call.changed_files) + "."
          : "The program read an input that Faultline does not simulate. Usual causes are the instructions "
            "rdrand and rdseed, which std::random_device uses, and host files or directories that change. "
            "`--calls " +
                call.machine + "` lists the earlier calls.";
  for (const std::string& line : wrapped(advice, console.width)) console.out << line << '\n';
}

}  // namespace

void print_two_runs(const Divergence& found, std::uint64_t seed, const Console& console) {
  console.out << console.paint(Style::Bad, "not deterministic") << ": two runs with seed " << seed;
  if (found.call) return print_two_calls(*found.call, console);
  console.out << " diverge at record #" << found.record << "\n  one:   " << found.a << "\n  other: " << found.b << '\n';
  if (found.process == nobody) {
    console.out << "  the states of all processes are the same\n";
    return;
  }
  console.out << "  the states of " << process_text(found.process) << " differ at "
              << (found.path.empty() ? "/" : found.path) << ": " << found.value_a << " and " << found.value_b
              << "\n  one:   " << found.state_a << "\n  other: " << found.state_b
              << "\nA handler must depend on nothing but its state, its event and its context.\n";
}

}  // namespace faultline::cli
