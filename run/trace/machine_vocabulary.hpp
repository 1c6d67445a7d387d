// machine_vocabulary.hpp: what sentences call machines and their packets.
#pragma once
#include "check/vocabulary_scope.hpp"
#include "run/trace/machine_words.hpp"

namespace faultline {

inline Vocabulary vocabulary_of(const MachineNames& names,
                                const std::string& before_unit = Vocabulary::current().before_unit) {
  if (names.empty()) return {.before_unit = before_unit};
  return {.processes = names.all(),
          .message_types = {{"IpPacket::Syn", "a SYN"},
                            {"IpPacket::SynAck", "a SYN-ACK"},
                            {"IpPacket::Data", "data"},
                            {"IpPacket::Datagram", "a datagram"},
                            {"IpPacket::Ack", "an ACK"},
                            {"IpPacket::Fin", "a FIN"},
                            {"IpPacket::Reset", "a reset"},
                            {"IpPacket::Unreachable", "\"port unreachable\""}},
          .before_unit = before_unit};
}

}  // namespace faultline
