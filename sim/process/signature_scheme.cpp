#include "sim/process/signature_scheme.hpp"

#include <sodium.h>

#include <array>
#include <bit>
#include <stdexcept>

#include "sim/core/codec.hpp"
#include "sim/core/hash.hpp"
#include "sim/core/safe_text.hpp"
#include "sim/process/signature.hpp"

namespace faultline {

static std::array<unsigned char, 32> secret_bytes(Key key) {
  static_assert(crypto_sign_SEEDBYTES == 32 && crypto_auth_KEYBYTES == 32);
  Draws draws(key);
  std::array<std::uint64_t, 4> random;
  for (std::uint64_t& part : random) part = draws.next();
  return std::bit_cast<std::array<unsigned char, 32>>(random);
}

struct SignatureScheme::KeyPair {
  std::array<unsigned char, 32> open;
  std::array<unsigned char, 64> secret;
};

SignatureScheme::SignatureScheme(std::uint64_t seed, SignatureKind kind) : seed_(seed), kind_(kind) {
  static_assert(sizeof KeyPair::open == crypto_sign_PUBLICKEYBYTES &&
                sizeof KeyPair::secret == crypto_sign_SECRETKEYBYTES);
  if (kind == SignatureKind::Ed25519 && sodium_init() < 0) throw std::runtime_error("libsodium does not work here");
}
SignatureScheme::~SignatureScheme() = default;

/// The key pair of a process depends only on the seed of the run and on the process.
const SignatureScheme::KeyPair& SignatureScheme::keys_of(ProcessId p) const {
  const auto [at, is_new] = keys_.try_emplace(p);
  if (is_new) {
    const auto bytes = secret_bytes(Key(seed_, stream("signing key")).of(index(p)));
    crypto_sign_seed_keypair(at->second.open.data(), at->second.secret.data(), bytes.data());
  }
  return at->second;
}

std::string SignatureScheme::sign(ProcessId signer, std::string_view text) const {
  if (kind_ == SignatureKind::Ed25519) {
    std::string signature(crypto_sign_BYTES, '\0');
    crypto_sign_detached(reinterpret_cast<unsigned char*>(signature.data()), nullptr,
                         reinterpret_cast<const unsigned char*>(text.data()), text.size(),
                         keys_of(signer).secret.data());
    return signature;
  }
  const std::uint64_t mark = Key(seed_, stream("signature")).of(index(signer), hash_of(text)).value;
  return {reinterpret_cast<const char*>(&mark), sizeof mark};
}

bool SignatureScheme::verify(ProcessId signer, std::string_view text, std::string_view signature) const {
  if (kind_ == SignatureKind::Ed25519)
    return signature.size() == crypto_sign_BYTES &&
           crypto_sign_verify_detached(reinterpret_cast<const unsigned char*>(signature.data()),
                                       reinterpret_cast<const unsigned char*>(text.data()), text.size(),
                                       keys_of(signer).open.data()) == 0;
  return signature == sign(signer, text);
}

std::string SignatureScheme::mac(ProcessId from, ProcessId to, std::string_view text) const {
  const Key key = Key(seed_, stream("link key")).of(index(from), index(to));
  if (kind_ == SignatureKind::Ed25519) {
    std::string code(crypto_auth_BYTES, '\0');
    crypto_auth(reinterpret_cast<unsigned char*>(code.data()), reinterpret_cast<const unsigned char*>(text.data()),
                text.size(), secret_bytes(key).data());
    return code;
  }
  const std::uint64_t mark = key.of(hash_of(text)).value;
  return {reinterpret_cast<const char*>(&mark), sizeof mark};
}

void Signature::put_json(json::Writer& out) const {
  json::quote(out.out, hex_text(std::string_view(bytes).substr(0, 4)));
}

std::string signed_text(std::string_view path, std::uint32_t type, std::string_view value) {
  codec::Sizer sizer;
  sizer.varint(path.size());
  std::string text(sizer.size + path.size() + sizeof type + value.size(), '\0');
  codec::Filler out{text.data()};
  out.varint(path.size());
  out.raw(path.data(), path.size());
  out.raw(reinterpret_cast<const char*>(&type), sizeof type);
  out.raw(value.data(), value.size());
  return text;
}

}  // namespace faultline
