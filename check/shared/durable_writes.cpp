#include "check/shared/durable_writes.hpp"

#include "check/goals.hpp"

namespace faultline {

void DurableWrites::Cover::add(const Write& write) {
  if (write.is_timed) last_answer = std::max(last_answer, write.answered);
  else raise_to(past, write.past);
}
bool DurableWrites::Cover::has(const Write& write) const {
  return last_answer > write.began || number_of(past, write.by) >= number_of(write.past, write.by);
}

const DurableWrites::Write* DurableWrites::find(const Key& key, const Version& version) {
  const auto place = key.places.find(version);
  if (place != key.places.end()) return &key.writes.at(place->second);
  forgetting_.note_surprise();
  return nullptr;
}

/// The writes that every replica has or has replaced. None while a replica is down, because its disk may be behind its
/// last report.
VersionVector DurableWrites::replaced_everywhere(const Key& key) const {
  std::map<ProcessId, VersionVector> at;
  for (const ProcessId replica : key.replicas) at.try_emplace(replica);
  for (const auto& [process, versions] : key.data) at[process] = writes_in(versions);
  for (const auto& [place, processes] : key.dropped)
    for (const ProcessId process : processes) raise_to(at[process], key.writes.at(place).version.first);
  if (at.empty()) return {};
  VersionVector common = at.begin()->second;
  for (const auto& [process, writes] : at) {
    if (down_.contains(process)) return {};
    for (auto& [writer, number] : common) number = std::min(number, number_of(writes, writer));
  }
  return common;
}

void DurableWrites::forget() {
  const std::size_t before = std::exchange(current_, 0);
  for (auto& [_, key] : keys_) current_ += forget(key);
  forgetting_.note_kept(before, current_);
}

/// Forgets the writes that are obsolete for the second time, because messages may still carry those that have just
/// become so. Returns the number of writes that are not obsolete.
std::size_t DurableWrites::forget(Key& key) const {
  const VersionVector replaced = replaced_everywhere(key);
  std::set<Version> held;
  for (const auto* all : {&key.data, &key.hints})
    for (const auto& [_, versions] : *all) held.insert(versions.begin(), versions.end());
  std::size_t current = 0;
  for (auto next = key.writes.begin(); next != key.writes.end();) {
    const auto entry = next++;
    auto& [place, write] = *entry;
    const bool is_needed =
        key.last.at(write.by) == place || key.dropped.contains(place) || held.contains(write.version);
    const bool is_obsolete = !is_needed && includes(replaced, write.version.first);
    const bool was_obsolete = std::exchange(write.was_obsolete, is_obsolete);
    if (!is_obsolete) ++current;
    if (!is_obsolete || !was_obsolete) continue;
    const auto known = key.places.find(write.version);
    if (known != key.places.end() && known->second == place) key.places.erase(known);
    if (write.answered != never) {
      ++key.forgotten;
      Write& last = key.last_forgotten.try_emplace(write.by, write).first->second;
      if (last.began < write.began) last = write;
    }
    key.writes.erase(entry);
  }
  return current;
}

void DurableWrites::see(const Observation& o) {
  ++events_;
  if (auto* e = o.as<StoreReport::Began>()) {
    began(o, *e);
  } else if (auto* e = o.as<StoreReport::Put>()) {
    Key& key = keys_[e->key];
    key.replicas = e->replicas;
    if (!key.last.contains(o.process)) return;
    Write& write = key.writes.at(key.last[o.process]);
    write.answered = events_;
    write.at = o.at;
    write.record = o.record;
  } else if (auto* e = o.as<StoreReport::Got>()) {
    Key& key = keys_[e->key];
    for (const auto& version : e->versions)
      if (const Write* write = find(key, version)) raise_to(key.known[o.process], write->past);
    judge_return(o, e->key, e->versions, true);
  } else if (auto* e = o.as<StoreReport::Has>()) {
    keys_[e->key].data[o.process] = e->versions;
    judge_return(o, e->key, e->versions, false);
  } else if (auto* e = o.as<StoreReport::Hinted>()) {
    keys_[e->key].hints[o.process] = e->versions;
  } else if (auto* e = o.as<StoreReport::Dropped>()) {
    Key& key = keys_[e->key];
    for (const auto& tombstone : e->tombstones)
      if (find(key, tombstone)) key.dropped[key.places.at(tombstone)].insert(o.process);
  } else if (o.as<StoreReport::Started>()) {
    down_.erase(o.process);
    for (auto& [_, key] : keys_) {
      key.data.erase(o.process);
      key.hints.erase(o.process);
    }
  }
}

void DurableWrites::began(const Observation& o, const StoreReport::Began& e) {
  Key& key = keys_[e.key];
  VersionVector& known = key.known[o.process];
  ++known[o.process];
  const Version version{e.writes, e.text};
  const std::size_t place = next_place_++;
  key.places[version] = key.last[o.process] = place;
  key.writes.emplace(
      place, Write{.version = version, .by = o.process, .past = known, .is_timed = e.is_timed, .began = events_});
  if (forgetting_.is_due(++current_)) forget();
}

/// A deleted text has returned if a client reads it after a process has dropped the tombstone, or if that process holds
/// it again.
void DurableWrites::judge_return(const Observation& o, const std::string& name, const Versions& versions,
                                 bool is_read) {
  const Key& key = keys_[name];
  for (const auto& [place, processes] : key.dropped) {
    const Write& deletion = key.writes.at(place);
    if (deletion.answered == never || !(is_read || processes.contains(o.process))) continue;
    for (const auto& version : versions) {
      const Write* write = find(key, version);
      if (!write || is_tombstone(version.second) || write->began > deletion.began) continue;
      if (!includes(deletion.version.first, version.first)) continue;
      tally_.broken("DURABLE", o.record, [&] {
        return Violation{"came-back",
                         "{} had the value {} under {} again at {}, which {} had deleted at {}",
                         {o.process, version.second, name, o.at, deletion.by, deletion.at}};
      });
    }
  }
}

void DurableWrites::finish(const RunFacts& run) {
  for (const auto& [name, key] : keys_) judge_key(run, name, key);
}

void DurableWrites::judge_key(const RunFacts& run, const std::string& name, const Key& key) {
  Cover up, anywhere;  // at correct processes, and at all
  for (const auto* held : {&key.data, &key.hints}) {
    for (const auto& [process, versions] : *held) {
      for (const auto& version : versions) {
        const Write* write = find(key, version);
        if (write) anywhere.add(*write);
        if (write && is_correct(run, process)) up.add(*write);
      }
    }
  }
  for (const auto& [place, _] : key.dropped) up.add(key.writes.at(place));  // a tombstone has done its work
  if (key.forgotten > 0) tally_.judged("DURABLE", key.forgotten);
  for (const auto& [_, write] : key.last_forgotten)
    if (!up.has(write)) forgetting_.note_surprise();
  for (const auto& [_, write] : key.writes) {
    if (write.answered == never) continue;
    tally_.judged("DURABLE");
    if (up.has(write)) continue;
    const std::string what = is_tombstone(write.version.second) ? "delete" : "put of " + write.version.second;
    const std::vector<Detail> values{write.by, write.at, what, name};
    if (anywhere.has(write))
      tally_.open("DURABLE", Reason::Blocked, [&] {
        return Violation{"", "{} was told at {} that its {} under {} is done, and only processes that are down have it",
                         values}
            .sentence();
      });
    else
      tally_.broken("DURABLE", write.record, [&] {
        return Violation{"lost-write",
                         "{} was told at {} that its {} under {} is done, but no process has it at the end, and no "
                         "later write has replaced it",
                         values};
      });
  }
}

}  // namespace faultline
