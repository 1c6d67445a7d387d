// The program of a process: what it writes becomes messages, timers and lines of the log. There is no algorithm here.
#include "nodes/node_program.hpp"

#include <unistd.h>

#include <charconv>

#include "nodes/native_program.hpp"
#include "sim/process/process.hpp"

namespace faultline {
namespace {

/// Maelstrom's services run at the process after the last node (services.cpp).
constexpr std::string_view services[] = {"seq-kv", "lin-kv", "lww-kv", "lin-tso"};

/// The process of a name such as "n3" or "c3". Returns nothing if it is no such name.
std::optional<ProcessId> process_of(std::string_view name) {
  std::uint32_t number = 0;
  if (name.size() < 2) return {};
  const char* const end = name.data() + name.size();
  const auto read = std::from_chars(name.data() + 1, end, number);
  return read.ec == std::errc{} && read.ptr == end ? std::optional(ProcessId{number}) : std::nullopt;
}

std::string shortened(std::string_view text) {
  constexpr std::size_t most = 200;
  return std::string(text.substr(0, most)) + (text.size() > most ? "..." : "");
}

/// Calls `see` with each line that ends in `text`, and returns the rest.
template <class See> std::string each_line(std::string_view text, const See& see) {
  for (auto end = text.find('\n'); end != text.npos; end = text.find('\n')) {
    see(text.substr(0, end));
    text.remove_prefix(end + 1);
  }
  return std::string(text);
}

/// The line of its log that most likely says why a program has ended: that of a panic, or else the last one.
std::string last_words(std::string_view log) {
  std::string_view words;
  each_line(log, [&](std::string_view line) {
    if (!words.starts_with("panic") && !words.starts_with("fatal error")) words = line;
  });
  return words.empty() ? "" : ", after it wrote \"" + shortened(words) + "\"";
}

}  // namespace

std::string NodeProgram::name_of(ProcessId p) { return "n" + std::to_string(index(p)); }

std::string NodeProgram::start(Context& ctx, const std::string& file) {
  ctx.report(NodeReport::Started{});
  if (!nodes::is_native(file)) ctx.note("program " + std::to_string(nodes::Program::load(file)->hash()));
  return react(ctx, running.start(file, ctx.random(~std::uint64_t{0}), ctx.now()));
}

std::string NodeProgram::give(Context& ctx, std::string_view input) {
  if (has_ended) return {};
  return react(ctx, running.go_on(ctx.now(), input));
}

std::string NodeProgram::wake(Context& ctx, const NodeTimer::Wake& timer) {
  if (wakes == timer.at) wakes.reset();
  if (has_ended) return {};
  return react(ctx, running.go_on(ctx.now(), {}));
}

std::string NodeProgram::react(Context& ctx, const nodes::Reaction& reaction) {
  const std::string rest = each_line(reaction.log, [&](std::string_view line) { ctx.note(line); });
  if (!rest.empty()) ctx.note(rest);
  if (!reaction.ended.empty()) end(ctx, reaction.ended + last_words(reaction.log), false);
  else if (reaction.wakes && (!wakes || *reaction.wakes < *wakes)) {
    wakes = reaction.wakes;
    ctx.set_timer(*wakes - ctx.now(), NodeTimer::Wake{*wakes});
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
  const auto parsed = json::parse(line);
  const auto* const message = parsed ? std::get_if<json::Object>(&parsed->is) : nullptr;
  const auto to = message ? JsonBody(*message).get<std::string>("dest") : std::nullopt;
  const auto body = message ? JsonBody(*message).get<json::Object>("body") : std::nullopt;
  if (!to || !body) return end(ctx, "it wrote what is no message: " + shortened(line), true);
  const bool for_client = to->starts_with('c');
  const bool for_node = to->starts_with('n');
  const auto process = for_client || for_node ? process_of(*to) : std::nullopt;
  if (process && index(*process) < ctx.N()) {
    if (for_client && *process == ctx.self()) answers.push_back(*body);
    else ctx.send(*process, NodeMessage{JsonLine(std::string(line)), for_client});
  } else if (std::ranges::find(services, *to) != std::end(services)) {
    ctx.send(ProcessId{static_cast<std::uint32_t>(ctx.N())}, NodeMessage{JsonLine(std::string(line)), false});
  } else end(ctx, "it wrote to \"" + shortened(*to) + "\", which does not exist", true);
}

void NodeProgram::end(Context& ctx, const std::string& why, bool is_message) {
  has_ended = true;
  ctx.report(NodeReport::Ended{why, is_message});
  ctx.note("the program has ended: " + why);
}

std::optional<std::string> problem_of_program(const std::string& file) {
  if (file.empty()) return "no program is named";
  if (nodes::is_native(file)) {
    const bool is_needed = nodes::native_programs().mode == nodes::NativePrograms::Mode::Run;
    if (!is_needed || access(file.c_str(), X_OK) == 0) return {};
    return file + " does not exist or is not executable; a script needs `chmod +x` and a first line with #!";
  }
  try {
    nodes::Program::load(file);
    return {};
  } catch (const std::runtime_error& e) {
    return e.what();
  }
}

}  // namespace faultline
