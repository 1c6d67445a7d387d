// Finds the specification of a run, refuses runs outside it, and writes the module. See specs/README.md.
#include "explain/export/export.hpp"

#include <ostream>

#include "explain/export/tla_run.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline::explain::tla {
namespace {

struct Specification {
  std::string_view module, algorithm;
  Translation (*translate)(const Run&);
  bool has_liars = false;
};
constexpr Specification specifications[] = {{"TwoPhaseCommit", "TwoPhaseCommit", translate_two_phase_commit},
                                            {"Paxos", "MultiPaxos", translate_paxos},
                                            {"Raft", "Raft", translate_raft},
                                            {"Bracha", "AuthenticatedDoubleEchoBroadcast", translate_bracha, true},
                                            {"BenOr", "BenOr", translate_ben_or}};

/// Returns the outermost algorithm, or the log below a LogStateMachine.
const Algorithm& find_subject(const Stack& stack) {
  if (stack.root().algorithm->name == "LogStateMachine")
    for (const auto& [_, layer] : stack.layers())
      if (layer.algorithm->port == catalog().port("ReplicatedLog")) return *layer.algorithm;
  return *stack.root().algorithm;
}

/// Compares sources, because a copy with a planted bug has another name. Returns null if there is no specification.
const Specification* find_specification(const Algorithm& subject) {
  for (const Specification& specification : specifications) {
    const Algorithm* specified = catalog().algorithm(specification.algorithm);
    if (specified && specified->port == subject.port && specified->about.source == subject.about.source)
      return &specification;
  }
  return nullptr;
}

void require_modelled_scenario(const Scenario& scenario, const Deployment& deployment, const Specification& spec) {
  if (deployment.has_liars() && !spec.has_liars) throw OutsideSpecification("a process is Byzantine");
  if (deployment.main()->transport()) throw OutsideSpecification("a transport hides when messages are sent");
  for (const ProtocolException& exception : scenario.protocol.except)
    if (!exception.lies) throw OutsideSpecification("the processes run different protocols");
  if (scenario.storage.torn > 0 && !scenario.storage.checksums)
    throw OutsideSpecification("a disk without checksums may tear a write");
  for (const ScheduledEvent& event : scenario.schedule.events)
    if (event.sends) throw OutsideSpecification("a process crashes in the middle of a step");
}

void require_modelled_faults(const Trace& trace) {
  for (std::size_t i = 0; i < trace.records.size(); ++i) {
    const Record& r = trace.records[i];
    if (r.kind == Kind::Deliver && !r.body.empty() && r.number == 0)
      throw OutsideSpecification("the network corrupts a message in record " + std::to_string(i));
    if (r.kind != Kind::Fault || !is_json(r.body)) continue;
    const Json fault = Json::parse(r.body);
    const bool is_in_step = fault.contains("when") && !fault["when"].contains("delay") && r.cause.process != nobody;
    if (is_in_step && fault.value("fault", "") == "crash")
      throw OutsideSpecification("a process crashes in the middle of a step in record " + std::to_string(i));
    if (fault.value("wiped", false) || fault.value("rot", 0) > 0)
      throw OutsideSpecification("a disk loses data in record " + std::to_string(i));
  }
}

/// Looks for a message of `subject` in `fields`, which links may have wrapped. Sets the type and the fields of
/// `action`.
bool unwrap(const std::string& type, const Json& fields, const Algorithm& subject, Action& action) {
  if (std::ranges::count(subject.messages, type, &Type::name) > 0) {
    action.type = short_name(type);
    action.fields = fields;
    return true;
  }
  if (!fields.is_object()) return false;
  for (const auto& field : fields.items())
    if (unwrap(field.key(), field.value(), subject, action)) return true;
  return false;
}

/// Returns nothing if no specification needs the record.
std::optional<Action> read_action(const Record& r, std::size_t position, const Names& live, const Algorithm& subject) {
  Action action{r.kind, position, r.cause, index(r.process), index(r.peer)};
  if (r.kind == Kind::Restart) return action;
  if (r.kind != Kind::Request && r.kind != Kind::Indication && r.kind != Kind::Send) return {};
  const std::string type = live.type_name(r.type), body = live.json(r.type, r.body);
  if (!is_json(body) || body == hex_json(r.body))
    throw OutsideSpecification("this program cannot read record " + std::to_string(position));
  if (r.kind == Kind::Send)
    return unwrap(type, Json::parse(body), subject, action) ? std::optional(action) : std::nullopt;
  action.type = short_name(type);
  action.fields = Json::parse(body);
  return action;
}

std::vector<Action> read_actions(const Trace& trace, const Names& live, const Algorithm& subject) {
  std::vector<Action> actions, indications;  // the indications wait for the end of their step
  std::map<RecordId, std::size_t> sent;      // positions in `actions`
  const auto end_step = [&] {
    std::ranges::move(indications, std::back_inserter(actions));
    indications.clear();
  };
  for (std::size_t i = 0; i < trace.records.size(); ++i) {
    const Record& r = trace.records[i];
    auto action = read_action(r, i, live, subject);
    if (!action) continue;
    if (!indications.empty() && indications.back().step != action->step) end_step();
    if (const auto cause = trace.cause_of(r); cause && sent.contains(trace.records[*cause].cause))
      action->received = sent.at(trace.records[*cause].cause);
    if (r.kind == Kind::Send) sent[r.id()] = actions.size();
    (r.kind == Kind::Indication ? indications : actions).push_back(std::move(*action));
  }
  end_step();
  return actions;
}

Run make_run(const Scenario& scenario, const Deployment& deployment, const Algorithm& subject) {
  Run run;
  run.processes = scenario.processes.members();
  for (std::uint32_t p = 0; p < run.processes; ++p)
    if (deployment.is_liar(ProcessId{p})) run.liars.insert(p);
  const std::string prefix = std::string(subject.name) + ".";
  for (const auto& [name, value] : scenario.protocol.parameters)
    if (name.starts_with(prefix)) run.parameters[name.substr(prefix.size())] = Json::parse(value);
  return run;
}

/// TLC tells states apart by `done` alone (VIEW), because it is slow to hash long logs. So an event must have only one
/// next state.
constexpr std::string_view end_of_module = R"(
VARIABLE done  \* so many events have happened
RunInit == Init /\ done = 0
RunNext == done < Len(Events) /\ done' = done + 1 /\ Happens(Events[done + 1])
RunView == done
AllEventsHappen ==
  LET next == TLCGet("stats").diameter IN IF next > Len(Events) THEN TRUE ELSE Print(<<"not allowed", next>>, FALSE)
====
---- CONFIG Run ----
INIT RunInit
NEXT RunNext
VIEW RunView
POSTCONDITION AllEventsHappen
CHECK_DEADLOCK FALSE
CONSTANTS
)";

void write_module(const Specification& spec, const Translation& run, std::uint64_t seed, std::ostream& out) {
  out << "---- MODULE Run ----\n"
      << "\\* A run with seed " << seed << ". `tools/tlc FILE.tla` checks that the specification allows it.\n"
      << "EXTENDS " << spec.module << ", Integers, Sequences, TLC\n\n";
  for (const auto& [name, value] : run.constants) out << "Run" << name << " == " << value << '\n';
  out << "Events == <<\n";
  for (std::size_t i = 0; i < run.events.size(); ++i)
    out << "  " << run.events[i] << (i + 1 < run.events.size() ? ",\n" : "\n");
  out << ">>\n" << end_of_module;
  for (const auto& [name, _] : run.constants) out << "  " << name << " <- Run" << name << '\n';
  out << "====\n";
}

std::string say_no_specification(const Algorithm& subject) {
  std::string known;
  for (const Specification& spec : specifications) known += (known.empty() ? "" : ", ") + std::string(spec.algorithm);
  return "There is no specification of " + std::string(subject.name) + ". specs/ covers " + known + ".";
}

}  // namespace
}  // namespace faultline::explain::tla

namespace faultline::explain {

std::optional<std::string> export_tla(const Trace& trace, const Names& live, std::ostream& out) {
  if (trace.missing) return "A specification cannot check recordings, because they omit some events of the run.";
  const auto read = read_scenario(trace.header.scenario, "the trace");
  const Scenario* scenario = std::get_if<Scenario>(&read);
  if (!scenario) return "The trace contains no readable scenario.";
  std::vector<ChoiceProblem> problems;
  const Deployment deployment = deploy(*scenario, problems);
  if (!problems.empty()) return "This program does not include the trace's protocol.";
  const Algorithm& subject = tla::find_subject(*deployment.main());
  const tla::Specification* spec = tla::find_specification(subject);
  if (!spec) return tla::say_no_specification(subject);
  const std::string refusal = "specs/" + std::string(spec->module) + ".tla cannot check this run, because ";
  try {
    tla::require_modelled_scenario(*scenario, deployment, *spec);
    tla::require_modelled_faults(trace);
    tla::Run run = tla::make_run(*scenario, deployment, subject);
    run.actions = tla::read_actions(trace, live, subject);
    const tla::Translation translation = spec->translate(run);
    if (translation.events.empty()) return refusal + "it contains no event that the specification models.";
    tla::write_module(*spec, translation, trace.header.seed, out);
    return {};
  } catch (const tla::OutsideSpecification& reason) {
    return refusal + reason.what() + ".";
  } catch (const tla::Json::exception& error) {
    return refusal + "a message or a parameter has an unexpected form: " + error.what();
  }
}

}  // namespace faultline::explain
