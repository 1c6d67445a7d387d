#include "check/history/etcd_model.hpp"

#include <limits>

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

/// All changes of a transaction have one new revision.
Value run_transaction(EtcdStore& store, const Value& transaction, bool with_versions) {
  const bool succeeds = std::ranges::all_of(etcd_parts(etcd_part(transaction, 0)),
                                            [&](const Value& condition) { return meets_condition(store, condition); });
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

}  // namespace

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
  if (o.function == "grant") {
    leases.insert(lease);
    return Value(revision);
  }
  leases.erase(lease);
  if (std::erase_if(keys, [&](const auto& entry) { return entry.second.lease == lease; }) > 0) ++revision;
  return Value(revision);
}

}  // namespace faultline::history
