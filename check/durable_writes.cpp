#include "check/durable_writes.hpp"

#include "check/goals.hpp"

namespace faultline {

void DurableWrites::Cover::add(const Write& write) {
  if (write.is_timed) last_answer = std::max(last_answer, write.answered);
  else raise_to(past, write.past);
}
bool DurableWrites::Cover::has(const Write& write) const {
  return last_answer > write.began || number_of(past, write.by) >= number_of(write.past, write.by);
}

const DurableWrites::Write* DurableWrites::Key::find(const Version& version) const {
  const auto place = places.find(version);
  return place == places.end() ? nullptr : &writes[place->second];
}

void DurableWrites::see(const Observation& o) {
  ++events_;
  if (auto* e = o.as<StoreReport::Began>()) {
    began(o, *e);
  } else if (auto* e = o.as<StoreReport::Put>()) {
    Key& key = keys_[e->key];
    if (!key.last.contains(o.process)) return;
    Write& write = key.writes[key.last[o.process]];
    write.answered = events_;
    write.at = o.at;
    write.record = o.record;
  } else if (auto* e = o.as<StoreReport::Got>()) {
    Key& key = keys_[e->key];
    for (const auto& version : e->versions)
      if (const Write* write = key.find(version)) raise_to(key.known[o.process], write->past);
    judge_return(o, e->key, e->versions, true);
  } else if (auto* e = o.as<StoreReport::Has>()) {
    keys_[e->key].data[o.process] = e->versions;
    judge_return(o, e->key, e->versions, false);
  } else if (auto* e = o.as<StoreReport::Hinted>()) {
    keys_[e->key].hints[o.process] = e->versions;
  } else if (auto* e = o.as<StoreReport::Dropped>()) {
    Key& key = keys_[e->key];
    for (const auto& tombstone : e->tombstones)
      if (const auto place = key.places.find(tombstone); place != key.places.end())
        key.dropped[place->second].insert(o.process);
  } else if (o.as<StoreReport::Started>()) {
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
  key.places[version] = key.last[o.process] = key.writes.size();
  key.writes.push_back({.version = version, .by = o.process, .past = known, .is_timed = e.is_timed, .began = events_});
}

/// A deleted text has returned if a client reads it after a process has dropped the tombstone, or if that process holds
/// it again.
void DurableWrites::judge_return(const Observation& o, const std::string& name, const Versions& versions,
                                 bool is_read) {
  const Key& key = keys_[name];
  for (const auto& [place, processes] : key.dropped) {
    const Write& deletion = key.writes[place];
    if (deletion.answered == never || !(is_read || processes.contains(o.process))) continue;
    for (const auto& version : versions) {
      const Write* write = key.find(version);
      if (!write || is_tombstone(version.second) || write->began > deletion.began) continue;
      if (!includes(deletion.version.first, version.first)) continue;
      tally_.broken("DURABLE", o.record, [&] {
        return Violation{"came-back",
                         "{} had the text {} under {} again at {}, which {} had deleted at {}",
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
        const Write* write = key.find(version);
        if (write) anywhere.add(*write);
        if (write && is_correct(run, process)) up.add(*write);
      }
    }
  }
  for (const auto& [place, _] : key.dropped) up.add(key.writes[place]);  // a tombstone has done its work
  for (const Write& write : key.writes) {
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
                         "{} was told at {} that its {} under {} is done, but no process has it in the end, and no "
                         "later write has replaced it",
                         values};
      });
  }
}

}  // namespace faultline
