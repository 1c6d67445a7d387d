// The program of a process: what it writes becomes messages, timers and lines of the log. There is no algorithm here.
#include "nodes/node_program.hpp"

#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <sstream>

#include "nodes/last_words.hpp"
#include "nodes/mark_line.hpp"
#include "nodes/native_program.hpp"
#include "nodes/node_on_machine.hpp"
#include "sim/process/process.hpp"

namespace faultline {
namespace {

/// Maelstrom's services run at the process after the last node (services.cpp).
constexpr std::string_view services[] = {"seq-kv", "lin-kv", "lww-kv", "lin-tso"};

bool is_service(std::string_view name) { return std::ranges::count(services, name) > 0; }

/// The process of a name such as "n3" or "c3". Returns nothing if there is none. Process 3 of 5 has the clients c3, c8,
/// c13 and so on.
std::optional<ProcessId> process_of(std::string_view name, std::size_t processes) {
  std::uint32_t number = 0;
  if (!name.starts_with('n') && !name.starts_with('c')) return {};
  const char* const end = name.data() + name.size();
  const auto read = std::from_chars(name.data() + 1, end, number);
  if (read.ec != std::errc{} || read.ptr != end || (name.starts_with('n') && number >= processes)) return {};
  return ProcessId{static_cast<std::uint32_t>(number % processes)};
}

using nodes::shortened;

/// Calls `see` with each line that ends in `text`, and returns the rest.
template <class See> std::string each_line(std::string_view text, const See& see) {
  for (auto end = text.find('\n'); end != text.npos; end = text.find('\n')) {
    see(text.substr(0, end));
    text.remove_prefix(end + 1);
  }
  return std::string(text);
}

std::string last_words(std::string_view log) {
  nodes::LastWords last;
  each_line(log, [&](std::string_view line) {
    if (!nodes::is_mark_line(line)) last.see(line);
  });
  return last.clause();
}

/// What Maelstrom would refuse in a message that has a destination and a body. Empty: nothing.
std::string problem_of_envelope(const json::Object& message, std::size_t processes) {
  const auto from = JsonBody(message).get<std::string>("src");
  if (!from) return "has no \"src\"";
  if (!process_of(*from, processes) && !is_service(*from)) return "has a \"src\" that does not exist";
  for (const auto& [name, value] : message) {
    if (name == "id" && !JsonBody::as<std::int64_t>(value)) return "has an \"id\" that is no whole number";
    if (name != "id" && name != "src" && name != "dest" && name != "body")
      return "has the field \"" + shortened(name) + "\" outside of its body";
  }
  return {};
}

}  // namespace

std::string NodeProgram::name_of(ProcessId p) { return "n" + std::to_string(index(p)); }

Time NodeProgram::monotonic_time(const Context& ctx) const { return is_native ? ctx.now() : monotonic_time_of(ctx); }

/// No two real processes read the same nanosecond in each step. So the wall clocks are about a microsecond apart.
nodes::ProgramTime NodeProgram::time(const Context& ctx) const {
  constexpr Duration apart(1009);
  return {monotonic_time(ctx), ctx.now() - monotonic_time(ctx) + apart * index(ctx.self())};
}

std::string NodeProgram::start(Context& ctx, const std::string& file, const std::string& arguments) {
  ctx.report(NodeReport::Started{});
  is_native = nodes::is_native(file);
  const bool is_on_machine = nodes::runs_on_machine(file);
  if (!is_native && !is_on_machine) ctx.note("program " + std::to_string(nodes::Program::load(file)->hash()));
  std::vector<std::string> words;
  std::istringstream in(arguments);
  for (std::string word; in >> word;) words.push_back(word);
  if (is_on_machine) return react(ctx, nodes::start_on_machine(ctx, file, std::move(words)));
  return react(ctx, running.start(file, std::move(words), ctx.random(~std::uint64_t{0}), time(ctx)));
}

std::string NodeProgram::give(Context& ctx, std::string_view input) {
  if (has_ended) return {};
  if (nodes::is_on_machine(ctx)) return react(ctx, nodes::give_on_machine(ctx, input));
  return react(ctx, running.go_on(time(ctx), input));
}

std::string NodeProgram::wake(Context& ctx, const NodeTimer::Wake& timer) {
  if (!has_ended && nodes::is_on_machine(ctx)) return react(ctx, nodes::wake_on_machine(ctx, timer.at));
  if (wakes == timer.at) wakes.reset();
  return give(ctx, {});
}

NodeProgram::Answers NodeProgram::hear_message(Context& ctx, const std::string& line) {
  constexpr std::uint64_t first_id = 1'000'000'000;  // the requests of clients have the ids below
  if (has_ended) return {};
  begin_second_if_due(ctx);
  ++heard;
  const auto message = line.find("\"id\"") == line.npos ? std::nullopt : parse_message(line);
  if (message && message->contains("id")) return hear(ctx, line);
  return hear(ctx, "{\"id\":" + std::to_string(first_id + messages_heard++) + "," + line.substr(line.find('{') + 1));
}

NodeProgram::Answers NodeProgram::hear_request(Context& ctx, const std::string& line) {
  begin_second_if_due(ctx);
  ++requests;
  return hear(ctx, line);
}

NodeProgram::Answers NodeProgram::hear_remote_request(Context& ctx, const std::string& line) {
  begin_second_if_due(ctx);
  ++requests;
  return hear_message(ctx, line);
}

std::string NodeProgram::react(Context& ctx, const nodes::Reaction& reaction) {
  const auto see = [&](std::string_view line) {
    if (!nodes::is_mark_line(line)) return ctx.note(line);
    const auto mark = nodes::read_mark_line(line);
    if (mark) ctx.step().mark(ctx.module(), mark->site, mark->outcome);
    else if (!has_ended) end(ctx, "it wrote a mark that " + mark.error() + ": " + shortened(line), true);
  };
  const std::string rest = each_line(reaction.log, see);
  if (!rest.empty()) see(rest);
  if (!reaction.last_words.empty()) end(ctx, reaction.ended + reaction.last_words, false);
  else if (!reaction.ended.empty()) end(ctx, reaction.ended + last_words(reaction.log), false);
  else if (reaction.wakes && (!wakes || *reaction.wakes < *wakes)) {
    wakes = reaction.wakes;
    ctx.set_timer(*wakes - monotonic_time(ctx), NodeTimer::Wake{*wakes});
  }
  return reaction.output;
}

NodeProgram::Answers NodeProgram::route(Context& ctx, const std::string& output) {
  Answers answers;
  unfinished += output;
  if (output.find('\n') != output.npos)
    unfinished = each_line(unfinished, [&](std::string_view line) { write(ctx, line, answers); });
  if (unfinished.size() > nodes::System::most_output && !has_ended) end(ctx, "it wrote a line of over 64 MiB", true);
  return answers;
}

/// Sends a line that the program has written to the process for which it is.
void NodeProgram::write(Context& ctx, std::string_view line, Answers& answers) {
  if (has_ended) return;
  const auto message = parse_message(line);
  const auto to = message ? JsonBody(*message).get<std::string>("dest") : std::nullopt;
  const auto body = message ? JsonBody(*message).get<json::Object>("body") : std::nullopt;
  if (!to || !body) return end(ctx, "it wrote what is no message: " + shortened(line), true);
  if (const std::string wrong = problem_of_envelope(*message, ctx.N()); !wrong.empty())
    return end(ctx, "it wrote a message that " + wrong + ": " + shortened(line), true);
  const bool for_client = to->starts_with('c');
  if (const auto process = process_of(*to, ctx.N())) {
    if (!for_client || *process != ctx.self()) return send(ctx, *process, line, for_client);
    answers.push_back(*body);
    answers.lines.emplace_back(line);
  } else if (is_service(*to)) {
    if (used_services.insert(*to).second) ctx.report(NodeReport::UsedService{*to});
    send(ctx, ProcessId{static_cast<std::uint32_t>(ctx.N())}, line, false);
  } else end(ctx, "it wrote to \"" + shortened(*to) + "\", which does not exist", true);
}

/// Computing takes no simulated time. So without a limit, a run with a flood would not end. One answer to each message
/// has a higher limit, because after a pause a program answers all waiting messages at once.
void NodeProgram::send(Context& ctx, ProcessId to, std::string_view line, bool for_client) {
  constexpr std::uint64_t for_each_request = 100;
  begin_second_if_due(ctx);
  const std::uint64_t answers = std::min(heard, 10 * most_messages);
  if (++sent <= most_messages || sent - most_messages <= for_each_request * requests + answers)
    return ctx.send(to, NodeMessage{JsonLine(std::string(line)), for_client});
  end(ctx,
      "it floods the network, with " + std::to_string(sent) +
          " messages in one second (the parameter most_messages sets the limit); the last one was " + shortened(line),
      false);
}

void NodeProgram::begin_second_if_due(const Context& ctx) {
  if (monotonic_time(ctx) - counted_since < std::chrono::seconds(1)) return;
  counted_since = monotonic_time(ctx);
  sent = requests = heard = 0;
}

void NodeProgram::end(Context& ctx, const std::string& why, bool is_message) {
  has_ended = true;
  ctx.report(NodeReport::Ended{why, is_message});
  ctx.note("the program has ended: " + why);
}

std::optional<std::string> problem_of_program(const std::string& file) {
  if (file.empty()) return "no program is specified";
  if (nodes::is_native(file)) {
    const bool is_needed = nodes::native_programs().mode == nodes::NativePrograms::Mode::Run;
    if (!is_needed || access(file.c_str(), X_OK) == 0) return {};
    return file + " does not exist or is not executable; a script needs `chmod +x` and a first line with #!";
  }
  if (nodes::runs_on_machine(file)) return nodes::problem_on_machine(file);
  try {
    nodes::Program::load(file);
    return {};
  } catch (const std::runtime_error& e) {
    return e.what();
  }
}

}  // namespace faultline
