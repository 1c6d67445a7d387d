// Reads the key "resp" of a workload, and has the commands that Redis gets by default.
#include <algorithm>
#include <stdexcept>

#include "sim/scenario/file/request_templates.hpp"
#include "sim/scenario/file/template_reader.hpp"

namespace faultline {
namespace {

RespTemplates templates_for_redis(MachineWorkload::Kind kind) {
  const RespCommand get = {"GET", "{key}"}, set = {"SET", "{key}", "{value}"}, push = {"RPUSH", "{key}", "{value}"};
  const std::string script =
      "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end redis.call('SET', KEYS[1], ARGV[2]) return 1";
  const RespCommand cas = {"EVAL", script, "1", "{key}", "{old}", "{new}"};
  switch (kind) {
    case MachineWorkload::Kind::Register:
      return {.functions = {{"read", get}, {"write", set}, {"cas", cas}}};
    case MachineWorkload::Kind::KeyValue:
      return {.functions = {{"get", get}, {"put", set}, {"append", {"APPEND", "{key}", "{value}"}}, {"cas", cas}}};
    case MachineWorkload::Kind::Set:
      return {.functions = {{"add", {"SADD", "{key}", "{value}"}}, {"read", RespCommand{"SMEMBERS", "{key}"}}}};
    case MachineWorkload::Kind::Counter:
      return {.functions = {{"add", {"INCRBY", "{key}", "{value}"}}, {"read", get}}};
    case MachineWorkload::Kind::Queue:
      return {.functions = {{"enqueue", push}, {"dequeue", RespCommand{"LPOP", "{key}"}}}};
    case MachineWorkload::Kind::ListAppend:
      return {.functions = {{"txn", {}}}, .append_step = push, .read_step = {"LRANGE", "{key}", "0", "-1"}};
    default:
      return {};
  }
}

class RespTemplateReader : request_text::TemplateReader {
 public:
  using TemplateReader::TemplateReader;

  RespTemplates read(const MachineWorkload& workload) {
    RespTemplates out = templates_for_redis(workload.kind);
    const auto document = parse(workload.resp);
    if (!document || document->root().truth()) return out;
    const Value root = document->root();
    const std::vector<std::string> functions = functions_of_workload(workload.kind);
    std::vector<std::string> keys = functions;
    keys.insert(keys.end(), {"confirm", "connect", "sentinel", "failed"});
    if (!is_object_with(root, "true or an object with commands", keys)) return out;

    for (const std::string& name : functions)
      if (const auto v = root.find(name)) function(*v, name, out);
    std::set<std::string> present;
    for (const auto& entry : out.functions) present.insert(entry.first);
    require_functions(root, present);

    if (const auto v = root.find("confirm"))
      for (const Value item : one_or_more(*v)) out.confirmations.push_back(confirmation(item));
    if (const auto v = root.find("connect"))
      for (const Value item : one_or_more(*v)) out.on_connect.push_back(words_of_request(item, {}));
    if (const auto v = root.find("sentinel")) out.sentinel = text(*v, "the name of the master, such as \"mymaster\",");
    if (const auto v = root.find("failed"))
      for (const Value item : one_or_more(*v)) out.failed.push_back(text(item, "a substring of an error message"));
    return out;
  }

 private:
  void function(Value v, const std::string& name, RespTemplates& out) {
    if (v.text() == "false") {
      out.functions.erase(name);
    } else if (name != "txn") {
      out.functions[name] = words_of_request(v, placeholders_of(name));
    } else if (is_object_with(v, "an object with a command for each kind of step", {"append", "read"})) {
      if (const auto step = v.find("append")) out.append_step = words_of_request(*step, {"key", "value"});
      if (const auto step = v.find("read")) out.read_step = words_of_request(*step, {"key"});
    }
  }

  RespCommand words_of_request(Value v, const std::vector<std::string>& placeholders) {
    allow_placeholders(placeholders);
    RespCommand words;
    if (v.is(json_text::JsonType::String)) {
      try {
        words = request_text::split_words(v.string());
      } catch (const std::invalid_argument& e) {
        problem(v, e.what());
        return {};
      }
    } else if (v.is(json_text::JsonType::Array)) {
      for (const Value word : v.children()) {
        if (!word.is(json_text::JsonType::String) && !word.is(json_text::JsonType::Number)) wrong(word, "a word");
        words.push_back(request_text::stored_text(word));
      }
    }
    if (words.empty()) wrong(v, "a command such as \"GET {key}\", or a list of its words,");
    for (const std::string& word : words) check_text(v, word);
    require_placeholders(v);
    return words;
  }

  RespCommand confirmation(Value v) {
    RespCommand words = words_of_request(v, {});
    if (words.empty()) return words;
    for (char& c : words.front())
      if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
    const bool is_known = (words[0] == "WAIT" && words.size() == 3) || (words[0] == "WAITAOF" && words.size() == 4);
    const auto is_count = [](const std::string& word) { return request_text::is_whole_number(word) && word[0] != '-'; };
    if (!is_known || !std::all_of(words.begin() + 1, words.end(), is_count))
      wrong(v, "\"WAIT REPLICAS MILLISECONDS\" or \"WAITAOF LOCAL REPLICAS MILLISECONDS\"");
    return words;
  }
};

}  // namespace

RespTemplates read_resp_templates(const MachineWorkload& workload, std::vector<TemplateProblem>& problems) {
  return RespTemplateReader(workload, problems).read(workload);
}

}  // namespace faultline
