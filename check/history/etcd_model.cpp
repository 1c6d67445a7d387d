#include "check/history/etcd_model.hpp"

#include <limits>
#include <tuple>

namespace faultline::history {
namespace {

// A part that is missing counts as empty, nil or 0.
const Value::List& etcd_parts(const Value& value) {
  static const Value::List none;
  const auto* list = value.as<Value::List>();
  return list ? *list : none;
}
const Value& etcd_part(const Value& value, std::size_t i) {
  static const Value nil;
  return i < etcd_parts(value).size() ? etcd_parts(value)[i] : nil;
}
std::int64_t etcd_number(const Value& value) {
  const auto* number = value.as<std::int64_t>();
  return number ? *number : 0;
}

/// Whether a result has an entry without version.
bool lacks_versions(const Value& result) {
  if (etcd_part(result, 0).as<std::string>()) return etcd_parts(result).size() == 3;
  return std::ranges::any_of(etcd_parts(result), lacks_versions);
}

/// `first` is the place of the start among the parts of `range`. The end and the limit follow it.
Value read_range(const EtcdStore& store, const Value& range, std::size_t first, bool with_versions) {
  const Value &start = etcd_part(range, first), &end = etcd_part(range, first + 1);
  const std::int64_t limit = etcd_number(etcd_part(range, first + 2));
  const bool is_one_key = end == Value(""), has_no_end = end == Value(std::string(1, '\0'));
  Value::List entries;
  std::int64_t count = 0;
  for (auto at = store.keys.lower_bound(start); at != store.keys.end(); ++at) {
    if (is_one_key ? at->first != start : !has_no_end && at->first >= end) break;
    ++count;
    if (limit > 0 && count > limit) continue;
    Value::List entry{at->first, at->second.value, at->second.revision};
    if (with_versions) entry.emplace_back(at->second.version);
    entries.emplace_back(std::move(entry));
  }
  return Value::List{count, std::move(entries)};
}

bool meets_condition(const EtcdStore& store, const Value& condition) {
  const auto at = store.keys.find(etcd_part(condition, 1));
  const std::int64_t expected = etcd_number(etcd_part(condition, 2));
  if (at == store.keys.end()) return expected == 0;
  return expected == (etcd_part(condition, 0) == Value("version") ? at->second.version : at->second.revision);
}

bool meets_conditions(const EtcdStore& store, const Value& transaction) {
  return std::ranges::all_of(etcd_parts(etcd_part(transaction, 0)),
                             [&](const Value& condition) { return meets_condition(store, condition); });
}

std::int64_t told_revision(const Value& result) {
  return etcd_number(result.as<Value::List>() ? etcd_part(result, 0) : result);
}

/// The keys and values that a transaction may put.
std::set<std::pair<Value, Value>> possible_puts(const Operation& o) {
  std::set<std::pair<Value, Value>> puts;
  for (const std::size_t branch : {1U, 2U})
    for (const Value& step : etcd_parts(etcd_part(o.argument, branch)))
      if (etcd_part(step, 0) == Value("put")) puts.emplace(etcd_part(step, 1), etcd_part(step, 2));
  return puts;
}

/// All changes of a transaction have one new revision.
Value run_transaction(EtcdStore& store, const Value& transaction, bool with_versions) {
  const bool succeeds = meets_conditions(store, transaction);
  const std::int64_t next = store.revision + 1;
  Value::List results;
  for (const Value& step : etcd_parts(etcd_part(transaction, succeeds ? 1 : 2))) {
    const Value &what = etcd_part(step, 0), &key = etcd_part(step, 1);
    if (what == Value("range")) {
      results.push_back(read_range(store, step, 1, with_versions));
    } else if (what == Value("delete")) {
      const std::size_t deleted = store.keys.erase(key);
      if (deleted > 0) store.revision = next;
      results.emplace_back(deleted);
    } else {
      results.emplace_back(0);
      const std::int64_t lease = etcd_number(etcd_part(step, 3));
      if (lease != 0 && !store.leases.contains(lease)) continue;
      EtcdStore::Stored& stored = store.keys[key];
      stored = {etcd_part(step, 2), next, stored.version + 1, lease};
      store.revision = next;
    }
  }
  return Value::List{store.revision, succeeds, std::move(results)};
}

Value revoke_lease(EtcdStore& store, std::int64_t lease) {
  store.leases.erase(lease);
  if (std::erase_if(store.keys, [&](const auto& entry) { return entry.second.lease == lease; }) > 0) ++store.revision;
  return store.revision;
}

/// What the answers of a history say about its revisions.
struct ToldRevisions {
  std::int64_t latest = 0;
  std::set<std::int64_t> answered;                           ///< made by a transaction that has an answer
  std::set<std::tuple<Value, Value, std::int64_t>> entries;  ///< key, value and revision that somebody read

  void add(const Operation& o) {
    const std::int64_t revision = told_revision(o.result);
    latest = std::max(latest, revision);
    add_entries(o.result);
    if (o.function != "transaction") return;
    const auto& steps = etcd_parts(etcd_part(o.argument, etcd_part(o.result, 1) == Value(true) ? 1 : 2));
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const bool puts = etcd_part(steps[i], 0) == Value("put") && etcd_number(etcd_part(steps[i], 3)) == 0;
      if (puts || etcd_part(etcd_part(o.result, 2), i) == Value(1)) answered.insert(revision);
    }
  }
  void add_entries(const Value& part) {
    if (etcd_part(part, 0).as<std::string>())
      entries.emplace(etcd_part(part, 0), etcd_part(part, 1), etcd_number(etcd_part(part, 2)));
    else
      for (const Value& inner : etcd_parts(part)) add_entries(inner);
  }
  /// The ranges of revisions of which nobody knows what made them.
  Value::List gaps() const {
    std::set<std::int64_t> known = answered;
    for (const auto& entry : entries) known.insert(std::get<2>(entry));
    known.insert(latest);
    Value::List ranges;
    std::int64_t last = 1;
    for (const std::int64_t revision : known) {
      if (revision <= last || revision > latest) continue;
      const std::int64_t end = revision == latest && !answered.contains(latest) ? revision : revision - 1;
      if (end > last) ranges.emplace_back(Value::List{last + 1, end});
      last = revision;
    }
    return ranges;
  }
  /// The revisions at which somebody read this key with this value, as ranges.
  Value::List ranges_of(const Value& key, const Value& value) const {
    Value::List ranges;
    for (auto at = entries.lower_bound({key, value, 0}); at != entries.end(); ++at) {
      const auto& [read_key, read_value, revision] = *at;
      if (read_key != key || read_value != value) break;
      if (!answered.contains(revision)) ranges.emplace_back(Value::List{revision, revision});
    }
    return ranges;
  }
};

}  // namespace

void narrow_unanswered_requests(History& history) {
  ToldRevisions told;
  std::map<std::pair<Value, Value>, std::size_t> writers;
  for (const Operation& o : history.operations) {
    if (o.outcome == Outcome::Returned) told.add(o);
    for (const auto& put : possible_puts(o)) ++writers[put];
  }
  const Value::List gaps = told.gaps();
  std::size_t room = 1'000'000;  // for ranges, because each operation has a copy
  for (Operation& o : history.operations) {
    if (o.outcome != Outcome::Unknown || o.function != "transaction") continue;
    Value::List ranges;
    bool was_read = false;  // then it made the revision of what was read
    for (const auto& put : possible_puts(o)) {
      const Value::List read = told.ranges_of(put.first, put.second);
      ranges.insert(ranges.end(), read.begin(), read.end());
      was_read = was_read || (!read.empty() && writers[put] == 1);
    }
    if (!was_read) ranges.insert(ranges.end(), gaps.begin(), gaps.end());
    if (ranges.size() > room) return;
    room -= ranges.size();
    o.result = std::move(ranges);
  }
}

bool EtcdStore::start(const Value& first, const Value&) {
  revision = etcd_number(first);
  return revision > 0 && revision < std::numeric_limits<std::int64_t>::max() / 2;
}

std::optional<Value> EtcdStore::apply(const Operation& o) {
  const bool with_versions = !lacks_versions(o.result);
  if (o.function == "range") return Value(Value::List{revision, read_range(*this, o.argument, 0, with_versions)});
  if (o.function == "transaction") return run_transaction(*this, o.argument, with_versions);
  const std::int64_t lease = etcd_number(o.argument);
  if (lease == 0) return Value(revision);  // a grant without answer, whose lease nobody knows
  if (o.function == "revoke") return revoke_lease(*this, lease);
  leases.insert(lease);
  return Value(revision);
}

bool EtcdStore::is_worth_trying(const Operation& o) const {
  if (o.outcome == Outcome::Returned) {
    const std::int64_t told = told_revision(o.result);
    return told == revision || (told == revision + 1 && o.function != "range");
  }
  if (o.function != "transaction") return true;
  const auto has_next = [&](const Value& range) {
    return etcd_number(etcd_part(range, 0)) <= revision + 1 && revision < etcd_number(etcd_part(range, 1));
  };
  if (!o.result.nil() && std::ranges::none_of(etcd_parts(o.result), has_next)) return false;
  return std::ranges::any_of(etcd_parts(etcd_part(o.argument, meets_conditions(*this, o.argument) ? 1 : 2)),
                             [](const Value& step) { return etcd_part(step, 0) != Value("range"); });
}

}  // namespace faultline::history
