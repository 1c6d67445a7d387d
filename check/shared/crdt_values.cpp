#include "check/shared/crdt_values.hpp"

#include "check/goals.hpp"

namespace faultline::crdt {
namespace {

/// The specification that this algorithm declares, or one below it.
std::optional<CrdtSpecification> declared_by(const Layer& layer) {
  const auto declared = declared_specifications().find(layer.algorithm->name);
  if (declared != declared_specifications().end()) return declared->second;
  for (const Layer* part : layer.parts)
    if (const auto below = part ? declared_by(*part) : std::nullopt) return below;
  return {};
}

constexpr const char* unknown_request = "a replica has seen an update whose request is not known";

}  // namespace

void ValueJudge::request(const Observation& o, const Payload& command) {
  if (!is_over_) clients_[index(o.process)].waiting.push_back({.command = command, .at = o.at});
}

void ValueJudge::crash(ProcessId p) {
  Client& client = clients_[index(p)];
  client.may_lack_own = true;
  client.interrupted.insert(client.interrupted.end(), client.waiting.begin(), client.waiting.end());
  client.waiting.clear();
}

void ValueJudge::forget() {
  for (std::uint32_t origin = 0; origin < clients_.size(); ++origin) {
    auto& updates = clients_[origin].updates;
    std::uint64_t seen_by_all = updates.last();
    for (std::uint32_t p = 0; p < views_.size(); ++p)
      if (!forgetting_.is_gone(ProcessId{p}))
        seen_by_all = std::min(seen_by_all, number_of(views_[p].seen, ProcessId{origin}));
    updates.forget_before(std::max(seen_by_all, updates.first()));
  }
}

std::size_t ValueJudge::count_kept_updates() const {
  std::size_t count = 0;
  for (const Client& client : clients_) count += client.updates.size() - 1;
  return count;
}

void ValueJudge::changed(const Observation& o, const ConvergentObject::Changed& e) {
  if (is_over_ || (family_ == Family::Unknown && !choose_model(o, e.value))) return;
  if (gives_number_twice(o, number_of(e.seen, o.process))) return;
  Client& client = clients_[index(o.process)];
  if (number_of(e.seen, o.process) >= client.updates.last()) client.may_lack_own = false;
  View& view = views_[index(o.process)];
  if (!includes(e.seen, view.seen)) view = {};  // the process has lost its state
  for (const auto& [origin, number] : e.seen)
    if (origin != o.process && number > 0 && !number_interrupted(origin, number)) return;
  const auto& updates = client.updates;
  const std::uint64_t known = updates.last();
  const VersionVector before = view.seen;
  if (!number_waiting(o.process, e.seen) || !advance(view, e.seen)) return;
  const bool is_only_own = updates.last() == known + 1 && includes(before, updates.back()->past);
  tally_.judged("VALUE");
  const auto expected = problem(view, e.value, is_only_own ? updates.back().get() : nullptr);
  if (!expected) return;
  is_over_ = true;
  tally_.broken("VALUE", o.record, [&] {
    return Violation{.code = "wrong-value",
                     .text = "{} had the value {} at {}, but the updates that it had seen yield {}",
                     .values = {o.process, show(e.value), o.at, *expected},
                     .omits_types = true};
  });
}

bool ValueJudge::choose_model(const Observation& o, const Payload& value) {
  const auto declared = o.module ? declared_by(o.module->layer()) : std::nullopt;
  if (declared == CrdtSpecification::Own) return give_up("the data type has its own specification");
  specifications_ = KeyModel::specifications_for(value);
  if (!specifications_.empty()) family_ = Family::Keys;
  else if (SumModel::is_value(value)) family_ = Family::Counter;
  else if (value.is<Document::Value>()) family_ = Family::Text;
  else return give_up("no specification is known for the values of this data type");
  if (declared) specifications_ = {*declared};
  return true;
}

/// A process that has lost its state counts its updates again. All replicas then take two updates for one.
bool ValueJudge::gives_number_twice(const Observation& o, std::uint64_t number) {
  Client& client = clients_[index(o.process)];
  if (!client.may_lack_own || client.waiting.empty()) return false;
  const bool may_be_merge = client.waiting.back().at != o.at;  // which brings back its old updates
  if (may_be_merge || number == 0 || number > client.updates.last()) return false;
  if (is_forgotten(client, number)) return true;
  is_over_ = true;
  tally_.judged("VALUE");
  tally_.broken("VALUE", o.record, [&] {
    return Violation{"number-given-twice",
                     "{} assigned the number {} to its update at {}, and had lost its update of {} with this number",
                     {o.process, number, o.at, client.updates[number]->at}};
  });
  return true;
}

/// Gives the numbers up to `number` to requests that a crash has interrupted, if they are not given yet.
bool ValueJudge::number_interrupted(ProcessId origin, std::uint64_t number) {
  Client& client = clients_[index(origin)];
  if (number <= client.updates.last()) return true;
  if (number - client.updates.last() != client.interrupted.size()) return give_up(unknown_request);
  for (Update& update : std::exchange(client.interrupted, {})) {
    add_update(origin, std::move(update));
    if (family_ == Family::Text) return give_up("a crash has hidden the text after an edit");
    if (!advance(views_[index(origin)], {{origin, client.updates.last()}})) return false;
  }
  return true;
}

/// Gives the new numbers in `seen`, which `origin` has indicated, to the requests of `origin`.
bool ValueJudge::number_waiting(ProcessId origin, VersionVector seen) {
  Client& client = clients_[index(origin)];
  const std::uint64_t last = number_of(seen, origin);
  if (last > client.waiting.size() && !number_interrupted(origin, last - client.waiting.size())) return false;
  View& view = views_[index(origin)];
  for (bool is_first = true; client.updates.last() < last; is_first = false) {
    seen[origin] = client.updates.last();
    if (family_ == Family::Text && !(is_first && includes(view.seen, seen)))
      return give_up("a process has edited a text that it had not indicated");
    if (!advance(view, seen)) return false;
    add_update(origin, std::move(client.waiting.front()));
    client.waiting.pop_front();
    client.interrupted.clear();
  }
  return true;
}

/// Gives the update the next number. Its past is what the view of its origin has seen.
void ValueJudge::add_update(ProcessId origin, Update update) {
  auto& updates = clients_[index(origin)].updates;
  const View& view = views_[index(origin)];
  update.origin = origin;
  update.number = updates.last() + 1;
  update.past = view.seen;
  if (family_ == Family::Text) view.text.describe(update);
  else update.has_target = view.keys.has_had(update.command);
  updates.push_back(std::make_shared<const Update>(std::move(update)));
}

/// Adds the updates in `seen` that the view lacks.
bool ValueJudge::advance(View& view, const VersionVector& seen) {
  for (const auto& [origin, last] : seen) {
    for (std::uint64_t n = number_of(view.seen, origin); n < last; ++n) {
      if (is_forgotten(clients_[index(origin)], n + 1)) return false;
      const std::shared_ptr<const Update>& update = clients_[index(origin)].updates[n + 1];
      const bool is_known = family_ == Family::Counter ? view.sum.add(*update)
                            : family_ == Family::Keys  ? view.keys.add(update)
                                                       : view.text.add(*update);
      if (!is_known) return give_up("no specification is known for the commands of this data type");
      view.seen[origin] = n + 1;
    }
  }
  return true;
}

std::optional<std::string> ValueJudge::problem(View& view, const Payload& value, const Update* own) {
  if (family_ == Family::Counter) return view.sum.problem(value);
  if (family_ == Family::Text) return view.text.problem(value.as<Document::Value>().value_or(Document::Value{}), own);
  std::optional<std::string> first;
  std::erase_if(specifications_, [&](CrdtSpecification specification) {
    const auto wrong = view.keys.problem(value, specification);
    if (!first) first = wrong;
    return wrong.has_value();
  });
  return specifications_.empty() ? first : std::nullopt;
}

bool ValueJudge::is_forgotten(const Client& client, std::uint64_t number) {
  if (number > client.updates.first()) return false;
  is_over_ = true;
  forgetting_.note_surprise();
  tally_.open("VALUE", Reason::Undecided, [] { return "the checker has discarded an update that it needs"; });
  return true;
}

bool ValueJudge::give_up(const char* why) {
  is_over_ = true;
  tally_.open("VALUE", Reason::NotExercised, [&] { return std::string(why); });
  return false;
}

}  // namespace faultline::crdt
