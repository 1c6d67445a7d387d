#include "sim/fault/call_pattern.hpp"

#include <catch2/catch.hpp>

#include "machines/rpc/lease.hpp"

namespace faultline {

TEST_CASE("the pattern of a call matches that call with any ids, and no other path") {
  CHECK(pattern_of_call("POST /orders/17/pay") == "POST /orders/*/pay");
  CHECK(matches_call("POST /orders/*/pay", "POST /orders/a3-f/pay?once"));
  CHECK_FALSE(matches_call("POST /orders/*", "POST /orders/17/pay"));
  CHECK_FALSE(matches_call("GET sold", "GET sold_out"));
  for (const std::string name : {"GET /", "GET /a/", "/shop.Bank/Charge", "select * from t where a = $1",
                                 "EVAL if redis.call('SADD','paid',3001)==1 then redis.call('INCR','sold') end"}) {
    INFO(name);
    CHECK(matches_call(pattern_of_call(name), name));
    CHECK(matches_call(pattern_of_call(name), name + " 7"));
  }
}

TEST_CASE("a lease is recognized in the usual spellings") {
  using namespace std::chrono_literals;
  CHECK(rpc::lease_in_call("SET lock w0 NX PX 1500") == 1500ms);
  CHECK(rpc::lease_in_call("EXPIRE job:7 30") == 30s);
  CHECK(rpc::lease_in_call(R"(PUT /v1/session {"TTL": "15s"})") == 15s);
  CHECK(rpc::lease_in_call("update jobs set until = now() + interval '2 minutes'") == 2min);
  CHECK(rpc::lease_in_call("GET ttl") == 0s);
  CHECK(rpc::lease_in_call("SET a b EX 99999999999999") == 0s);
}

}  // namespace faultline
