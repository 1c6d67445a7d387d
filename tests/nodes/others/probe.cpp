// A node for Maelstrom whose argument names what it does, such as "mute". tests/nodes/check has the right verdicts.
#include <poll.h>
#include <sched.h>
#include <time.h>

#include <cstdio>
#include <cstdlib>
#include <deque>
#include <string>

namespace {

std::string self;
std::deque<std::string> put_off;

std::string field(const std::string& line, const std::string& name) {
  const auto at = line.find("\"" + name + "\":");
  if (at == std::string::npos) return "0";
  const auto from = line.find_first_not_of('"', at + name.size() + 3);
  return line.substr(from, line.find_first_of("\",}", from) - from);
}
std::string read_line() {
  std::string line;
  for (int c = std::getchar(); c != '\n'; c = std::getchar()) line += static_cast<char>(c);
  return line;
}
void send(const std::string& to, const std::string& body) {
  std::printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{%s}}\n", self.c_str(), to.c_str(), body.c_str());
  std::fflush(stdout);
}
std::string ask_store(const std::string& body, const std::string& key = "0") {
  send("seq-kv", body + R"(,"msg_id":1,"key":)" + key);
  while (true) {
    std::string line = read_line();
    if (field(line, "src") == "seq-kv") return line;
    put_off.push_back(line);
  }
}
/// A counter that does not write before it reads.
std::string count(const std::string& request) {
  while (true) {
    const std::string old = field(ask_store(R"("type":"read")"), "value");
    if (field(request, "type") == "read") return ",\"value\":" + old;
    const std::string sum = std::to_string(std::atoi(old.c_str()) + std::atoi(field(request, "delta").c_str()));
    const std::string cas = R"("type":"cas","create_if_not_exists":true,"from":)" + old + ",\"to\":" + sum;
    if (field(ask_store(cas), "type") == "cas_ok") return "";
  }
}
std::string discard(const std::string& request) {
  const std::string type = field(request, "type");
  if (type == "send") return ",\"offset\":" + field(request, "msg");
  if (type == "poll") return R"(,"msgs":{})";
  if (type != "txn") return type == "commit_offsets" ? "" : R"(,"offsets":{})";
  const auto from = request.find("\"txn\":");
  return "," + request.substr(from, request.find("]]") + 2 - from);
}
std::string id_of_clock(clockid_t clock) {
  timespec now{};
  clock_gettime(clock, &now);
  return R"(,"id":")" + self + "-" + std::to_string(now.tv_sec * 1000 + now.tv_nsec / 1'000'000) + "\"";
}
/// The fields of the answer, after its type.
std::string serve(const std::string& mode, const std::string& request) {
  if (mode == "fresh") ask_store(R"("type":"write","value":)" + field(request, "msg_id"), "\"" + self + "\"");
  if (mode == "stale" || mode == "fresh") return count(request);
  if (mode == "void") return discard(request);
  if (mode == "null") return R"(,"value":null)";
  if (mode == "text") return R"(,"offsets":{"0":"1"})";
  if (mode == "nil") return R"(,"msgs":null)";
  if (mode == "sloppy") return R"(,"echo":"","extra":1)";
  if (mode == "wall") return id_of_clock(CLOCK_REALTIME);
  if (mode == "monotonic") return id_of_clock(CLOCK_MONOTONIC);
  return ",\"id\":" + self.substr(1) + ".0000000" + field(request, "msg_id") + "1";
}

}  // namespace

int main(int, char** arguments) {
  const std::string mode = arguments[1];
  std::setvbuf(stdin, nullptr, _IONBF, 0);
  while (true) {
    for (pollfd input{0, POLLIN, 0}; mode == "polls" && poll(&input, 1, 0) == 0;) sched_yield();
    if (put_off.empty()) put_off.push_back(read_line());
    const std::string request = put_off.front(), type = field(request, "type");
    put_off.pop_front();
    self = field(request, "dest");
    std::string answer = R"("type":")" + type + "_ok\"";
    const bool is_greeting = type == "init" || type == "topology";
    if (mode == "flood" && !is_greeting)
      for (const char* to : {"n0", "n1"}) send(to, R"("type":"more")");
    if (mode == "forward" && !is_greeting) send(self == "n0" ? "n1" : "n0", R"("type":"more")");
    if (mode == "mute" || ((mode == "flood" || mode == "forward") && !is_greeting)) continue;
    if (!is_greeting) answer = mode == "refuse" ? R"("type":"error","code":11)" : answer + serve(mode, request);
    send(field(request, "src"), answer + ",\"in_reply_to\":" + field(request, "msg_id"));
  }
}
