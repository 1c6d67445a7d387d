#include "explain/export/export.hpp"

#include <nlohmann/json.hpp>
#include <ostream>

#include "run/trace/text.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::explain {
namespace {

void write_machine_of_record(const Record& r, const TraceText& text, std::ostream& out) {
  if (const auto name = text.machines().find(r.process)) out << R"(,"machine":)" << json_string(*name);
}

void write_number_and_reason(const Record& r, std::ostream& out) {
  out << R"(,"number":)" << r.number;
  if (r.kind == Kind::Drop) out << R"(,"reason":")" << drop_reason_name(r.number) << '"';
  if (r.kind == Kind::End) out << R"(,"reason":")" << end_reason_name(r.number) << '"';
}

/// Writes the module and the type of `typed`, and the body of `r`.
void write_content_of_record(const Record& r, const Record& typed, const TraceText& text, std::ostream& out) {
  if (const std::string module = text.module(typed.path); !module.empty())
    out << R"(,"module":)" << json_string(module);
  if (typed.type != 0) out << R"(,"type":)" << json_string(text.type(typed.type));
  if (r.type != 0 || !r.body.empty()) out << R"(,"body":)" << text.body_json(r);
}

void write_record(const Trace& trace, const TraceText& text, std::size_t number, std::ostream& out) {
  const Record& r = trace.records[number];
  out << R"({"record":)" << number << R"(,"at":)" << r.at.time_since_epoch().count();
  out << R"(,"time":")" << time_text(r.at) << R"(","kind":")" << kind_name(r.kind) << '"';
  if (r.process != nobody) out << R"(,"process":)" << index(r.process);
  write_machine_of_record(r, text, out);
  if (r.peer != nobody) out << R"(,"peer":)" << index(r.peer);
  if (const auto cause = trace.cause_of(r)) out << R"(,"cause":)" << *cause;
  write_number_and_reason(r, out);
  if (!r.path.empty()) out << R"(,"path":)" << json_string(r.path);
  write_content_of_record(r, r, text, out);
  out << "}\n";
}

/// The Send or SetTimer that the record is about, or else the record itself.
const Record& record_with_type(const Trace& trace, const Record& r) {
  const bool refers =
      r.kind == Kind::Deliver || r.kind == Kind::Drop || r.kind == Kind::Duplicate || r.kind == Kind::Fire;
  const auto cause = trace.cause_of(r);
  return refers && r.type == 0 && cause ? trace.records[*cause] : r;
}

void write_event_row(const Trace& trace, const TraceText& text, std::size_t number, std::ostream& out) {
  const Record& r = trace.records[number];
  const auto id = [](ProcessId p) { return p == nobody ? "-1" : std::to_string(index(p)); };
  const auto cause = trace.cause_of(r);
  out << R"({"record":)" << number << R"(,"at":)" << r.at.time_since_epoch().count();
  out << R"(,"kind":")" << kind_name(r.kind) << R"(","process":)" << id(r.process);
  write_machine_of_record(r, text, out);
  out << R"(,"peer":)" << id(r.peer) << R"(,"cause":)" << (cause ? std::to_string(*cause) : "-1");
  write_number_and_reason(r, out);
  write_content_of_record(r, record_with_type(trace, r), text, out);
  out << "}\n";
}

}  // namespace

void export_events(const Trace& trace, const Names& live, std::ostream& out) {
  const TraceText text(trace, live);
  for (std::size_t i = 0; i < trace.records.size(); ++i) write_event_row(trace, text, i, out);
}

void export_jsonl(const Trace& trace, const Names& live, std::ostream& out) {
  const TraceText text(trace, live);
  out << R"({"format":)" << trace_format << R"(,"tool":)" << json_string(trace.header.tool);
  if (trace.format != trace_format) out << R"(,"migrated_from":)" << trace.format;
  if (trace.missing) out << R"(,"missing":)" << json_string(*trace.missing);
  if (const auto& names = text.machines().all(); !names.empty())
    out << R"(,"machines":)" << nlohmann::json(names).dump();
  out << R"(,"seed":)" << trace.header.seed << R"(,"scenario":)";
  const std::string scenario = json_text::plain(trace.header.scenario);
  out << (is_json(scenario) ? nlohmann::ordered_json::parse(scenario).dump() : json_string(scenario));
  out << "}\n";
  for (std::size_t i = 0; i < trace.records.size(); ++i) write_record(trace, text, i, out);
  out << R"({"records":)" << trace.records.size() << R"(,"digest":")" << digest_text(trace.digest) << '"';
  out << R"(,"whole":)" << (trace.trailer && !trace.problem ? "true" : "false");
  if (trace.problem) out << R"(,"problem":)" << json_string(*trace.problem);
  out << "}\n";
}

std::string resolved_plan(const Trace& trace) {
  if (trace.trailer) return trace.trailer->plan;
  auto plan = nlohmann::ordered_json::array();
  for (const Record& r : trace.records) {
    if (r.kind == Kind::Fault && is_json(r.body)) plan.push_back(nlohmann::ordered_json::parse(r.body));
  }
  return plan.dump();
}

std::optional<std::string> export_scenario(const Trace& trace, std::ostream& out) {
  using Json = nlohmann::ordered_json;
  const auto parsed = [](const std::string& text) { return is_json(text) ? Json::parse(text) : Json(); };
  Json scenario = parsed(json_text::plain(trace.header.scenario));
  Json plan = parsed(resolved_plan(trace));
  if (!scenario.is_object()) return "The trace contains no readable scenario: expected a JSON object in its header.";
  if (!plan.is_array()) return "The trace contains no readable fault plan: expected a JSON array.";
  scenario.erase("checksum");  // it is that of the earlier file
  scenario["seed"] = trace.header.seed;
  scenario["faults"] = std::move(plan);
  out << scenario.dump(2) << '\n';
  return std::nullopt;
}

}  // namespace faultline::explain
