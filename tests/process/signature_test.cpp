// Signatures: nobody can sign for another process, in another module, or another value.
#include <catch2/catch.hpp>

#include "sim/process/signature_scheme.hpp"
#include "tests/support/processes.hpp"

using namespace faultline;

TEST_CASE("a signature is that of one process, for one text, in one run") {
  const SignatureKind kind = GENERATE(SignatureKind::Ideal, SignatureKind::Ed25519);
  const SignatureScheme scheme(1, kind), same(1, kind), other(2, kind);
  const std::string signature = scheme.sign(p0, "yes");
  CHECK(scheme.verify(p0, "yes", signature));
  CHECK(same.verify(p0, "yes", signature));
  CHECK(same.sign(p0, "yes") == signature);
  CHECK_FALSE(scheme.verify(p1, "yes", signature));
  CHECK_FALSE(scheme.verify(p0, "no", signature));
  CHECK_FALSE(scheme.verify(p0, "yes", ""));
  CHECK_FALSE(other.verify(p0, "yes", signature));
}

TEST_CASE("the signed text names the module and the type of the value") {
  CHECK(signed_text("a", 1, "x") != signed_text("b", 1, "x"));
  CHECK(signed_text("a", 1, "x") != signed_text("a", 2, "x"));
  CHECK(signed_text("ab", 1, "x") != signed_text("a", 1, "bx"));
}

TEST_CASE("a MAC is that of one sender, for one receiver and one text, in one run") {
  const SignatureKind kind = GENERATE(SignatureKind::Ideal, SignatureKind::Ed25519);
  const SignatureScheme scheme(1, kind);
  const std::string mac = scheme.mac(p0, p1, "yes");
  CHECK(mac == SignatureScheme(1, kind).mac(p0, p1, "yes"));
  CHECK(mac != SignatureScheme(2, kind).mac(p0, p1, "yes"));
  CHECK(mac != scheme.mac(p2, p1, "yes"));
  CHECK(mac != scheme.mac(p0, p2, "yes"));
  CHECK(mac != scheme.mac(p1, p0, "yes"));
  CHECK(mac != scheme.mac(p0, p1, "no"));
}
