#include "sim/scenario/read.hpp"

#include "sim/core/text_file.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/calendar_date.hpp"
#include "sim/scenario/certificates.hpp"
#include "sim/scenario/maelstrom_workload.hpp"
#include "sim/scenario/migration.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/version.hpp"

namespace faultline {

using json_text::JsonType;

namespace {

/// Padding of one item: at most 64 MiB.
Parsed<std::int64_t> parse_item_size(std::string_view text) {
  auto size = parse_size(text);
  if (const auto* bytes = std::get_if<std::int64_t>(&size); bytes && *bytes > 64 << 20)
    return ", which is more than 64MiB";
  return size;
}

}  // namespace

void ScenarioReader::scenario(Value root) {
  adds_services_ = adds_services(root);
  const auto entry = [this](auto read) { return [this, read](Value v, auto& out) { (this->*read)(v, out); }; };
  const auto has_key = [&](std::string_view key) { return root.is(JsonType::Object) && root.find(key); };
  const bool lists_machines = has_key("machines") || (has_key("services") && !has_key("protocol"));  // a usual slip
  const bool has_machines = lists_machines || has_command_as_protocol(root);
  const auto unless_machines = [&](const Read& read, std::string_view why) {
    return has_machines ? not_with_machines(why) : read;
  };
  const auto only_machines = [&](const Read& read) -> Read {
    if (has_machines) return read;
    return [this](Value v) { problem(v.key(), "found " + json_text::quote(v.name()) + ", which needs \"machines\""); };
  };
  const Read all_processes = [&](Value v) {
    if (lists_machines) processes_beside_machines(v);
    else if (has_machines) machines_of_protocol(v, *root.find("protocol"));
    else processes(out_.processes)(v);
  };
  const Read any_protocol = [&](Value v) {
    if (lists_machines) not_with_machines("whose commands take its place")(v);
    else if (!has_machines) protocol(out_.protocol)(v);
  };
  object(root, "a scenario",
         {
             {"$schema", [](Value) {}},  // for editors
             {"version", [](Value) {}},  // read_partly has checked it
             {"name", text(out_.name)},
             {"about",
              [this](Value v) {  // lines of prose, or one string
                if (!v.is(JsonType::Array)) return text(out_.about)(v);
                std::vector<std::string> lines;
                each(lines, "lines of text", [this](Value line, std::string& to) { text(to)(line); })(v);
                for (const std::string& line : lines) out_.about += (&line == &lines.front() ? "" : "\n") + line;
              }},
             {"seed", whole(out_.seed, 0, ~std::uint64_t{0})},
             {"reseed", each(out_.reseeds, "objects", entry(&ScenarioReader::reseed))},
             {"until",  // comes before all times, which are compared with it
              [this](Value v) {
                Duration length{};
                positive(length)(v);
                out_.until = Time{length};
              },
              required},
             {"clients",  // comes before processes are numbered
              unless_machines(whole(out_.processes.clients, 0, most_clients),
                              R"(whose clients are a group of "machines" with "client": true)")},
             {"twins",  // likewise
              unless_machines([this](Value v) { ids(v, out_.processes.twins); }, "but no machine can exist twice")},
             {"machines", [this](Value v) { machines(v); }},
             {"processes", all_processes, !lists_machines},
             {"network", network(out_.network)},  // before all lines that name processes by region
             {"protocol", any_protocol, !lists_machines},
             {"clocks", each(out_.clocks, "objects", entry(&ScenarioReader::clock))},
             {"storage", storage(out_.storage)},
             {"disk_model", only_machines(word(out_.disk_model))},
             {"sync_when_ready", only_machines(flag(out_.sync_when_ready))},
             {"must_recover", only_machines([this](Value v) {
                flag(out_.must_recover)(v);
                out_.is_application = out_.must_recover;
              })},
             {"date", only_machines([this](Value v) {
                if (v.is(JsonType::String) && v.string() == "certificates") {
                  if (!out_.machines.empty()) out_.date = first_day_of_certificates(out_.machines.front().here);
                  return;
                }
                if (v.is(JsonType::String)) out_.date = parse_calendar_date(v.string());
                if (!out_.date)
                  wrong(v, R"(, where "certificates" or a date from 2021 to 2099 is expected, such as "2027-01-31")");
              })},
             {"randomize", only_machines([this](Value v) { boot_variations(v); })},
             {"workload", unless_machines(each(out_.workload, "objects", entry(&ScenarioReader::work)),
                                          R"(whose requests come from a group of "machines" with "client": true)")},
             {"faults", each(out_.faults, "faults", entry(&ScenarioReader::fault))},
             {"fast_from", [this](Value v) { moment(out_.fast_from.emplace())(v); }},
             {"finish_from",
              [&](Value v) {
                if (has_machines) moment(out_.finish_from.emplace())(v);
                else problem(v.key(), R"(found "finish_from", which needs "machines"; other runs end at "until")");
              }},
             {"expect", expect(out_.expect)},
             {"unconfirmed", flag(out_.unconfirmed)},
             {"schedule", unless_machines(schedule(out_.schedule), "but only the seed can choose their events")},
             {"host", [this](Value v) { host(v); }},
             {"checksum", [](Value) {}},  // tools/load/checksum.hpp
             {"extends",
              [this](Value v) {  // tools/run/extend.cpp has merged the files
                problem(v.key(), "found \"extends\" in a scenario that was not read from a file");
              }},
         });
  if (has_machines) refuse_lies_of_machines(root);
  if (const auto twins = root.find("twins")) check_twins(*twins);
  complete_node_scenario(out_, root.find("workload").has_value());
  check_triggers_of(root);
  add_repetitions();
  migrate_scenario(root, out_);
}

ScenarioReader::Read ScenarioReader::protocol(Protocol& out) {
  return [this, &out](Value v) {
    const Read algorithm = [this, &out](Value x) {
      text(out.algorithm)(x);
      if (x.is(JsonType::String) && out.algorithm.empty()) wrong(x, ", where the name of an algorithm is expected");
    };
    if (v.is(JsonType::String)) return algorithm(v);
    if (!v.is(JsonType::Object))
      return wrong(v, ", where the name of an algorithm or an object with \"algorithm\" is expected");
    std::string program, workload;
    bool has_services = false;  // adds_services() has read it
    const bool is_program = v.find("maelstrom").has_value();
    object(v, "\"protocol\"",
           {{"algorithm", algorithm, !is_program},
            {"maelstrom", text(program)},
            {"workload", text(workload), is_program},
            {"services", flag(has_services)},
            {"uses", texts(out.uses, "a map from ports to algorithms", false)},
            {"parameters", texts(out.parameters, "a map from parameters to values", true)},
            {"signatures", word(out.signatures)},
            {"invariants", [&](Value x) { flag(out.invariants.emplace())(x); }},
            {"except", each(out.except, "processes that run something else",
                            [this](Value entry, ProtocolException& e) { protocol_exception(entry, e); })}});
    if (is_program) run_program(v, program, workload, out);
    else if (const auto services = v.find("services"))
      problem(services->key(), "found \"services\" without \"maelstrom\"; only programs use them");
  };
}

/// The file that Faultline writes names this process itself.
bool ScenarioReader::adds_services(Value root) {
  const auto protocol = root.is(JsonType::Object) ? root.find("protocol") : std::nullopt;
  if (!protocol || !protocol->is(JsonType::Object) || !protocol->find("maelstrom")) return false;
  const auto workload = protocol->find("workload");
  const auto* const known = workload && workload->is(JsonType::String) ? find_workload(workload->string()) : nullptr;
  const auto except = protocol->find("except");
  const auto asked = protocol->find("services");
  if (except && except->is(JsonType::Array))
    for (const Value other : except->children()) {
      const auto algorithm = other.is(JsonType::Object) ? other.find("algorithm") : std::nullopt;
      if (algorithm && algorithm->is(JsonType::String) && algorithm->reads(algorithm_of_services)) return false;
    }
  const auto clients = root.find("clients");  // they come after the services (sim/fault/cut_of_nodes.hpp)
  const bool has_clients = clients && clients->text() != "0";
  return known && (known->has_services || has_clients || (asked && asked->truth()));
}

/// A program for Maelstrom is a parameter of the algorithm that runs it.
void ScenarioReader::run_program(Value v, const std::string& program, const std::string& workload, Protocol& out) {
  if (const auto other = v.find("algorithm"))
    return problem(other->key(), "found \"algorithm\" beside \"maelstrom\"; keep one of them");
  const MaelstromWorkload* const known = find_workload(workload);
  if (known) {
    out.algorithm = known->algorithm;
    if (const auto asked = v.find("services"); asked && asked->text() == "false" && known->has_services)
      problem(asked->key(), "found \"services\": false, but the workload " + workload + " always has them");
    out.parameters.emplace(program_parameter(known->algorithm), json_text::quote(program));
    if (adds_services_ && out_.processes.count > 0) {
      const ProcessId services{out_.processes.count - out_.processes.clients - 1};
      out.except.push_back({{services}, std::string(algorithm_of_services), {}, {}});
    }
  } else if (const auto named = v.find("workload"); named && named->is(JsonType::String)) {
    std::vector<std::string> names;
    for (const MaelstromWorkload& w : all_maelstrom_workloads) names.emplace_back(w.name);
    wrong(*named, ", where a Maelstrom workload is expected" + did_you_mean(workload, names) + " (there are " +
                      enumerate(names) + ")");
  }
}

void ScenarioReader::protocol_exception(Value v, ProtocolException& out) {
  object(v, "an entry of \"except\"",
         {{"processes", exactly(out.processes), required},
          {"algorithm", text(out.algorithm)},
          {"uses", texts(out.uses, "a map from ports to algorithms", false)},
          {"parameters", texts(out.parameters, "a map from parameters to values", true)},
          {"lies", flag(out.lies)}});
}

void ScenarioReader::clock(Value v, Clock& out) {
  object(
      v, "an entry of \"clocks\"",
      {{"processes", some(out.processes), required}, {"offset", offset(out.offset)}, {"drift", drift(out.drift_ppb)}});
}

void ScenarioReader::reseed(Value v, ScenarioReseed& out) {
  object(v, "an entry of \"reseed\"",
         {{"at", moment(out.at), required}, {"seed", whole(out.seed, 0, ~std::uint64_t{0}), required}});
}

ScenarioReader::Read ScenarioReader::storage(Storage& out) {
  return [this, &out](Value v) {
    object(v, "\"storage\"",
           {{"write", distribution(out.write)},
            {"flush", distribution(out.flush)},
            {"torn", probability(out.torn)},
            {"checksums", flag(out.checksums)}});
  };
}

/// A list of commands, or an object from commands to weights.
void ScenarioReader::mix(Value v, std::map<std::string, std::uint32_t>& out) {
  constexpr std::string_view what = ", where a list of commands or a map from commands to weights is expected";
  if (v.is(JsonType::Array)) {
    if (v.size() == 0) return problem(v, "found an empty list of commands; name at least one, or leave the list out");
    return list(v, "commands", [&](Value entry) {
      if (!entry.is(JsonType::String)) wrong(entry, ", where the name of a command is expected");
      else if (!out.emplace(entry.string(), 1).second)
        problem(entry, "found " + json_text::quote(entry.string()) + " twice in one list");
    });
  }
  if (!v.is(JsonType::Object)) return wrong(v, std::string(what));
  for (Value weight : v.children()) whole(out[weight.name()], 1, 1'000'000)(weight);
}

void ScenarioReader::work(Value v, Work& out) {
  constexpr std::uint64_t most_requests = 1'000'000'000;
  Time once{};
  object(v, "an entry of \"workload\"",
         {
             {"request", text(out.request)},
             {"by", some(out.by)},
             {"to", some(out.to)},
             {"at", moment_before_end(once)},
             {"start", moment_before_end(out.start)},
             {"every", distribution(out.every)},
             {"rate",
              [&](Value x) {
                if (!x.is(JsonType::String))
                  return wrong(x,
                               ", where a rate with its unit is expected, such as \"200/s\" (units: /s, /min and /h)");
                const auto parsed = parse_rate(x.string());
                if (const auto* bad = std::get_if<std::string>(&parsed)) wrong(x, *bad);
                else out.every = {Exponential{std::get<Duration>(parsed)}, {}, {}};
              }},
             {"think", optional(out.think, &ScenarioReader::distribution)},
             {"count", whole(out.count, 1, most_requests)},
             {"size", quantity(out.size, parse_item_size, "a size with its unit, such as \"64B\",")},
             {"text", text(out.text)},
             {"fields", texts(out.fields, "a map from fields to values", true)},
             {"commands", [&](Value x) { mix(x, out.commands.mix); }},
             {"keys", whole(out.commands.space.keys, 1, 1'000'000)},
             {"skew", number(out.commands.space.skew, 0, 10, "a number from 0 to 10")},
         });
  if (!v.find("count") && !v.find("at")) out.count = out.default_count();
  const auto at = v.find("at"), every = v.find("every"), rate = v.find("rate");
  if (at) {
    out.at = once;
    for (std::string_view key : {"start", "every", "rate", "count"})
      if (const auto other = v.find(key))
        problem(other->key(), "found " + json_text::quote(key) +
                                  " beside \"at\", which is for one request each; use \"start\" instead of \"at\"");
  }
  if (const auto think = v.find("think"))
    for (std::string_view key : {"at", "every", "rate"})
      if (v.find(key))
        problem(think->key(), "found \"think\" beside " + json_text::quote(key) +
                                  "; with \"think\" a request is sent that long after the previous response");
  if (every && rate) problem(rate->key(), "found \"rate\" beside \"every\", which is equivalent; keep one of them");
}

PartlyRead read_partly(std::string_view bytes, std::string_view file_name) {
  const auto decoded = decode_text(bytes);
  if (const auto* wrong = std::get_if<TextProblem>(&decoded))
    return {{}, {{std::string(file_name), wrong->line, wrong->column, {}, wrong->message}}};
  const auto& text = std::get<std::string>(decoded);
  if (auto problem = check_version(text, file_name, scenario_file_version)) return {{}, {*std::move(problem)}};
  ScenarioReader reader(text, file_name);
  const auto parsed = json_text::parse(text);
  if (const auto* document = std::get_if<json_text::Document>(&parsed)) reader.scenario(document->root());
  else reader.syntax(std::get<std::vector<json_text::Trouble>>(parsed));
  return {reader.take(), reader.problems()};
}

std::variant<Scenario, std::vector<Problem>> read_scenario(std::string_view text, std::string_view file_name) {
  PartlyRead read = read_partly(text, file_name);
  if (!read.problems.empty()) return std::move(read.problems);
  return std::move(read.scenario);
}

}  // namespace faultline
