#include "check/judge/expected.hpp"

#include <algorithm>
#include <ranges>

#include "check/judge/judge.hpp"
#include "check/judge/mark_findings.hpp"
#include "check/judge/progress.hpp"
#include "check/judge/signature.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

bool is_outermost(const Finding& f) { return f.module.empty(); }

/// Returns the findings that a name means. expected.hpp describes the names.
std::vector<const Finding*> find_named(std::string_view name, std::span<const Finding> findings) {
  std::vector<const Finding*> outermost, others;
  for (const Finding& f : findings) {
    const bool is_lack_of_progress = is_outermost(f) && f.reason == Reason::NoProgress;
    if (f.check == name || (is_lack_of_progress && name == progress_property.check))
      (is_outermost(f) ? outermost : others).push_back(&f);
    else if (f.module + "." + f.check == name || path_of_property(f) == name) others.push_back(&f);
  }
  return outermost.empty() ? others : outermost;
}

Verdict worst(const std::vector<const Finding*>& findings) {
  Verdict worst = Verdict::Ok;
  for (const Finding* f : findings) {
    if (f->verdict == Verdict::Violated) return Verdict::Violated;
    if (f->verdict == Verdict::Inconclusive) worst = Verdict::Inconclusive;
  }
  return worst;
}

std::string differs(std::string_view what, Verdict is, Verdict should) {
  return std::string(what) + " is " + std::string(name_of(is)) + ", expected " + std::string(name_of(should));
}

bool is_promised(const Finding& f) { return is_outermost(f) && !f.port.empty(); }

bool has_promise_with(Verdict wanted, std::span<const Finding> findings) {
  return std::ranges::any_of(findings, [&](const Finding& f) { return is_promised(f) && f.verdict == wanted; });
}

std::string advice_to_add(const std::string& text, std::string_view key) {
  return "; to accept that, add " + text + " to \"" + std::string(key) + R"(" in "expect")";
}

std::string entry_in_properties(const Finding& f) {
  return json_text::quote(path_of_property(f)) + ": \"" + std::string(name_of(f.verdict)) + '"';
}

/// A scenario cannot have FAILURE in "properties", because no module has it.
bool needs_signature(const Finding& f) { return f.check == "FAILURE"; }

/// The value of "expect" that names all violations of the run.
std::string expectation_of_violations(std::span<const Finding> findings) {
  std::set<std::string> properties, signatures;
  for (const Finding& f : findings) {
    if (f.verdict != Verdict::Violated) continue;
    if (needs_signature(f)) signatures.insert(json_text::quote(signatures_of(f).front()));
    else properties.insert(entry_in_properties(f));
  }
  const auto listed = [](const std::set<std::string>& items) {
    return items | std::views::join_with(std::string_view(", ")) | std::ranges::to<std::string>();
  };
  return R"({"verdict": "violated")" + (properties.empty() ? "" : R"(, "properties": {)" + listed(properties) + "}") +
         (signatures.empty() ? "" : R"(, "signatures": [)" + listed(signatures) + "]") + "}";
}

/// For a file that names neither a property nor a signature.
std::optional<std::string> difference_of_run(Verdict should, std::span<const Finding> findings) {
  const Verdict is = verdict(findings);
  if (is == Verdict::Violated && should != Verdict::Ok) {
    std::set<std::string> violated;
    for (const Finding& f : findings)
      if (f.verdict == Verdict::Violated) violated.insert(path_of_property(f));
    if (is == should && violated.size() == 1) return {};
    return (is == should ? std::to_string(violated.size()) + " properties are violated, expected one"
                         : differs("the run", is, should)) +
           R"(; to accept that, set "expect" to )" + expectation_of_violations(findings);
  }
  const bool has_gap = is == Verdict::Ok && has_promise_with(Verdict::Inconclusive, findings);
  if (is == should || (has_gap && should == Verdict::Inconclusive)) return {};
  return differs("the run", is, should);
}

/// Adds the differences of the properties that the file names, and returns their findings.
std::vector<const Finding*> compare_named_properties(const Expect& expect, std::span<const Finding> findings,
                                                     std::vector<std::string>& all) {
  std::vector<const Finding*> named;
  for (const auto& [name, should] : expect.properties) {
    const auto meant = find_named(name, findings);
    if (meant.empty() && name == progress_property.check) {  // this finding exists only if there is no progress
      if (should != Verdict::Ok) all.push_back(differs(name, Verdict::Ok, should));
    } else if (meant.empty() && is_check_of_marks(name)) {  // no `always` was evaluated, or no `unreachable` reached
      const Verdict is = name == check_of(MarkKind::Always) ? Verdict::Inconclusive : Verdict::Ok;
      if (should != is) all.push_back(differs(name, is, should));
    } else if (meant.empty()) all.push_back("no module has a property " + name);
    else if (auto is = worst(meant); is != should) all.push_back(differs(name, is, should));
    named.insert(named.end(), meant.begin(), meant.end());
  }
  return named;
}

/// Adds each violation of the finding that the file does not name. `is_named` says that "properties" has the finding.
void compare_violations(const Expect& expect, const Finding& f, bool is_named, std::vector<std::string>& all) {
  const bool has_signature =
      std::ranges::any_of(expect.signatures, [&](const std::string& saved) { return is_signature_of(saved, f); });
  if (is_named && !has_signature) return;
  if (!has_signature && !needs_signature(f))
    return all.push_back(path_of_property(f) + " is violated" + advice_to_add(entry_in_properties(f), "properties"));
  for (const std::string& signature : signatures_of(f))
    if (!std::ranges::contains(expect.signatures, signature))
      all.push_back(path_of_property(f) + (has_signature ? " is violated for another cause" : " is violated") +
                    advice_to_add(json_text::quote(signature), "signatures"));
}

/// Adds the properties that are checked for all instances of a field together, which exist only during a run.
void add_names_of_families(const Layer& layer, const std::string& place, std::set<std::string>& names) {
  for (const PartInfo& part : layer.algorithm->parts) {
    const Layer* const below = layer.parts[part.index];
    if (below == nullptr) continue;
    const std::string path = place + "." + std::string(part.field);
    if (!part.key) add_names_of_families(*below, path, names);
    else if (scope_of_checker(below->algorithm->port->name) == Scope::Family)
      for (const Property& property : below->algorithm->port->properties)
        names.insert(path + "." + std::string(property.check));
  }
}

}  // namespace

std::string_view name_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::Ok:
      return "ok";
    case Verdict::Violated:
      return "violated";
    case Verdict::Inconclusive:
      return "inconclusive";
  }
  return "?";
}

std::vector<std::string> surprises(const Expect& expect, std::span<const Finding> findings) {
  std::vector<std::string> all;
  if (expect.properties.empty() && expect.signatures.empty()) {
    if (auto difference = difference_of_run(expect.verdict, findings)) all.push_back(*std::move(difference));
    return all;
  }
  const std::vector<const Finding*> named = compare_named_properties(expect, findings, all);
  const bool are_named_as_expected = all.empty();
  const bool may_have_gaps = expect.verdict == Verdict::Ok && has_promise_with(Verdict::Ok, findings);
  for (const Finding& f : findings) {
    const bool is_named = std::ranges::contains(named, &f);
    const bool follows_verdict = !is_named && is_promised(f) && expect.verdict != Verdict::Violated &&
                                 !(may_have_gaps && f.reason == Reason::NotExercised);
    if (f.verdict == Verdict::Violated) compare_violations(expect, f, is_named, all);
    else if (follows_verdict && f.verdict != expect.verdict)
      all.push_back(differs(f.check, f.verdict, expect.verdict) + advice_to_add(entry_in_properties(f), "properties"));
  }
  if (are_named_as_expected && !expect.signatures.empty() &&
      !std::ranges::contains(signatures_of(findings), expect.signatures.front()))
    all.push_back("the saved violation " + json_text::quote(expect.signatures.front()) + " did not occur");
  std::set<std::string> seen;  // instances of a module have the same sentence
  std::erase_if(all, [&](const std::string& sentence) { return !seen.insert(sentence).second; });
  return all;
}

bool expects_violation(const Expect& expect) {
  return expect.verdict == Verdict::Violated || !expect.signatures.empty() ||
         std::ranges::contains(expect.properties | std::views::values, Verdict::Violated);
}

Expect expect_violation(const Deployment& deployment, const std::string& module, const std::string& check) {
  Expect expect{Verdict::Violated, {}};
  const auto names = property_names(deployment);
  const std::string exact = module.empty() ? check : module + "." + check;
  for (const std::string& name : {exact, check})
    if (expect.properties.empty() && names.contains(name)) expect.properties.emplace(name, Verdict::Violated);
  return expect;
}

std::set<std::string> property_names(const Deployment& deployment) {
  RunFacts nothing;
  nothing.processes = 1;
  nothing.correct = {true};
  nothing.crashed = {false};
  std::set<std::string> names;
  for (const Finding& f : Judge(deployment, 1).finish(nothing)) {
    names.insert(f.check);
    if (!is_outermost(f)) names.insert(f.module + "." + f.check);
  }
  for (const auto& [_, layer] : deployment.main()->layers())  // instances exist only during a run
    for (const Property& property : layer.algorithm->port->properties) names.emplace(property.check);
  const Layer& root = deployment.main()->root();
  add_names_of_families(root, std::string(root.algorithm->name), names);
  names.emplace(progress_property.check);
  for (const MarkKind kind : {MarkKind::Always, MarkKind::Unreachable}) names.emplace(check_of(kind));
  return names;
}

bool is_saved_failure(const Scenario& s) { return expects_violation(s.expect) || s.unconfirmed; }

}  // namespace faultline
