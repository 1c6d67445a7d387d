#include "check/measure/staleness.hpp"

#include <algorithm>

#include "check/measure/message_names.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/storage/ports.hpp"

namespace faultline {

void StalenessRecorder::add(const Record& r) {
  if (r.kind == Kind::Request) request(r);
  else if (r.kind == Kind::Indication) answer(r);
  else if (r.kind == Kind::Crash) open_.erase(r.process);
}

void StalenessRecorder::request(const Record& r) {
  const auto command = payload_at_end(r.body);
  if (!command) return;
  const auto as = [&]<class Command>(std::type_identity<Command>) {
    return command->type == type_of<Command>.id ? codec::decode<Command>(command->bytes) : std::nullopt;
  };
  if (const auto get = as(std::type_identity<KeyValue::Get>{})) {
    if (keys_[get->key].has_only_puts) open_[r.process] = {.key = get->key, .began = r.at};
  } else if (const auto put = as(std::type_identity<KeyValue::Put>{})) {
    Texts& texts = keys_[put->key];
    open_[r.process] = {.key = put->key, .put = texts.puts.size(), .began = r.at};
    texts.last[put->value] = texts.puts.size();
    texts.puts.push_back({.began = r.at});
  } else if (const auto append = as(std::type_identity<KeyValue::Append>{})) {
    keys_[append->key].has_only_puts = false;
  } else if (const auto change = as(std::type_identity<KeyValue::CompareAndSet>{})) {
    keys_[change->key].has_only_puts = false;
  } else if (const auto deletion = as(std::type_identity<EventuallyConsistentStore::Delete>{})) {
    keys_[deletion->key].has_only_puts = false;
  }
}

void StalenessRecorder::answer(const Record& r) {
  const auto open = open_.find(r.process);
  if (open == open_.end()) return;
  const Open request = std::move(open->second);
  open_.erase(open);
  Payload response;
  if (r.type == type_of<ReplicatedStateMachine::Output>.id) {
    if (const auto output = codec::decode<ReplicatedStateMachine::Output>(r.body)) response = output->response;
  } else if (r.type == type_of<EventuallyConsistentStore::Output>.id) {
    if (const auto output = codec::decode<EventuallyConsistentStore::Output>(r.body)) response = output->response;
  }
  Texts& texts = keys_[request.key];
  if (request.put) {
    if (response.is<Done>()) texts.puts[*request.put].ended = r.at;  // else it may have had no effect
    return;
  }
  std::set<std::string> got;
  if (const auto siblings = response.as<Siblings>()) got = siblings->texts;
  else if (const auto value = response.as<KeyValue::Value>(); !value) return;
  else if (!value->value.empty()) got = {value->value};
  if (texts.has_only_puts) missed_.push_back(count_missed(texts, got, request.began));
}

std::uint64_t StalenessRecorder::count_missed(const Texts& texts, const std::set<std::string>& got, Time began) {
  Time newest_ended = Time::min();  // of the texts that the get returned
  for (const std::string& text : got)
    if (const auto put = texts.last.find(text); put != texts.last.end())
      newest_ended = std::max(newest_ended, texts.puts[put->second].ended);
  std::uint64_t missed = 0;
  for (auto put = texts.puts.rbegin(); put != texts.puts.rend() && put->began > newest_ended; ++put)
    missed += put->ended < began;
  return missed;
}

}  // namespace faultline
