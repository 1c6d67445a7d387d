#include "cli/command_line/mpi_options.hpp"

#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>

#include "run/load/machine_inputs.hpp"
#include "run/system/modules.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::cli {
namespace {

/// The names of the libraries that an executable needs, and the imports of a script, are near its beginning.
bool looks_like_mpi_program(const std::string& path) {
  std::error_code none;
  if (!std::filesystem::is_regular_file(path, none)) return false;
  std::string head(std::size_t{1} << 18, '\0');
  std::ifstream(path, std::ios::binary).read(head.data(), std::ssize(head));
  if (head.starts_with("\177ELF")) return head.contains("libmpi.so");
  return path.ends_with(".py") && head.contains("mpi4py");
}

/// False if stdin is closed, a device such as /dev/null, or a pipe at its end. It neither waits nor reads.
bool may_have_stdin() {
  struct stat status{};
  if (fstat(STDIN_FILENO, &status) != 0) return false;
  if (S_ISCHR(status.st_mode)) return isatty(STDIN_FILENO) != 0;
  pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
  poll(&input, 1, 0);
  return input.revents != POLLHUP;
}

/// Returns nothing unless the input can be part of a scenario, which is UTF-8 and limited in size.
std::optional<std::string> read_stdin_of_job() {
  if (isatty(STDIN_FILENO) != 0) std::cerr << "rank 0 reads stdin: type all of its input, then Ctrl-D\n";
  std::string input(json_text::max_bytes, '\0');
  input.resize(std::fread(input.data(), 1, input.size(), stdin));
  try {
    if (nlohmann::json(input).dump().size() < json_text::max_bytes) return input;
    return std::nullopt;
  } catch (const nlohmann::json::type_error&) {
    return std::nullopt;
  }
}

}  // namespace

void MpiOptions::declare(Options& options) {
  options.option("--np", Argument::number(1, most_machines), ranks,
                 "Run the arguments as an MPI program with this many ranks. Put -- before a program with options");
  options.option("--forbid", Argument::text("TEXT"), forbidden,
                 "With --np: no output line may contain this text; may be repeated");
  options.option("--agree", Argument::text("TEXT"), agreed,
                 "With --np: all output lines that contain this text must be equal from there on; may be repeated");
  options.option("--exclusive", Argument::text("TEXT"), exclusive,
                 "With --np: at most one rank may print this text, for each word in place of {key}");
  options.option("--exclusive-until", Argument::text("TEXT"), exclusive_until,
                 "With --exclusive: once that rank has printed this text, another one may follow");
  options.flag("--allow-unreceived", allows_unreceived,
               "With --np: messages may be unreceived, and receives pending, at MPI_Finalize");
}

bool MpiOptions::take_command(const std::vector<std::string>& words) {
  require(exclusive_until.empty() || !exclusive.empty(), "--exclusive-until needs --exclusive");
  if (!ranks) {
    require(exclusive.empty() && !allows_unreceived,
            "--exclusive and --allow-unreceived need --np; a scenario has keys for them");
    require(forbidden.empty() && agreed.empty(), "--forbid and --agree need --np; a scenario has keys of these names");
    if (!words.empty() && looks_like_mpi_program(words[0]))
      throw Misuse{words[0] + " is an MPI program; give its number of ranks, such as --np 4"};
    return false;
  }
  require(!words.empty() && !words[0].empty(), "--np needs a program, such as ./paxos");
  require(!words[0].ends_with(".json"), R"(--np takes a program; in a scenario, "count" is the number of ranks)");
  command = words;
  std::error_code none;
  if (!command[0].contains('/') && std::filesystem::is_regular_file(command[0], none))
    command[0].insert(0, "./");  // mpirun also searches the working directory
  return true;
}

std::variant<Loaded, std::vector<Problem>> MpiOptions::load(const std::vector<std::string>& sets) const {
  nlohmann::ordered_json group{{"count", ranks.value()}, {"mpi", true}, {"command", command}};
  if (!forbidden.empty()) group["forbid"] = forbidden;
  if (!agreed.empty()) group["agree"] = agreed;
  if (allows_unreceived) group["mpi"] = {{"allow_unreceived", true}};
  if (!exclusive.empty()) group["exclusive"]["begins"] = exclusive;
  if (!exclusive_until.empty()) group["exclusive"]["ends"] = exclusive_until;
  nlohmann::ordered_json all{{"name", std::filesystem::path(name()).stem()},
                             {"machines", {{"rank", group}}},
                             {"network", {{"latency", "100us"}}},
                             {"until", "60s"}};
  const auto load_all = [&] {
    return load_text(all.dump(2, ' ', false, nlohmann::json::error_handler_t::replace), name(), sets);
  };
  auto read = load_all();
  if (const auto* loaded = std::get_if<Loaded>(&read))
    if (auto missing = find_missing_inputs(*loaded); !missing.empty()) read = std::move(missing);
  // Nobody may ever close our stdin, so only a job that needs it waits for it.
  if (const auto* loaded = std::get_if<Loaded>(&read);
      loaded && may_have_stdin() && modules().job_reads_stdin && modules().job_reads_stdin(loaded->scenario)) {
    const std::optional<std::string> input = read_stdin_of_job();
    if (!input)
      return std::vector<Problem>{
          {name(), 0, 0, {}, "stdin must be UTF-8 text below 16 MiB; pass other input with sh -c './program < file'"}};
    all["machines"]["rank"]["stdin"] = *input;
    read = load_all();
  }
  if (auto* problems = std::get_if<std::vector<Problem>>(&read))
    for (Problem& problem : *problems) problem = {problem.file, 0, 0, {}, problem.message};
  return read;
}

std::string MpiOptions::name() const {
  const auto script = std::ranges::find_if(command, [](const std::string& word) { return word.ends_with(".py"); });
  return std::filesystem::path(script == command.end() ? command.front() : *script).filename();
}

std::string MpiOptions::command_line(const std::string& others) const {
  std::string text = "--np " + std::to_string(ranks.value());
  for (const std::string& one : forbidden) text += " --forbid=" + quoted(one);
  for (const std::string& one : agreed) text += " --agree=" + quoted(one);
  if (!exclusive.empty()) text += " --exclusive=" + quoted(exclusive);
  if (!exclusive_until.empty()) text += " --exclusive-until=" + quoted(exclusive_until);
  if (allows_unreceived) text += " --allow-unreceived";
  text += others + " --";
  for (const std::string& word : command) text += " " + quoted(word);
  return text;
}

}  // namespace faultline::cli
