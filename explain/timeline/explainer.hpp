// explainer.hpp: the part of a system under test that timelines and the HTML report use.
#pragma once
#include "explain/timeline/timeline.hpp"
#include "explain/violation/notes.hpp"
#include "run/system/system_under_test.hpp"

namespace faultline::explain {

class EventColumns;

/// The base class explains actors, by their messages and states.
class Explainer {
 public:
  virtual ~Explainer() = default;
  /// Chooses what the log keeps, before the run.
  virtual void prepare_log(const Scenario& /*scenario*/, RunLog& /*log*/) const {}
  /// Adds the entries besides faults, crashes, leader changes and violations.
  virtual void add_entries(const Run&, Timeline&) const;
  /// Lists everything that happens, in order. Any of these steps may be the decisive one (decisive_step.hpp).
  virtual Timeline list_steps(const Run&) const;
  /// Gives some of these steps their text, unless they have it.
  virtual void word_steps(const Run&, Timeline& steps) const;
  /// The sections of a maintainer's report on what was tested, in Markdown.
  virtual std::string describe_setup(const Run&) const;
  /// Finds the facts in the trace that bear on a violation.
  virtual violation::Notes find_notes(const violation::ViolatedRun&, const Finding& violated) const;
  /// Changes the document that explain/html/web/data.js reads.
  virtual void extend_page(const MachineNames& /*names*/, const RunLog& /*log*/, nlohmann::ordered_json& /*document*/,
                           EventColumns& /*events*/) const {}
};

const Explainer& explainer_of(const SystemUnderTest&);

}  // namespace faultline::explain
