// lookups.cpp: the story of a distributed hash table: the path of its slowest lookup, on the ring of identifiers.
#include <algorithm>

#include "explain/html/story/family.hpp"
#include "explain/html/story/story_lines.hpp"
#include "protocols/overlays/ports.hpp"

namespace faultline::explain::families {
namespace {

double place_on_ring(ProcessId p) { return static_cast<double>(peer_overlay::id_of(p)) * 0x1p-64; }

/// The client, the processes through which the lookup caused its result, and the owner. A timeout hides the process
/// that did not respond, because only the client's timer is a cause.
std::vector<ProcessId> path_of(const ToldRun& run, const ClientOperation& lookup, ProcessId owner) {
  std::vector<ProcessId> path;
  for (std::size_t at = lookup.answer; at != RunLog::no_event && at > lookup.request; at = run.event(at).cause)
    if (run.event(at).kind == Kind::Deliver && run.event(at).process != lookup.client)
      path.push_back(run.event(at).process);
  path.push_back(lookup.client);
  std::ranges::reverse(path);
  path.erase(std::ranges::unique(path).begin(), path.end());
  const auto reached = std::find(path.begin() + 1, path.end(), owner);  // later queries only confirm it
  path.erase(reached, path.end());
  path.push_back(owner);
  return path;
}

}  // namespace

Chapter tell_lookups(const ToldRun& run) {
  constexpr std::uint32_t most_places = 256;
  const auto& operations = run.measured.operations;
  if (!run.has_indication(type_of<KeyLookup::Found>) || operations.empty()) return {};
  const auto is_logged = [&](const ClientOperation& o) { return o.is_answered() && o.answer < run.log.events.size(); };
  const ClientOperation& slowest = *std::ranges::max_element(operations, {}, [&](const ClientOperation& o) {
    return is_logged(o) ? o.latency() - o.waited : Duration::min();
  });
  KeyLookup::Found found{};
  std::string allowed;
  const auto body = is_logged(slowest) ? json::parse(run.body(slowest.answer)) : std::nullopt;
  if (!body || !json::get(*body, found, allowed)) return {};

  StoryLine line = run.line_at(slowest.request, "The slowest lookup led from " + run.name(slowest.client) + " to " +
                                                    run.name(found.owner) + ":");
  run.mark(line, line.at, slowest.ended, "the lookup: " + story_lines::length(slowest.ended - line.at));
  StoryRing& ring = line.ring.emplace();
  for (std::uint32_t p = 0; p < std::min(run.loaded.scenario.processes.members(), most_places); ++p)
    ring.places.push_back(place_on_ring(ProcessId{p}));
  for (const ProcessId p : path_of(run, slowest, found.owner)) ring.path.emplace_back(p, place_on_ring(p));
  return {.lines = {std::move(line)}};
}

}  // namespace faultline::explain::families
