// hostile_files.hpp: large or awkward files for the reader of scenarios.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace faultline::hostile {

inline std::string repeat(std::string_view part, std::size_t bytes) {
  std::string out;
  while (!part.empty() && out.size() + part.size() <= bytes) out += part;
  return out;
}

inline constexpr std::size_t full = (16u << 20) - 300, quarter = full / 4;

/// A file that repeats one thing; made only when it is its turn, for it is large.
struct Recipe {
  std::string before, part;
  std::size_t bytes;
  std::string after;
  std::string text() const { return before + repeat(part, bytes) + after; }
};

inline Recipe with(const std::string& before, std::string_view part, std::size_t bytes, const std::string& after,
                   const std::string& processes = "10000000") {
  return {"{\"processes\": " + processes + ", \"protocol\": \"P\", \"until\": \"9s\", " + before, std::string(part),
          bytes, after + "}"};
}
inline Recipe list(const std::string& key, const std::string& item, std::size_t bytes = quarter) {
  return with("\"" + key + "\": [", item + ",", bytes, item + "]");
}

/// Each as large or as awkward as its kind can be.
inline std::vector<Recipe> crafted() {
  const std::string halves = R"({"count": 10000000, "groups": {"a": "0..4999999", "b": "5000000..9999999"}})";
  const std::string partition = R"({"at":0,"fault":"partition","groups":["a","b"]})";
  std::string keys, groups;
  for (int i = 0; keys.size() < (6u << 20); ++i) keys += "\"" + std::to_string(i) + "\":0,";
  for (int i = 0; i < 100; ++i) groups += "\"g" + std::to_string(i) + "\":\"0..9999999\",";
  return {
      {"", "[", full, ""},
      {"", "{\"a\":", full, ""},
      {"", "[", 64, std::string(64, ']')},
      {"", " ", full, ""},
      {"", "\n", full, ""},
      {"\"", "\\ud83d\\ude00", full, "\""},
      {"\"", "a", full, ""},
      {"", "9", full, ""},
      {"-", "0", full, ""},
      {"0.", "1", full, ""},
      {"1e", "9", full, ""},
      {"", "1,", full, ""},
      {"", "\xff", full, ""},
      {"", "\xf0\x9f", full, ""},
      {"", std::string(1, '\0'), full, ""},
      {"", " ", (16u << 20) + 1, ""},
      {"", "{", 40u << 20, ""},
      {"[", "0,", full, "0]"},
      {"[", "[],", full, "0]"},
      {"[", "{\"\":0},", full, "0]"},
      {"{", "\"a\":0,", full, "\"a\":0}"},
      {"{", "\"a\":0,", quarter / 4, "\"a\":0}"},
      {"{", "\"\\u0061\":0,", quarter, "\"a\":0}"},
      {"{" + keys, "", 0, "\"a\":0}"},
      list("faults", R"({"at":0,"fault":"heal"})"),
      list("faults", R"({"at":0,"fault":"crash","target":"0..9999999"})"),
      list("faults", R"({"at":0,"fault":"link","fifo":true})"),
      list("faults", "{}", 2u << 20),
      list("faults", "0", 1u << 20),
      list("workload", "{\"at\":0}", 3u << 20),
      list("workload", "{\"fields\":{\"a\":[]}}"),
      list("workload", "{}", 1u << 20),
      list("clocks", R"({"processes":"all"})"),
      list("clocks", R"({"processes":["0..9999999","0..9999999"]})"),
      with("\"network\": {\"links\": [", "{\"fifo\":true},", quarter, "{\"fifo\":true}]}"),
      with("\"network\": {\"latency\": {\"table\": [", "[\"0%\",0],", quarter / 2, "[\"100%\",0]]}}"),
      with("\"until\": \"", "9", full, "s\""),
      with("\"seed\": ", "9", full, ""),
      with("\"name\": \"", "\\n", full, "\""),
      with("\"", "\\u0001", full, "\": 0"),
      with("\"network\": {\"loss\": 1e-999999999, \"latency\": \"0.", "0", 1000, "1s\"}"),
      with("\"network\": {\"loss\": \"", "1", full, "%\"}"),
      with("\"faults\": [{\"at\": 0, \"fault\": \"", "crash", full, "\"}]"),
      with("\"expect\": {\"properties\": ", "{\"a\":", 60 * 5, "0" + std::string(60, '}') + "}"),
      with("\"protocol\": \"Q\", \"x\": \"", "y", full, "\""),
      with("\"seed\": 1", "", 0, "", "{\"count\": 10000000, \"groups\": {" + groups + "\"h\": 1}}"),
      with("\"faults\": [", partition + ",", quarter, partition + "]", halves),
      with("\"workload\": [", R"({"by":"a"},)", quarter, "{}]", halves),
      with("\"faults\": [", R"({"at":0,"fault":"crash","target":["a"]},)", quarter, "{}]", halves),
  };
}

}  // namespace faultline::hostile
