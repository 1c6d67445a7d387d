// The events of our ports that are no service for a client (check/judge/progress.hpp). An abort of atomic commit is not
// among them, because it is a decision, and AC-ABORT judges it.
#include "check/judge/progress.hpp"
#include "check/measure/measurements.hpp"
#include "protocols/commit/bank.hpp"
#include "protocols/gossip/ports.hpp"
#include "protocols/links/ports.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"

namespace faultline {
namespace {

/// The key of a command of a key-value store, and nothing for other commands.
std::optional<std::string> key_in_command(const Payload& command) {
  if (const auto get = command.as<KeyValue::Get>()) return get->key;
  if (const auto put = command.as<KeyValue::Put>()) return put->key;
  if (const auto append = command.as<KeyValue::Append>()) return append->key;
  if (const auto compare = command.as<KeyValue::CompareAndSet>()) return compare->key;
  if (const auto erase = command.as<EventuallyConsistentStore::Delete>()) return erase->key;
  return {};
}

template <class Execute> void know_carrier_of_commands() {
  know_client_event(type_of<Execute>, [](const Observation& o) {
    const Payload& command = o.as<Execute>()->command;
    return ClientEvent{.command = command.type(), .key = key_in_command(command)};
  });
}

/// The event is local if its field `peer` names its own process.
template <class Event, ProcessId Event::* peer> void know_local_event() {
  know_client_event(type_of<Event>, [](const Observation& o) {
    return ClientEvent{o.as<Event>()->*peer == o.process ? ClientEvent::Role::Local : ClientEvent::Role::Usual};
  });
}

}  // namespace

void refusals_checkers() {
  know_refusal<ReplicatedStateMachine::Unknown>();
  know_refusal<EventuallyConsistentStore::Unavailable>();
  know_refusal<ObjectStore::Unavailable>();
  know_refusal<RequestFailed>();
  know_client_event(type_of<TransactionalBank::Output>, [](const Observation& o) {
    return ClientEvent{o.as<TransactionalBank::Output>()->done ? ClientEvent::Role::Usual : ClientEvent::Role::Refusal};
  });
  know_client_event(type_of<EventuallyConsistentStore::Output>, [](const Observation& o) {
    const auto done = o.as<EventuallyConsistentStore::Output>()->response.as<Done>();
    return ClientEvent{done && !done->done ? ClientEvent::Role::Refusal : ClientEvent::Role::Usual};
  });
  know_client_event(type_of<ReplicatedLog::Append>,
                    [](const Observation&) { return ClientEvent{ClientEvent::Role::Demand}; });
  know_client_event(type_of<ObjectStore::Lost>,
                    [](const Observation&) { return ClientEvent{ClientEvent::Role::Empty}; });
  know_client_event(type_of<ObjectStore::Fetch>, [](const Observation& o) {
    return ClientEvent{.role = ClientEvent::Role::Lookup, .key = std::to_string(o.as<ObjectStore::Fetch>()->number)};
  });
  know_client_event(type_of<ObjectStore::Stored>, [](const Observation& o) {
    return ClientEvent{.key = std::to_string(o.as<ObjectStore::Stored>()->number)};
  });
  know_carrier_of_commands<ReplicatedStateMachine::Execute>();
  know_carrier_of_commands<EventuallyConsistentStore::Execute>();
  know_local_event<ProbabilisticBroadcast::Deliver, &ProbabilisticBroadcast::Deliver::from>();
  know_local_event<FairLossLink::Send, &FairLossLink::Send::to>();
  know_local_event<FairLossLink::Deliver, &FairLossLink::Deliver::from>();
}

}  // namespace faultline
