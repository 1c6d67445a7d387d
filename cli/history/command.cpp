// faultline history check: judges whether histories of client operations are linearizable, or isolated.
#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>
#include <ostream>

#include "check/history/isolation/transactions.hpp"
#include "check/history/linearizability/explain.hpp"
#include "check/history/models.hpp"
#include "check/history/read/events.hpp"
#include "check/history/read/field_mapping.hpp"
#include "check/history/read/formats.hpp"
#include "check/history/verdict/history_verdict.hpp"
#include "check/history/workloads/workloads.hpp"
#include "check/judge/expected.hpp"
#include "cli/command_line/command.hpp"
#include "cli/history/history_report.hpp"
#include "explain/summary/json_document.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/time_limit.hpp"
#include "run/files/history_file.hpp"
#include "run/load/load.hpp"

namespace faultline::cli {

using nlohmann::ordered_json;
using namespace history;
using history::Model;  // not the system model

namespace {

std::vector<std::string> transactional_names() {
  std::vector<std::string> names;
  for (const Model* m : models())
    if (is_transactional(*m)) names.emplace_back(m->name);
  return names;
}
std::vector<std::string> level_names() { return {std::begin(isolation_names), std::end(isolation_names)}; }

struct HistoryArguments {
  std::vector<std::string> files;
  std::string model, format, svg;              ///< no format: guessed for each file
  std::string fail;                            ///< "absent" or "refused"; empty: depends on the format
  std::string order;                           ///< "lines" or "times"; empty: times if they go back
  std::string level;                           ///< isolation level of transactions; empty: strict-serializable
  std::optional<std::string> initial;          ///< the value that the object holds at first, in EDN
  std::optional<std::uint64_t> steps;          ///< search limit for each file; nothing: the default of SearchLimits
  std::optional<Duration> timeout;             ///< of real time, for each file
  std::optional<std::string> total, accounts;  ///< of a bank, in EDN
  std::optional<std::string> key_field, time_field;
  std::vector<std::string> fields;  ///< ROLE=NAME
  bool allows_negative = false;
  bool json = false;
};

/// The options that apply to every file.
struct Wish {
  std::optional<Model> model;
  ReadingOptions reading;
  std::optional<Value> initial;
  Isolation level;
  BankRules bank;
};

/// The value of an option. Nothing if it is not given, or is no EDN of this type.
template <class T> std::optional<T> edn_option(const std::optional<std::string>& text) {
  const auto value = text ? value_from(*text) : std::nullopt;
  return value && value->as<T>() ? std::optional(*value->as<T>()) : std::nullopt;
}

/// Calls `judge` with the history. A violation counts only if it holds however the reader had ordered equal times.
template <class Judge> auto despite_ties(const Reading& reading, Judge judge) {
  auto result = judge(reading.history);
  if (result.verdict != Verdict::Violated || !reading.has_guessed_ties) return result;
  if (judge(with_open_ties(reading.history)).verdict == Verdict::Violated) return result;
  decltype(result) open;
  open.judged = result.judged;
  open.why = "the verdict depends on the order of events with equal times; record finer times";
  return open;
}

/// What is left of --steps and --timeout for all judgements of one file.
class FileBudget {
 public:
  explicit FileBudget(const HistoryArguments& arguments)
      : steps_(arguments.steps.value_or(SearchLimits().steps)),
        timeout_(arguments.timeout) {}

  bool is_late() const { return timeout_ && Clock::now() - begin_ >= *timeout_; }
  /// Calls `judge` with the limits that are left.
  template <class Judge> auto spend(Judge judge) {
    bool late = false;
    const auto stop = [&] {
      late = is_late();
      return late || Interrupt::asked();
    };
    auto result = judge(SearchLimits{.steps = steps_, .stop = stop});
    steps_ -= std::min(result.steps, steps_ - 1);
    if (result.verdict == Verdict::Inconclusive && late) result.why = "it takes longer than the --timeout";
    return result;
  }

 private:
  using Clock = std::chrono::steady_clock;
  std::uint64_t steps_;
  std::optional<Duration> timeout_;
  Clock::time_point begin_ = Clock::now();
};

/// Each doubt alone, and then those of different topics together. Nothing if there are too many to try.
std::optional<std::vector<std::vector<const Doubt*>>> combinations_of_doubts(const Reading& reading) {
  constexpr std::size_t most_tried = 1000;
  std::vector<std::vector<const Doubt*>> all(1);
  for (std::size_t i = 0; i < all.size() && all.size() <= most_tried; ++i)
    for (const Doubt& doubt : reading.doubts) {
      std::vector<const Doubt*> more = all[i];
      if (!more.empty() && more.back()->topic >= doubt.topic) continue;
      more.push_back(&doubt);
      all.push_back(std::move(more));
    }
  if (all.size() > most_tried) return std::nullopt;
  all.erase(all.begin());
  return all;
}

/// A verdict counts only if each other history that the file may mean has it too.
template <class Judge> auto despite_doubts(const Reading& reading, const FileBudget& budget, Judge judge) {
  auto result = despite_ties(reading, judge);
  if (result.verdict == Verdict::Inconclusive) return result;
  const auto open = [&](Verdict second, const std::string& question) {
    decltype(result) undecided;
    undecided.judged = std::max<std::uint64_t>(result.judged, 1);
    undecided.why =
        (second == Verdict::Inconclusive ? "the verdict may depend on " : "the verdict depends on ") + question;
    return undecided;
  };
  const auto combinations = combinations_of_doubts(reading);
  if (!combinations) return open(Verdict::Inconclusive, reading.doubts.front().question);
  for (const std::vector<const Doubt*>& doubts : *combinations) {
    if (result.verdict == Verdict::Ok && std::ranges::any_of(doubts, &Doubt::spares_ok)) continue;
    History other = reading.history;
    std::string question;
    for (const Doubt* doubt : doubts) {
      doubt->apply(other);
      question += (question.empty() ? "" : "\nand on ") + doubt->question;
    }
    const Verdict second = budget.is_late() || Interrupt::asked() ? Verdict::Inconclusive : judge(other).verdict;
    if (second != result.verdict) return open(second, question);
  }
  return result;
}

Linearizability judge(const History& history, const Model& model, FileBudget& budget) {
  return budget.spend([&](const SearchLimits& limits) { return linearizable_with_success(history, model, limits); });
}

void print(const std::string& file, const std::string& what, Verdict verdict, const Console& console) {
  const Style styles[] = {Style::Good, Style::Bad, Style::Doubt};
  console.out << file << ": " << console.paint(styles[static_cast<std::size_t>(verdict)], name_of(verdict)) << ": ";
  const auto first = what.find('\n');
  console.out << what.substr(0, first) << '\n';
  if (first == what.npos) return;
  std::istringstream rest(what.substr(first + 1));
  for (std::string line; std::getline(rest, line);) console.out << "  " << line << '\n';
}

ordered_json problems_json(const std::string& file, const std::vector<Problem>& problems) {
  ordered_json found = ordered_json::array();
  for (const Problem& p : problems)
    found.push_back({{"file", p.file}, {"line", p.line}, {"column", p.column}, {"message", p.message}});
  return {
      {"version", explain::json_output_version}, {"file", file}, {"verdict", nullptr}, {"problems", std::move(found)}};
}

/// Returns what is wrong with the options, or nothing.
std::optional<std::string> unfit(const HistoryArguments& arguments, const Wish& wish) {
  if (arguments.model.empty()) return "history check needs a --model: " + enumerate(names_of_file_models(), "or");
  if (!wish.model)
    return "unknown model \"" + arguments.model + "\"" + did_you_mean(arguments.model, names_of_file_models()) +
           " (models: " + enumerate(names_of_file_models()) + ")";
  const std::vector<std::string> formats(std::begin(format_names), std::end(format_names));
  if (!arguments.format.empty() && !wish.reading.format)
    return "unknown format \"" + arguments.format + "\"" + did_you_mean(arguments.format, formats) +
           " (formats: " + enumerate(formats) + ")";
  const std::vector<std::string> meanings(std::begin(fail_names), std::end(fail_names));
  if (!arguments.fail.empty() && !wish.reading.fail)
    return "--fail takes " + enumerate(meanings, "or") + ", found \"" + arguments.fail + "\"" +
           did_you_mean(arguments.fail, meanings);
  if (!arguments.order.empty() && !wish.reading.order)
    return "--order takes lines or times, found \"" + arguments.order + "\"";
  if (!arguments.svg.empty() && arguments.files.size() > 1) return "--svg draws one history; give one FILE";
  const bool transactional = is_transactional(*wish.model);
  if (!arguments.svg.empty() && transactional) return "--svg cannot draw transactions";
  if (!arguments.level.empty() && !transactional)
    return "--level is for transactions (--model " + enumerate(transactional_names(), "or") + "); a " +
           arguments.model + " is checked for linearizability";
  if (!arguments.level.empty() && !isolation_named(arguments.level))
    return "unknown level \"" + arguments.level + "\"" + did_you_mean(arguments.level, level_names()) +
           " (levels: " + enumerate(level_names()) + ")";
  if (arguments.total && !wish.bank.total) return "--total-amount takes an integer, found \"" + *arguments.total + "\"";
  if (arguments.accounts && !wish.bank.accounts)
    return "--accounts takes a list such as '[0 1 2]', found \"" + *arguments.accounts + "\"";
  if (wish.bank.are_given() && wish.model->name != "bank")
    return "--total-amount, --accounts and --allow-negative-balances are for --model bank";
  if (!arguments.initial) return std::nullopt;
  if (!wish.initial)
    return "--initial takes a value such as 0, nil, [1 2] or '\"text\"', found \"" + *arguments.initial + "\"";
  if (const auto wrong = wish.model->unfit_initial(*wish.initial)) return "--initial: " + *wrong;
  return std::nullopt;
}

/// Judges one history and prints the verdict. Returns nothing if the picture cannot be written.
std::optional<Verdict> check_one(const std::string& file, const Reading& reading, const Wish& wish,
                                 const HistoryArguments& arguments, ordered_json& all, Console& console) {
  const History& history = reading.history;
  FileBudget budget(arguments);
  const auto add = [&](ordered_json json) {
    json.update(history_json(reading.remarks));
    all.push_back(std::move(json));
  };
  const auto tell = [&](const std::string& text, Verdict verdict) {
    print(file, text + (text.ends_with('\n') ? "" : "\n") + history_text(reading.remarks), verdict, console);
  };
  if (const auto first = judge_workload(history, *wish.model, wish.bank)) {
    require(arguments.svg.empty(),
            "--svg draws an order of operations; the workload " + std::string(first->workload) + " has none");
    WorkloadVerdict w = despite_doubts(reading, budget, [&](const History& h) {
      return &h == &history ? *first : *judge_workload(h, *wish.model, wish.bank);
    });
    w.workload = first->workload;
    if (arguments.json) add(history_json(file, history, w));
    else tell(history_text(w), w.verdict);
    return w.verdict;
  }
  if (is_transactional(*wish.model)) {
    const Isolated i = despite_doubts(reading, budget, [&](const History& h) {
      return budget.spend([&](const SearchLimits& limits) { return isolated(h, *wish.model, wish.level, limits); });
    });
    if (arguments.json) add(history_json(file, i));
    else tell(history_text(i, wish.level), i.verdict);
    return i.verdict;
  }
  const Linearizability l =
      despite_doubts(reading, budget, [&](const History& h) { return judge(h, *wish.model, budget); });
  if (arguments.json) add(history_json(file, history, l));
  else tell(history_text(history, *wish.model, l), l.verdict);
  if (!arguments.svg.empty())
    if (auto problem = write_file(arguments.svg, to_svg(history, *wish.model, l))) {
      complain(*problem, console);
      return std::nullopt;
    }
  return l.verdict;
}

class HistoryCheck final : public Command {
  CommandHelp help() const override {
    return {.name = "history check",
            .topic = Topic::Explain,
            .summary = "Checks histories for linearizability or another consistency model",
            .details =
                "For an operation that cannot be linearized, the report lists the possible states of the object before "
                "it, and the expected response in each.",
            .examples =
                "  faultline history check etcd.log --model cas-register\n"
                "  faultline history check kv.edn --model key-value --svg kv.svg\n"
                "  faultline history check register.edn --model cas-register --initial 0\n"
                "  faultline history check transactions.edn --model list-append --level serializable\n"
                "  faultline history check *.jsonl --model queue --timeout 10s --json\n",
            .exit_codes =
                "  0  all histories are ok\n"
                "  1  a history violates the consistency model\n"
                "  2  usage error or invalid file\n"
                "  3  inconclusive: a limit was reached, or no operation could have violated the model\n",
            .group_summary = "Checks histories of client operations"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), arguments_.files, "History files; - for stdin");
    options.option("--model", Argument::word("NAME", names_of_file_models), arguments_.model,
                   "The object or workload of the clients: " + enumerate(names_of_file_models(), "or"));
    options.option(
        "--format", Argument::word("FORMAT", [] { return Argument::Words(begin(format_names), end(format_names)); }),
        arguments_.format, "etcd-log (any Jepsen log or history.txt), edn or jsonl. Default: detected from the file");
    options.option(
        "--order",
        Argument::word("ORDER", [] { return Argument::Words(begin(event_order_names), end(event_order_names)); }),
        arguments_.order, "What orders the events: lines or times. Default: lines, unless a timestamp decreases");
    options.option(
        "--field", Argument::text("ROLE=NAME"), arguments_.fields,
        "Read a role from another event field, such as key=request.path. Roles: " + enumerate(field_role_names()));
    options.option("--key-field", Argument::text("NAME"), arguments_.key_field, "Same as --field key=NAME");
    options.option("--time-field", Argument::text("NAME"), arguments_.time_field, "Same as --field time=NAME");
    options.option("--initial", Argument::text("VALUE"), arguments_.initial,
                   "The initial value of the object or of each key, such as 0, nil, [1 2] or '\"text\"'. Default: "
                   "depends on --model");
    options.option("--fail",
                   Argument::word("MEANING", [] { return Argument::Words(begin(fail_names), end(fail_names)); }),
                   arguments_.fail,
                   "The meaning of a failed cas: absent (it did not execute) or refused (the comparison failed). "
                   "Default: refused for a log line that names no error, else absent");
    options.option("--level", Argument::word("LEVEL", level_names), arguments_.level,
                   "The isolation level to check for " + enumerate(transactional_names(), "or") + ": " +
                       enumerate(level_names(), "or") + ". Default: strict-serializable");
    options.option("--total-amount", Argument::text("N"), arguments_.total,
                   "The sum of a bank's balances. Default: the most frequent sum among the reads");
    options.option("--accounts", Argument::text("LIST"), arguments_.accounts,
                   "A bank's accounts, such as '[0 1 2]'. Default: those in the first read and in transfers");
    options.flag("--allow-negative-balances", arguments_.allows_negative, "Allow negative balances in a bank");
    options.option("--svg", Argument::output("OUT", Writes::HistorySvg), arguments_.svg,
                   "Draw the history in this SVG file");
    options.option("--steps", Argument::number(1), arguments_.steps,
                   "Limit the search to this many steps per file. Default: 200000000");
    options.option("--timeout", Argument::time(), arguments_.timeout,
                   "Limit the search to this time per file, such as 10s. Default: no limit");
    add_time_limit_option(options, time_);
    add_json_flag(options, arguments_.json);
  }

  int run(Console& console) override {
    require(!arguments_.files.empty(), "history check needs at least one FILE");
    const TimeLimit limit(time_);
    return check_histories(arguments_, console);
  }

  static int check_histories(const HistoryArguments& arguments, Console& console);

  HistoryArguments arguments_;
  std::optional<Duration> time_;
};

int HistoryCheck::check_histories(const HistoryArguments& arguments, Console& console) {
  Wish wish{.model = file_model(arguments.model),
            .reading = {format_named(arguments.format), fail_named(arguments.fail), event_order_named(arguments.order),
                        arguments.initial, arguments.key_field, arguments.time_field},
            .initial = arguments.initial ? value_from(*arguments.initial) : std::nullopt,
            .level = isolation_named(arguments.level).value_or(Isolation::StrictSerializable),
            .bank = {.total = edn_option<std::int64_t>(arguments.total),
                     .accounts = edn_option<Value::List>(arguments.accounts),
                     .allows_negative = arguments.allows_negative}};
  for (const std::string& mapping : arguments.fields)
    if (const auto wrong = add_field_mapping(wish.reading, mapping)) throw Misuse{"--field " + mapping + ": " + *wrong};
  if (const auto wrong = unfit(arguments, wish)) {
    complain(*wrong, console);
    return bad_input;
  }
  const Interrupt interrupt;
  ordered_json all = ordered_json::array();
  bool refused = false, violated = false, open = false;
  for (const std::string& file : arguments.files) {
    const auto read_one = read_history_file(file, *wish.model, wish.reading);
    if (const auto* problems = std::get_if<1>(&read_one)) {
      refused = true;
      if (arguments.json) all.push_back(problems_json(file, *problems));
      else print_problems(*problems, console);
      continue;
    }
    const auto verdict = check_one(file, std::get<Reading>(read_one), wish, arguments, all, console);
    if (!verdict) return bad_input;
    violated = violated || verdict == Verdict::Violated;
    open = open || verdict == Verdict::Inconclusive;
  }
  if (arguments.json) console.out << all.dump(2, ' ', false, ordered_json::error_handler_t::replace) << '\n';
  return refused ? bad_input : violated ? not_expected : open ? open_question : as_expected;
}

}  // namespace

std::unique_ptr<Command> history_command() { return std::make_unique<HistoryCheck>(); }

}  // namespace faultline::cli
