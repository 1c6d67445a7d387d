// network_keys.cpp: the keys of "network": links, regions and what lies between them.
#include "sim/scenario/file/values.hpp"

namespace faultline {

// ---- how a link behaves -------------------------------------------------------------------------

namespace is {

constexpr ValueOf<Duration> burst_length(
    {.base = &length}, [](ScenarioReader& r, Value v, Duration& out, Rule) { r.at_least(Burst::shortest, out)(v); },
    [](const Duration& value) { return writing::duration(value); });

constexpr ValueOf<std::uint64_t> bytes_per_second(
    {R"({"type": "string", "pattern": "^[0-9]+(\\.[0-9]+)?(bit|kbit|Mbit|Gbit|B|kB|MB|GB|KiB|MiB|GiB)/s$"})"},
    [](ScenarioReader& r, Value v, std::uint64_t& out, Rule) {
      r.quantity(out, parse_bandwidth, R"(a bandwidth such as "10Mbit/s" or "1MB/s",)")(v);
    },
    [](const std::uint64_t& value) { return json_text::quote(format_bandwidth(static_cast<std::int64_t>(value))); });

}  // namespace is

static ScenarioKeys keys_of(Burst& burst) {
  return {
      ScenarioKey("good", burst.good, is::burst_length, "The mean duration of the good state, at least 100us.",
                  {.required = true}),
      ScenarioKey("bad", burst.bad, is::burst_length, "The mean duration of the bad state, at least 100us.",
                  {.required = true}),
      ScenarioKey("loss_good", burst.loss_good, is::probability,
                  "Probability of loss in the good state. Default: $default."),
      ScenarioKey("loss_bad", burst.loss_bad, is::probability, "Probability of loss in the bad state. Default: 1."),
  };
}

static ScenarioKeys keys_of(Reordering& reordering) {
  return {
      ScenarioKey("rate", reordering.rate, is::probability, "Probability that a message is delayed.",
                  {.required = true}),
      ScenarioKey("by", reordering.by, is::distribution, "The additional delay.", {.required = true}),
  };
}

static ScenarioKeys keys_of(Bandwidth& bandwidth) {
  return {
      ScenarioKey("rate", bandwidth.bytes_per_second, is::bytes_per_second,
                  R"(The rate, such as "10Mbit/s" or "1MB/s".)",
                  {.required = true, .examples = R"("10Mbit/s", "1MB/s")"}),
      ScenarioKey("queue", bandwidth.queue_bytes, is::size, "The queue size, beyond which messages are dropped.",
                  {.required = true}),
  };
}

namespace is {

constexpr ValueOf<LinkModel> loss(
    {R"({"anyOf": [{"$ref": "#/definitions/probability"}, {"description": "Burst loss (Gilbert-Elliott): a link )"
     R"(alternates between a good and a bad state, with exponentially distributed durations.",
        "type": "object", $keys}]})",
     default_keys<Burst>},
    [](ScenarioReader& r, Value v, LinkModel& out, Rule) {
      if (v.is(JsonType::Object)) r.object_of(v, "bursty loss", keys_of(out.burst.emplace()));
      else r.probability(out.loss.emplace())(v);
    },
    [](const LinkModel& model) {
      const std::string steady = optional<probability>.write(model.loss);
      const std::string bursty = optional<object<Burst>>.write(model.burst);
      // A model with both is invalid. It gets the key twice, so that the reader rejects it.
      return model.loss && model.burst ? steady + R"(,"loss":)" + bursty : steady + bursty;
    });

constexpr ValueOf<Bandwidth> bandwidth({.base = &object<Bandwidth>,
                                        .definition = "bandwidth",
                                        .about = "The capacity of a link. Excess traffic waits in a queue."},
                                       read_object<Bandwidth>, write_object<Bandwidth>);

}  // namespace is

/// The network, its overrides and the fault "link" all have these keys, so each is a definition.
ScenarioKeys keys_of(LinkModel& link) {
  return {
      ScenarioKey("latency", link.latency, is::optional<is::distribution>,
                  R"(The one-way delay of a message. Default: "1ms".)", {.definition = "latency"}),
      ScenarioKey("loss", link, is::loss,
                  R"(Probability that a message is lost, or burst loss: {"good": "2s", "bad": "100ms"}.)",
                  {.definition = "loss"}),
      ScenarioKey("duplication", link.duplication, is::optional<is::probability>,
                  "Probability that a message is duplicated.", {.definition = "duplication"}),
      ScenarioKey("reordering", link.reordering, is::optional<is::object<Reordering>>,
                  "Delays some messages, so that later ones overtake them.",
                  {.what = R"("reordering")", .definition = "reordering"}),
      ScenarioKey("corruption", link.corruption, is::optional<is::probability>,
                  "Probability that bits of a message are flipped in transit.", {.definition = "corruption"}),
      ScenarioKey("bandwidth", link.bandwidth, is::optional<is::bandwidth>, "", {.what = R"("bandwidth")"}),
      ScenarioKey("fifo", link.fifo, is::optional<is::flag>,
                  "Whether each link delivers its messages in order. Default: false.", {.definition = "fifo"}),
  };
}

std::vector<std::string> names_of_link_keys() {
  std::vector<std::string> names;
  for (const ScenarioKey& key : default_keys<LinkModel>()) names.emplace_back(key.name);
  return names;
}

// ---- regions and overrides ----------------------------------------------------------------------

namespace is {

constexpr ValueOf<MapOf<processes>> regions(
    {.base = &named_processes},
    [](ScenarioReader& r, Value v, MapOf<processes>& out, Rule) {
      r.named_lists(v, out);
      if (r.so_far().processes.count == 0 || !v.is(JsonType::Object)) return;
      r.new_round();
      for (const Value member : v.children()) {
        const auto region = out.find(member.name());
        if (region == out.end()) continue;
        if (const auto twice = r.seen_before(region->second))
          r.problem(member, "process " + std::to_string(index(*twice)) +
                                " is in another region already; regions must not overlap");
      }
    },
    write_map<processes>);

static void read_name_of_region(ScenarioReader& r, Value v, std::string& out) {
  constexpr std::size_t most_candidates = 100;
  const auto& all = r.so_far().network.regions;
  r.text(out)(v);
  if (!v.is(JsonType::String) || all.contains(out)) return;
  std::vector<std::string> known;
  for (const auto& [region, _] : all)
    if (known.size() < most_candidates) known.push_back(region);
  r.wrong(v, R"(; "regions" has no region of that name)" + did_you_mean(out, known));
}

constexpr ValueOf<RegionLink> two_regions(
    {R"({"type": "array", "items": {"$ref": "#/definitions/name"}, "minItems": 2, "maxItems": 2})"},
    [](ScenarioReader& r, Value v, RegionLink& out, Rule) {
      r.row(
          v, ", where a list of two regions is expected (one region twice: inside it)",
          {[&](Value x) { read_name_of_region(r, x, out.from); }, [&](Value x) { read_name_of_region(r, x, out.to); }});
    },
    [](const RegionLink& link) { return "[" + json_text::quote(link.from) + "," + json_text::quote(link.to) + "]"; });

template <class T> static void read_override(ScenarioReader& r, Value v, T& out, Rule rule) {
  read_object(r, v, out, rule);
  const std::string found = std::is_same_v<T, RegionLink> ? "found a pair of regions" : "found a link";
  if (v.is(JsonType::Object) && out.model == LinkModel{})
    r.problem(v, found + " that changes nothing; set at least one of " + enumerate(names_of_link_keys()));
}
/// An object that needs at least one key of a link.
template <class T>
constexpr ValueOf<T> override_of({R"({"type": "object", $keys, "anyOf": $each_required})", default_keys<T>,
                                  names_of_link_keys},
                                 read_override<T>, write_object<T>);

}  // namespace is

static ScenarioKeys keys_of(RegionLink& link) {
  ScenarioKeys keys = keys_of(link.model);
  keys.push_back(ScenarioKey("regions", link, is::two_regions,
                             "Two region names. The same name twice means the links within that region.",
                             {.required = true, .precedes = "latency"}));
  return keys;
}

static ScenarioKeys keys_of(LinkOverride& link) {
  ScenarioKeys keys{
      ScenarioKey("from", link.from, is::processes, "The senders. Default: all."),
      ScenarioKey("to", link.to, is::processes, "The receivers. Default: all."),
      ScenarioKey("both", link.both, is::flag, "Also applies to the reverse direction. Default: $default."),
  };
  keys.append_range(keys_of(link.model));
  return keys;
}

static ScenarioKeys keys_of(Network& network) {
  ScenarioKeys keys = keys_of(network.base);
  keys.append_range(ScenarioKeys{
      ScenarioKey("uplink", network.uplink, is::optional<is::bandwidth>,
                  "The bandwidth shared by all outgoing messages of a process. Its queue precedes that of "
                  R"("bandwidth". Default: unlimited.)",
                  {.what = R"("uplink")"}),
      ScenarioKey("loopback", network.loopback, is::distribution,
                  "Latency from a process to itself; such messages are never lost. Default: $default."),
      ScenarioKey("regions", network.regions, is::regions, R"(Disjoint groups of processes, for use in "between".)"),
      ScenarioKey("between", network.between, is::list<is::override_of<RegionLink>>,
                  "Overrides for the links between two regions.",
                  {.what = R"(an entry of "between")",
                   .expected = "objects",
                   .item = "A pair of regions, in both directions."}),
      ScenarioKey(
          "links", network.links, is::list<is::override_of<LinkOverride>>,
          R"(Overrides for individual links. Later entries take precedence over earlier ones and over "between".)",
          {.what = R"(an entry of "links")", .expected = "objects", .item = "Links from some processes to others."}),
  });
  return keys;
}

constinit const ValueOf<Network> is::network({.base = &object<Network>}, read_object<Network>, write_object<Network>);

}  // namespace faultline
