// faultline export: writes a trace in a format of other programs.
#include <ostream>
#include <sstream>

#include "cli/command_line/command.hpp"
#include "explain/export/export.hpp"
#include "run/console/problems.hpp"
#include "run/files/output_guard.hpp"
#include "run/load/save_scenario.hpp"
#include "run/single/stored_run.hpp"
#include "run/system/modules.hpp"
#include "run/trace/live_names.hpp"
#include "sim/core/output_file.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

/// Writes the trace in `format`. Returns why that is impossible, if it is.
std::optional<std::string> write(const Trace& trace, const std::string& format, std::ostream& out) {
  const LiveNames live;
  if (format == "jsonl") explain::export_jsonl(trace, live, out);
  else if (format == "events") explain::export_events(trace, live, out);
  else if (format == "shiviz") explain::export_shiviz(trace, live, out);
  else if (format == "perfetto") explain::export_perfetto(trace, live, out);
  else if (format == "mermaid") explain::export_mermaid(trace, live, out);
  else if (modules().exporters.contains(format)) return modules().exporters.at(format)(trace, out);
  else if (format == "tla") return explain::export_tla(trace, live, out);
  else return explain::export_scenario(trace, out);
  return std::nullopt;
}

const std::vector<std::string> formats = {"jsonl",    "shiviz",  "perfetto", "mermaid", "tla",
                                          "scenario", "history", "events",   "pcap"};

class Export final : public Command {
  CommandHelp help() const override {
    return {.name = "export",
            .topic = Topic::Explain,
            .summary = "Converts a trace to the format of another tool",
            .details =
                "A trace can be exported even if its protocol has changed or is unknown. A directory of recordings is "
                "replayed to obtain all its events. If it cannot be replayed exactly, the command states why and "
                "writes only the recorded messages and faults. For a corrupt trace, it writes the intact part, reports "
                "the corruption and exits with 2.",
            .examples =
                "  faultline run scenarios/first.json --trace first.trace\n"
                "  faultline export first.trace --format jsonl | head\n"
                "  faultline export first.trace --format perfetto --out first.json   for ui.perfetto.dev\n"
                "  faultline export first.trace --format scenario --out again.json   the run as a scenario\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("TRACE"), trace_,
                     "A trace from `faultline run --trace`, or a directory of recordings");
    options.option(
        "--format", Argument::word("FORMAT", [] { return formats; }), format_,
        "jsonl (default): one object per event, between a header and a footer; events: only the events, as a table for "
        "pandas; shiviz: bestchai.bitbucket.io/shiviz; perfetto: ui.perfetto.dev; mermaid: a sequence diagram; tla: a "
        "module for tools/tlc; scenario: the scenario of the run, with the processes that each fault affected; "
        "history: the client history of machines, for `faultline history check`; pcap: the packets of machines, for "
        "Wireshark (needs --out)");
    options.option("--out", Argument::output("FILE", Writes::ByFormat), out_, "Write to this file instead of stdout");
    options.flag("--records-only", records_only_, "Do not replay recordings; write only their messages and faults");
  }

  int run(Console& console) override;
  /// Both return what went wrong.
  std::optional<std::string> print(const Trace&, Console&) const;
  std::optional<std::string> save(const Trace&) const;

  std::string trace_, format_ = "jsonl", out_;
  bool records_only_ = false;
};

std::optional<std::string> Export::print(const Trace& trace, Console& console) const {
  if (format_ != "tla") return write(trace, format_, console.out);
  std::ostringstream accepted;  // the format may be refused after its beginning
  auto problem = write(trace, format_, accepted);
  if (!problem) console.out << accepted.str();
  return problem;
}

std::optional<std::string> Export::save(const Trace& trace) const {
  std::error_code none;
  if (trace.problem && place_of_output(out_) && std::filesystem::file_size(out_, none) > 0 && !none)
    return out_ + " is unchanged, because the trace is incomplete; give --out a new file to get the intact part";
  if (format_ == "scenario") {
    std::ostringstream text;
    const auto problem = explain::export_scenario(trace, text);
    return problem ? problem : write_scenario_file(out_, text.str());
  }
  OutputFile file(out_);
  auto problem = file.problem();
  if (!problem) problem = write(trace, format_, file.stream());
  return problem ? problem : file.commit();
}

int Export::run(Console& console) {
  require(!trace_.empty(), "export needs a TRACE, which `faultline run FILE --trace TRACE` writes");
  if (std::find(formats.begin(), formats.end(), format_) == formats.end()) {
    complain("unknown format \"" + format_ + "\"" + did_you_mean(format_, formats) +
                 " (formats: " + enumerate(formats) + ")",
             console);
    return bad_input;
  }
  require(format_ != "pcap" || !out_.empty(), "--format pcap writes binary data; add --out FILE, such as run.pcap");
  const Writes kind = format_ == "scenario"  ? Writes::Scenario
                      : format_ == "history" ? Writes::History
                                             : Writes::Export;
  if (!out_.empty()) note_output({"--out", out_, kind});
  StoredRun stored = read_stored_run(trace_);
  if (!records_only_) stored = completed_by_replay(std::move(stored));
  const Trace& trace = stored.trace;
  // The part before the damage is written too, because it may already show the problem.
  if (trace.problem) complain(*trace.problem, console);
  if (trace.problem && trace.records.empty()) return bad_input;
  if (const auto note = note_on_missing_events(stored)) complain(*note, console);

  if (const auto problem = out_.empty() ? print(trace, console) : save(trace)) {
    complain(*problem, console);
    return bad_input;
  }
  return trace.problem ? bad_input : as_expected;
}

}  // namespace

std::unique_ptr<Command> export_command() { return std::make_unique<Export>(); }

}  // namespace faultline::cli
