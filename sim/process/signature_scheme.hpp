// signature_scheme.hpp: makes and checks the signatures of all processes of a run.
//
// Only the context of a process (context.hpp) signs for it, so no process can sign for another one. Signatures depend
// only on the seed, the process and the text. So a run with signatures is repeated like any other.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "sim/core/types.hpp"

namespace faultline {

enum class SignatureKind : std::uint8_t {
  Ideal,    ///< a hash with a secret key, which no process can guess. It takes some nanoseconds
  Ed25519,  ///< a real signature, made by libsodium. It takes some 50 microseconds
};

class SignatureScheme {
 public:
  explicit SignatureScheme(std::uint64_t seed, SignatureKind = SignatureKind::Ideal);
  ~SignatureScheme();
  SignatureScheme(const SignatureScheme&) = delete;

  std::string sign(ProcessId signer, std::string_view text) const;
  bool verify(ProcessId signer, std::string_view text, std::string_view signature) const;
  /// The MAC of a text, with the key of the link from one process to another. The real kind is HMAC-SHA-512-256.
  std::string mac(ProcessId from, ProcessId to, std::string_view text) const;

 private:
  struct KeyPair;
  const KeyPair& keys_of(ProcessId) const;

  const std::uint64_t seed_;
  const SignatureKind kind_;
  mutable std::map<ProcessId, KeyPair> keys_;  // of those processes that have signed; only of real signatures
};

/// The text that a signature is about: the place of the module in its process, the type of the value, and the value. So
/// a signature counts only in the module for which it was made.
std::string signed_text(std::string_view path, std::uint32_t type, std::string_view value);

}  // namespace faultline
