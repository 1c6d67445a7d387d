#include "cli/serve/run_server.hpp"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "cli/command_line/options.hpp"
#include "cli/serve/scenario_entry.hpp"
#include "cli/serve/steering.hpp"
#include "run/files/read_text.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/load/scenario_files.hpp"
#include "run/single/crash_guard.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/confinement.hpp"
#include "sim/core/json.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::cli {
namespace {

namespace fs = std::filesystem;
using nlohmann::ordered_json;

std::string text_of(const ordered_json& json) {
  return json.dump(-1, ' ', false, ordered_json::error_handler_t::replace);
}
HttpResponse json_response(unsigned status, const ordered_json& json) {
  return {status, "application/json", text_of(json)};
}
HttpResponse refusal(unsigned status, const std::string& sentence) {
  return json_response(status, {{"error", sentence}});
}

/// The task of a worker.
struct RunOrder {
  std::string folder, file, text, seed, steps, from, to;
};

ordered_json problems_json(const std::vector<Problem>& problems, const std::string& file) {
  ordered_json list = ordered_json::array();
  for (const Problem& p : problems) {
    const bool is_here = p.file == file;  // and not in a scenario that this one extends
    list.push_back({{"line", is_here ? p.line : 0},
                    {"column", is_here ? p.column : 0},
                    {"message", is_here ? p.message : to_string(p)}});
  }
  return {{"problems", list}};
}

/// The work of a worker: makes the run that `task` asks for. Returns the run as its page has it, or why there is none.
std::string run_for_page(std::string_view task) {
  const RunOrder order = codec::decode<RunOrder>(task).value();
  const std::string& file = order.file;
  const Confinement confinement(order.folder);
  try {
    auto read = load_text(order.text, file);
    std::string text = order.text;
    if (const auto* base = std::get_if<Loaded>(&read); base && !order.steps.empty()) {
      text = steered_text(*base, order.steps, number_from(order.seed).value_or(base->scenario.seed));
      read = load_text(text, file);
    }
    if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) return text_of(problems_json(*problems, file));
    const Loaded& loaded = std::get<Loaded>(read);
    if (changes_machines(loaded))
      return text_of({{"error", "Cannot run, because the browser must not change machines; edit them in the file."}});
    explain::RunLog log;
    if (const auto from = json::duration_from(order.from), to = json::duration_from(order.to); from && to && from <= to)
      log.window = {Time{*from}, Time{*to}};
    const std::uint64_t seed = number_from(order.seed).value_or(loaded.scenario.seed);
    explain::PageRun run;
    const auto trouble = guarded(
        [&] { run = explain::page_run(loaded, run_guarded(loaded, explain::options_for_page(log, seed)), log); });
    if (trouble) return text_of({{"error", "Cannot run, because " + *trouble + "."}});
    return text_of({{"name", run.name},
                    {"headline", run.headline},
                    {"verdict", run.verdict},
                    {"seed", run.seed},
                    {"broken", run.broken},
                    {"steering", {{"text", text}, {"steps", order.steps}, {"requests", possible_requests(loaded)}}},
                    {"data", run.data}});
  } catch (const std::invalid_argument& e) {
    return text_of({{"error", std::string("Cannot run, because ") + e.what() + "."}});
  } catch (const std::bad_alloc&) {
    throw;  // the worker ends, and says so
  } catch (const std::exception& e) {
    if (lack_of_memory_in(e)) throw LackOfMemory(e.what());
    return text_of({{"error", std::string("A bug in Faultline: ") + e.what()}});
  }
}

std::string why_stopped(const Answer& answer, const WorkLimits& limits) {
  const std::string advice = " An earlier \"until\", fewer processes or fewer requests make it smaller.";
  if (answer.how == Answer::How::Hung)
    return "The run was stopped, because it took more than " + json::to_text(limits.time) + "." + advice;
  if (answer.how == Answer::How::OutOfMemory) return "The run has " + no_verdict_for_memory(answer.text) + "." + advice;
  return "A bug in Faultline: the run ended its process (" + answer.text + ").";
}

/// The text of a file that is named relative to the folder.
std::variant<std::string, Problem> read_confined(const std::string& folder, const std::string& file) {
  const Confinement confinement(folder);
  return read_text_file((fs::path(folder) / file).string());
}

/// The numbers in "/runs/2,3" behind `start`; none if the path is another one.
std::vector<std::uint64_t> ids_in(std::string_view path, std::string_view start) {
  std::vector<std::uint64_t> ids;
  if (!path.starts_with(start)) return ids;
  path.remove_prefix(start.size());
  while (true) {
    const std::size_t comma = std::min(path.find(','), path.size());
    const auto id = number_from(path.substr(0, comma));
    if (!id) return {};
    ids.push_back(*id);
    if (comma == path.size()) return ids;
    path.remove_prefix(comma + 1);
  }
}

}  // namespace

RunServer::RunServer(std::string folder, unsigned parallel, WorkLimits limits)
    : folder_(std::move(folder)),
      parallel_(parallel),
      limits_(limits),
      workers_(parallel, run_for_page, limits) {
  scenario_files({folder_});  // throws if there is none
}

/// The scenario files, relative to the folder.
std::vector<std::string> RunServer::files() const {
  const Confinement confinement(folder_);
  std::vector<std::string> names;
  try {
    for (const std::string& file : scenario_files({folder_}))
      if (!why_forbidden(file)) names.push_back(fs::path(file).lexically_relative(folder_).string());
  } catch (const Misuse&) {  // somebody has removed the last one
  }
  return names;
}

std::string RunServer::list_of_scenarios() const {
  ordered_json runs = ordered_json::array(), scenarios = runs;
  for (const Kept& kept : kept_)
    runs.push_back({{"id", kept.id},
                    {"name", kept.run.name},
                    {"headline", kept.run.headline},
                    {"seed", kept.run.seed},
                    {"broken", kept.run.broken}});
  for (const std::string& file : files()) {
    const ScenarioEntry entry = scenario_entry(read_confined(folder_, file));
    scenarios.push_back({{"file", file},
                         {"title", entry.name.value_or(file)},
                         {"text", entry.about},
                         {"broken", entry.broken},
                         {"port", entry.port},
                         {"model", entry.model}});
  }
  return text_of({{"folder", folder_}, {"runs", runs}, {"scenarios", scenarios}});
}

void RunServer::answer(const HttpRequest& request, HttpServer::Respond respond) {
  if (request.method == "POST" && request.path == "/run") return start(request.body, std::move(respond));
  if (request.method != "GET") return respond(refusal(405, "Only GET is allowed, and POST for /run."));
  if (request.path == "/") return respond({.body = explain::page_of("faultline serve", {}, list_of_scenarios())});
  auto ids = ids_in(request.path, "/run/");
  if (ids.empty()) ids = ids_in(request.path, "/runs/");
  if (ids.empty()) return respond({404, "text/plain", "There is no such page. The scenarios are at /."});
  respond(page(ids));
}

HttpResponse RunServer::page(const std::vector<std::uint64_t>& ids) const {
  std::vector<explain::PageRun> runs;
  const Kept* last = nullptr;
  for (const std::uint64_t id : ids) {
    const auto kept = std::ranges::find(kept_, id, &Kept::id);
    if (kept == kept_.end() || runs.size() == 2)
      return {404, "text/plain",
              "Run " + std::to_string(id) + " is not available. The server keeps the last " +
                  std::to_string(most_kept) + " runs, and shows one or two of them. The scenarios are at /."};
    runs.push_back(kept->run);
    last = &*kept;
  }
  ordered_json before = ordered_json::array();
  for (const Kept& kept : kept_) before.push_back({{"id", kept.id}, {"file", kept.file}});
  return {.body = explain::page_of("Two runs", runs,
                                   text_of({{"run", last->id},
                                            {"runs", before},
                                            {"file", last->file},
                                            {"text", last->text},
                                            {"seed", last->seed},
                                            {"steering", ordered_json::parse(last->steering)}}))};
}

void RunServer::start(const std::string& order, HttpServer::Respond respond) {
  const auto parsed = json_text::parse(order);
  if (const auto* troubles = std::get_if<std::vector<json_text::Trouble>>(&parsed))
    return respond(refusal(400, "The request cannot be read: " + troubles->front().message + "."));
  const json_text::Value wanted = std::get<json_text::Document>(parsed).root();
  const auto field = [&](const char* name) {
    const auto found = wanted.is(json_text::JsonType::Object) ? wanted.find(name) : std::nullopt;
    return found && found->is(json_text::JsonType::String) ? found->string() : "";
  };
  Started run{.file = field("file"),
              .text = field("text"),
              .seed = field("seed"),
              .respond = std::move(respond),
              .steps = field("steps")};
  const auto refuse = [&run](unsigned status, const std::string& sentence) { run.respond(refusal(status, sentence)); };
  const auto known = files();
  // A name that is no UTF-8 comes back as the list has shown it.
  const std::string asked = text_of(run.file);
  const auto named = std::ranges::find_if(known, [&](const std::string& name) { return text_of(name) == asked; });
  if (named == known.end())
    return refuse(404, "There is no scenario " + run.file + " in the directory " + folder_ + ".");
  run.file = *named;
  if (!run.seed.empty() && !number_from(run.seed))
    return refuse(422, "Found the seed \"" + run.seed + "\". A seed is a non-negative integer, such as 7.");
  if (started_.size() >= parallel_)
    return refuse(503, std::to_string(parallel_) + " runs are in progress. Wait until one of them ends.");

  const std::string path = (fs::path(folder_) / run.file).string();
  if (run.text.empty()) {
    auto text = read_confined(folder_, run.file);
    if (const auto* problem = std::get_if<Problem>(&text)) return refuse(422, to_string(*problem));
    run.text = std::get<std::string>(std::move(text));
  }
  workers_.give(++last_id_,
                codec::encode(RunOrder{folder_, path, run.text, run.seed, run.steps, field("from"), field("to")}));
  started_.emplace(last_id_, std::move(run));
}

void RunServer::finish_runs(std::chrono::milliseconds patience) {
  for (const Answer& answer : workers_.wait(patience)) {
    auto started = started_.extract(answer.id);
    if (started.empty()) continue;  // there was no memory to note it, and its request has failed
    const HttpServer::Respond respond = started.mapped().respond;
    try {
      finish(answer, std::move(started.mapped()));
    } catch (const std::bad_alloc&) {
      kept_.clear();
      respond(refusal(500, "The server does not have enough memory for this run, and has discarded the earlier ones."));
    }
  }
}

void RunServer::finish(const Answer& answer, Started started) {
  if (answer.how != Answer::How::Done) {
    const ordered_json said = {{"error", why_stopped(answer, limits_)}, {"text", started.text}};
    return started.respond(json_response(500, said));
  }
  ordered_json made = ordered_json::parse(answer.text);
  if (!made.contains("data")) {
    made["text"] = started.text;
    return started.respond(json_response(422, made));
  }
  const auto after = std::ranges::upper_bound(kept_, answer.id, {}, &Kept::id);
  kept_.insert(after, {.id = answer.id,
                       .file = started.file,
                       .text = started.text,
                       .seed = started.seed,
                       .run = {.name = made["name"],
                               .headline = made["headline"],
                               .verdict = made["verdict"],
                               .broken = made["broken"],
                               .seed = made["seed"],
                               .data = made["data"]},
                       .steering = text_of(made["steering"])});
  if (kept_.size() > most_kept) kept_.pop_front();
  started.respond(json_response(200, {{"run", answer.id}}));
}

}  // namespace faultline::cli
