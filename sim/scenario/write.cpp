#include "sim/scenario/write.hpp"

#include "sim/fault/kill.hpp"
#include "sim/scenario/machines.hpp"
#include "sim/scenario/maelstrom_workload.hpp"
#include "sim/scenario/version.hpp"
#include "sim/scenario/write_parts.hpp"

namespace faultline {
namespace {

using namespace writing;

std::string drift(std::int64_t ppb) { return ppb == 0 ? "0" : quote(format_drift(ppb)); }
template <class E> std::string word(E value) { return quote(words_of<E>()[static_cast<std::size_t>(value)]); }
template <class Int> std::string size(Int bytes) {
  return bytes == 0 ? "0" : quote(format_size(static_cast<std::int64_t>(bytes)));
}

// ---- distributions ------------------------------------------------------------------------------

struct ShapeText {
  std::string_view name;
  std::string value;
  bool shorthand;  ///< the value alone says it
};

struct WriteShape {
  ShapeText operator()(const Constant& c) const { return {"constant", duration(c.value), true}; }
  ShapeText operator()(const Uniform& u) const { return {"uniform", pair(u.low, u.high), true}; }
  ShapeText operator()(const Exponential& e) const {
    if (e.shape != 1) return {"weibull", scaled(e.mean, e.shape), false};
    return {"exponential", duration(e.mean), false};
  }
  ShapeText operator()(const Normal& n) const { return {"normal", pair(n.mean, n.deviation), false}; }
  ShapeText operator()(const LogNormal& l) const {
    return {"lognormal", Object().put("median", duration(l.median)).put("sigma", format_number(l.sigma)).text(), false};
  }
  ShapeText operator()(const Pareto& p) const { return {"pareto", scaled(p.scale, p.shape), false}; }
  ShapeText operator()(const Table& t) const {
    const auto row = [](const auto& q) { return "[" + format_probability(q.first) + "," + duration(q.second) + "]"; };
    return {"table", array(t.quantiles, row), false};
  }
  static std::string scaled(Duration scale, double shape) {
    return Object().put("scale", duration(scale)).put("shape", format_number(shape)).text();
  }
  static std::string pair(Duration a, Duration b) { return "[" + duration(a) + "," + duration(b) + "]"; }
};

std::string distribution(const Distribution& d) {
  const ShapeText shape = std::visit(WriteShape{}, d.shape);
  if (shape.shorthand && d.minimum == Duration{} && !d.maximum) return shape.value;
  return Object()
      .put(shape.name, shape.value)
      .put("min", d.minimum, Duration{}, duration)
      .put("max", d.maximum, duration)
      .text();
}

const Distribution at_once{Constant{}, {}, {}};

// ---- processes and groups ----------------------------------------------------------------------------------------

/// Writes a list of processes. Machines have their names if there is a scenario.
struct WriteProcesses {
  const Scenario* scenario = nullptr;
  std::string operator()(const std::vector<ProcessId>& list, bool is_list = false) const {
    return scenario ? processes_by_name(list, *scenario, is_list) : processes(list);
  }
};

struct WriteTarget {
  WriteProcesses who;
  std::string operator()(const Target& t) const { return std::visit(*this, t); }
  std::string operator()(const std::vector<ProcessId>& list) const { return who(list, true); }
  std::string operator()(const RandomTarget& r) const {
    return r.count == 1 ? "\"random\"" : Object().put("random", whole(r.count)).text();
  }
  std::string operator()(const RoleTarget& r) const {
    if (!r.companions.empty()) {
      std::string list = "[" + quote(r.role);
      for (const ProcessId p : r.companions) list += "," + who({p});
      return list + "]";
    }
    return r.role == "leader" || event_role_of(r) ? quote(r.role) : Object().put("role", quote(r.role)).text();
  }
  std::string operator()(const GroupTarget& g) const { return quote(g.group); }
};

template <class Map, class Write> std::string named(const Map& map, Write write) {
  Object o;
  for (const auto& [name, value] : map) o.put(name, write(value));
  return o.text();
}

// ---- parts --------------------------------------------------------------------------------------

std::string burst(const Burst& b) {
  return Object()
      .put("good", duration(b.good))
      .put("bad", duration(b.bad))
      .put("loss_good", b.loss_good, 0.0, format_probability)
      .put("loss_bad", b.loss_bad, 1.0, format_probability)
      .text();
}

std::string bandwidth(const Bandwidth& b) {
  const auto rate = format_bandwidth(static_cast<std::int64_t>(b.bytes_per_second));
  return Object().put("rate", quote(rate)).put("queue", size(b.queue_bytes)).text();
}

void put_link(Object& o, const LinkModel& m) {
  o.put("latency", m.latency, distribution)
      .put("loss", m.loss, format_probability)
      .put("loss", m.burst, burst)
      .put("duplication", m.duplication, format_probability)
      .put("reordering", m.reordering,
           [](const Reordering& r) {
             return Object().put("rate", format_probability(r.rate)).put("by", distribution(r.by)).text();
           })
      .put("corruption", m.corruption, format_probability)
      .put("bandwidth", m.bandwidth, bandwidth)
      .put("fifo", m.fifo, flag);
}

std::string region_link(const RegionLink& l) {
  Object o;
  o.put("regions", "[" + quote(l.from) + "," + quote(l.to) + "]");
  put_link(o, l.model);
  return o.text();
}

std::string link_override(const LinkOverride& l, WriteProcesses who) {
  Object o;
  o.put("from", l.from, {}, who).put("to", l.to, {}, who).put("both", l.both, false, flag);
  put_link(o, l.model);
  return o.text();
}

std::string network(const Network& n, WriteProcesses who) {
  const auto link = [&](const LinkOverride& l) { return link_override(l, who); };
  Object o;
  put_link(o, n.base);
  o.put("uplink", n.uplink, bandwidth)
      .put("loopback", n.loopback, at_once, distribution)
      .put("regions", n.regions, {}, [&](const auto& r) { return named(r, who); })
      .put("between", n.between, {}, [](const auto& list) { return array(list, region_link); })
      .put("links", n.links, {}, [&](const auto& list) { return array(list, link); });
  return o.text();
}

std::string processes_and_groups(const Processes& p) {
  const std::uint32_t count = p.members();
  if (p.groups.empty() && p.step == Duration{}) return whole(count);
  return Object()
      .put("count", whole(count))
      .put("groups", p.groups, {}, [](const auto& g) { return named(g, processes); })
      .put("step", p.step, Duration{}, duration)
      .text();
}

void put_choice(Object& o, const auto& p) {
  o.put("algorithm", p.algorithm, std::string{}, quote)
      .put("uses", p.uses, {}, [](const auto& m) { return named(m, quote); })
      .put("parameters", p.parameters, {}, [](const auto& m) { return named(m, as_it_is); });
}

std::string protocol_exception(const ProtocolException& e) {
  Object o;
  o.put("processes", processes(e.processes));
  put_choice(o, e);
  o.put("lies", e.lies, false, flag);
  return o.text();
}

std::string protocol(const Protocol& p) {
  if (p == Protocol{p.algorithm, {}, {}, {}, {}}) return quote(p.algorithm);
  Object o;
  const MaelstromWorkload* const workload = find_workload(p.algorithm);
  const auto program = workload ? p.parameters.find(program_parameter(p.algorithm)) : p.parameters.end();
  if (program == p.parameters.end()) {
    put_choice(o, p);
  } else {
    Protocol rest = p;
    rest.algorithm.clear();
    rest.parameters.erase(program->first);
    o.put("maelstrom", program->second).put("workload", quote(workload->name));
    put_choice(o, rest);
  }
  o.put("signatures", p.signatures, SignatureKind::Ideal, word<SignatureKind>);
  if (p.invariants) o.put("invariants", flag(*p.invariants));
  return o.put("except", p.except, {}, [](const auto& list) { return array(list, protocol_exception); }).text();
}

std::string clock(const Clock& c, WriteProcesses who) {
  return Object()
      .put("processes", who(c.processes))
      .put("offset", c.offset, Duration{}, duration)
      .put("drift", c.drift_ppb, std::int64_t{0}, drift)
      .text();
}

std::string storage(const Storage& s) {
  return Object()
      .put("write", s.write, at_once, distribution)
      .put("flush", s.flush, at_once, distribution)
      .put("torn", s.torn, 0.0, format_probability)
      .put("checksums", s.checksums, true, flag)
      .text();
}

std::string work(const Work& w) {
  Object o;
  o.put("request", w.request, std::string{}, quote).put("by", w.by, {}, processes).put("to", w.to, {}, processes);
  if (w.at) {
    o.put("at", time(*w.at));
  } else {
    const auto* exponential = std::get_if<Exponential>(&w.every.shape);
    const bool plain = w.every.minimum == Duration{} && !w.every.maximum;
    const std::string rate = exponential && exponential->shape == 1 && plain ? format_rate(exponential->mean) : "";
    o.put("start", w.start, Time{}, time);
    if (w.think) o.put("think", distribution(*w.think));
    if (rate.empty()) o.put("every", w.every, at_once, distribution);
    else o.put("rate", quote(rate));
    o.put("count", w.count, w.default_count(), whole<std::uint64_t>);
  }
  o.put("size", w.size, std::uint32_t{0}, size<std::uint32_t>).put("text", w.text, std::string{}, quote);
  o.put("fields", w.fields, {}, [](const auto& m) { return named(m, as_it_is); });
  o.put("commands", w.commands.mix, {}, [](const auto& m) { return named(m, whole<std::uint32_t>); });
  o.put("keys", w.commands.space.keys, KeySpace{}.keys, whole<std::uint32_t>);
  return o.put("skew", w.commands.space.skew, 0.0, format_number).text();
}

std::string verdict(Verdict v) {
  return v == Verdict::Ok ? "\"ok\"" : v == Verdict::Violated ? "\"violated\"" : "\"inconclusive\"";
}
std::string time_limit(const Limit<Duration>& l) { return quote(to_text(l)); }
std::string count_limit(const Limit<std::uint64_t>& l) {
  return l.comparison == Comparison::Equal ? to_text(l) : quote(to_text(l));
}

std::string expect(const Expect& e) {
  if (e.properties.empty() && e.signatures.empty() && e.limits.empty()) return verdict(e.verdict);
  Object o;
  o.put("verdict", e.verdict, Verdict::Ok, verdict)
      .put("properties", e.properties, {}, [](const auto& m) { return named(m, verdict); })
      .put("signatures", e.signatures, {}, [](const auto& list) { return array(list, quote); })
      .put("latency", e.limits.latency, {},
           [](const auto& m) { return named(m, [](const auto& limits) { return named(limits, time_limit); }); })
      .put("outage", e.limits.outage, time_limit)
      .put("downtime", e.limits.downtime, time_limit)
      .put("downtime_above", e.limits.downtime_above, [](Duration d) { return duration(d); })
      .put("wrong_suspicions", e.limits.wrong_suspicions, count_limit)
      .put("detection", e.limits.detection, time_limit);
  for (const auto& [result, limit] : e.limits.operations) o.put(result, count_limit(limit));
  return o.text();
}

/// Prose of more than one line is a list of lines.
std::string prose(const std::string& text) {
  if (text.find('\n') == text.npos) return quote(text);
  std::vector<std::string> lines(1);
  for (char c : text) {
    if (c == '\n') lines.emplace_back();
    else lines.back() += c;
  }
  return array(lines, quote);
}

// ---- faults -------------------------------------------------------------------------------------

/// Each type of field that a fault may have (sim/fault/field.hpp), but for targets and links.
std::string fault_field(bool b) { return flag(b); }
std::string fault_field(const std::string& text) { return quote(text); }
std::string fault_field(Duration d) { return duration(d); }
std::string fault_field(const Distribution& d) { return distribution(d); }
std::string fault_field(Probability p) { return format_probability(p); }
std::string fault_field(const std::optional<std::int64_t>& ppb) { return drift(ppb.value_or(0)); }
std::string fault_field(std::uint32_t n) { return whole(n); }
std::string fault_field(std::uint64_t n) { return whole(n); }
template <class E>
  requires std::is_enum_v<E>
std::string fault_field(E value) {
  return word(value);
}

std::string fault_trigger(const FaultTrigger& t, WriteTarget target) {
  return Object()
      .put("event", quote(name_of(t.event)))
      .put(is_event_of_fault(t.event) ? "fault" : "type", t.what, std::string{}, quote)
      .put("text", t.text, std::string{}, quote)
      .put("process", t.process, Target{}, target)
      .put("peer", t.peer, Target{}, target)
      .put("nth", t.nth, std::uint64_t{1}, whole<std::uint64_t>)
      .put("after", t.after, std::string{}, quote)
      .put("latest", t.latest, time)
      .put("delay", t.delay, Duration{}, duration)
      .text();
}

std::string fault(const Fault& f, WriteTarget target = {}) {
  const auto trigger = [&](const FaultTrigger& t) { return fault_trigger(t, target); };
  Object o;
  o.put("name", f.name, std::string{}, quote);
  if (!f.when || f.at != Time{}) o.put("at", time(f.at));
  o.put("when", f.when, trigger);
  std::visit(
      [&]<class F>(const F& what) {
        o.put("fault", quote(about(f).name));
        bool has_change = false;  // the reader wants one key of a change, even if it changes nothing
        F::fields([&]<class T>(std::string_view, T F::* field, const FieldRule& rule) {
          has_change = has_change || (rule.is_change && what.*field != F{}.*field);
        });
        F::fields([&]<class T>(std::string_view name, T F::* field, const FieldRule& rule) {
          const bool is_needed = rule.required || (rule.is_change && !has_change);
          if (name == field_of_kill || (!is_needed && what.*field == F{}.*field)) return;
          has_change = has_change || rule.is_change;
          if constexpr (std::is_same_v<T, LinkModel>) put_link(o, what.*field);
          else if constexpr (std::is_same_v<T, Target>) o.put(name, target(what.*field));
          else if constexpr (std::is_same_v<T, std::vector<Target>>) o.put(name, array(what.*field, target));
          else o.put(name, fault_field(what.*field));
        });
      },
      f.what);
  return o.put("for", f.lasts, duration).put("until", f.until, trigger).text();
}

}  // namespace

/// 3 | "0..3" | [0, 1, "4..7"]: four in a row or more make a range.
std::string writing::processes(const std::vector<ProcessId>& list) {
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < list.size();) {
    std::size_t end = i + 1;
    while (end < list.size() && index(list[end]) == index(list[end - 1]) + 1) ++end;
    if (end - i >= 4) parts.push_back("\"" + whole(index(list[i])) + ".." + whole(index(list[end - 1])) + "\"");
    else
      for (std::size_t k = i; k < end; ++k) parts.push_back(whole(index(list[k])));
    i = end;
  }
  if (parts.empty()) return "\"all\"";
  return parts.size() == 1 ? parts[0] : array(parts, [](const std::string& s) { return s; });
}

/// The engine writes each fault that begins, so a usual one gets its spaces without being parsed. The text is a part of
/// the digest, and the parser changes escapes, and refuses a huge text or two losses.
std::string to_json(const Fault& f) {
  const std::string text = fault(f);
  constexpr std::size_t longest_usual = 1000;
  const bool has_two_losses = text.find("\"loss\":") != text.rfind("\"loss\":");
  if (text.size() > longest_usual || text.find('\\') != text.npos || has_two_losses)
    return laid_out(text, json_text::one_line);
  std::string spaced;
  spaced.reserve(2 * text.size());
  bool is_quoted = false;
  for (char c : text) {
    spaced += c;
    if (c == '"') is_quoted = !is_quoted;
    else if (!is_quoted && (c == ',' || c == ':')) spaced += ' ';
  }
  return spaced;
}

std::string to_json(const Scenario& s) {
  const WriteProcesses who{&s};
  const auto one_clock = [&](const Clock& c) { return clock(c, who); };
  const auto one_reseed = [](const ScenarioReseed& r) {
    return Object().put("at", time(r.at)).put("seed", whole(r.seed)).text();
  };
  const auto one_fault = [&](const Fault& f) { return fault(f, {who}); };
  Object o;
  o.put("version", whole(scenario_file_version))
      .put("name", s.name, std::string{}, quote)
      .put("about", s.about, std::string{}, prose)
      .put("seed", s.seed, std::uint64_t{1}, whole<std::uint64_t>)
      .put("reseed", s.reseeds, {}, [&](const auto& list) { return array(list, one_reseed); });
  if (s.machines.empty()) o.put("processes", processes_and_groups(s.processes));
  else put_machines(o, s);
  o.put("twins", s.processes.twins, {}, processes)
      .put("clients", s.processes.clients, std::uint32_t{0}, whole<std::uint32_t>);
  if (s.machines.empty() || s.protocol != protocol_of_machines(placed_machines(s)))
    o.put("protocol", protocol(with_stated_requests(s.protocol)));
  o.put("network", s.network, {}, [&](const Network& n) { return network(n, who); })
      .put("clocks", s.clocks, {}, [&](const auto& list) { return array(list, one_clock); })
      .put("storage", s.storage, {}, storage)
      .put("disk_model", s.disk_model, DiskModel::Journal, [](DiskModel model) { return word(model); });
  put_machine_options(o, s);
  o.put("workload", s.workload, {}, [](const auto& list) { return array(list, work); })
      .put("faults", s.faults, {}, [&](const auto& list) { return array(list, one_fault); })
      .put("fast_from", s.fast_from, [](Time from) { return time(from); })
      .put("finish_from", s.finish_from, time)
      .put("until", time(s.until))
      .put("expect", s.expect, {}, expect)
      .put("unconfirmed", s.unconfirmed, false, [](bool) { return std::string("true"); })
      .put("schedule", s.schedule, {}, schedule)
      .put("host", s.host, {}, host_facts);
  return laid_out(o.text(), json_text::pretty);
}

}  // namespace faultline
