// family.hpp: the part of a story that belongs to one family of protocols. A family is known by its port or by what
// was measured, and never by the name of an algorithm. So a user's own protocol gets the story of its port.
#pragma once
#include "explain/html/story/page_story.hpp"

namespace faultline::explain::families {

/// A measured run, and what all families need to tell it.
struct ToldRun {
  const Loaded& loaded;
  const RunResult& result;
  const Measurements& measured;
  const RunLog& log;

  /// The port of the outermost module.
  const PortInfo& port() const;
  bool has_indication(const Type&) const;
  /// Each process asks once and gets one result, as in a consensus, but not as in a broadcast.
  bool has_one_result() const;
  /// The processes that run the protocol and do not lie.
  std::vector<ProcessId> honest() const;
  bool is_down(ProcessId, Time) const;
  bool has_crashed(ProcessId p) const { return measured.last_crash.contains(p); }
  /// The requests or the indications of processes that do not lie, as positions in the log.
  std::vector<std::size_t> events_of(Kind) const;
  const RunLog::Event& event(std::size_t position) const { return log.events[position]; }
  /// The content of an event as JSON. A very long one is cut, and is then a JSON string.
  std::string_view body(std::size_t position) const;
  /// "process 3"
  std::string name(ProcessId) const;
  /// "process 3", "processes 1, 2 and 4", "processes 0 to 4", or "processes 1, 2, 3, 4, 5 and 12 more"
  std::string names(const std::vector<ProcessId>&) const;
  /// A sentence about an event. The diagram shows the time around it.
  StoryLine line_at(std::size_t position, std::string text) const;
  /// Marks a time in the diagram of the sentence, and shows all of it.
  void mark(StoryLine&, Time from, Time to, const std::string& text) const;
};

/// What a family tells. It is empty if the run is not of this family.
struct Chapter {
  std::string headline{};
  std::vector<StoryLine> lines{};
  std::optional<std::size_t> opening{};  ///< the event of the sentence that the headline is about
  bool is_before_outage = false;         ///< the headline says more than the time in which no client was answered
};

/// When the clients began. Nothing if there are none, or if each process asks once.
std::optional<StoryLine> tell_first_request(const ToldRun&);

Chapter tell_replicas(const ToldRun&);
Chapter tell_stale_reads(const ToldRun&);
Chapter tell_spreading(const ToldRun&);
Chapter tell_decisions(const ToldRun&);
Chapter tell_suspicions(const ToldRun&);
Chapter tell_regions(const ToldRun&);
Chapter tell_lookups(const ToldRun&);
Chapter tell_metrics(const ToldRun&);
Chapter tell_requests(const ToldRun&);
Chapter tell_outputs(const ToldRun&);

/// The sentences of all families, and the headline of the first family that has one.
Chapter tell_families(const ToldRun&);

}  // namespace faultline::explain::families
