// The parts of algorithm.hpp that are the same for all algorithms.
#include <deque>
#include <mutex>

#include "sim/process/algorithm.hpp"

namespace faultline::detail {

std::optional<std::string> fill_request(const RequestTable& table, void* const* fields, const RequestValues& values) {
  std::optional<std::string> problem;
  std::size_t used = 0;
  Draws draws(Key(values.draw, stream("fields")));
  for (std::size_t i = 0; i < table.count; ++i) {
    const RequestField& how = table.fields[i];
    void* const field = fields[i];
    const auto given = values.fields.empty() ? values.fields.end() : values.fields.find(std::string(table.names[i]));
    if (given == values.fields.end()) {
      if (how.kind == RequestField::Item) *static_cast<Payload*>(field) = values.item;
      else if (how.kind == RequestField::Process) *static_cast<ProcessId*>(field) = values.to;
      else if (how.kind == RequestField::Flag) *static_cast<bool*>(field) = values.flag;
      else how.draw(draws, {values.processes, values.item}, field);
      continue;
    }
    ++used;
    if (const auto* text = std::get_if<std::string>(&given->second.is); text && how.kind == RequestField::Item) {
      *static_cast<Payload*>(field) = Literal{*text};
      continue;
    }
    constexpr json::Get gets[] = {&json::get_any<Payload>, &json::get_any<ProcessId>, &json::get_any<bool>};
    const json::Get get = how.kind == RequestField::Other ? how.get : gets[how.kind];
    const auto find_unknown = how.kind == RequestField::Process ? &unknown_process_in<ProcessId> : how.unknown_process;
    std::string allowed;
    if (!get(given->second, field, allowed)) problem = std::string(table.names[i]) + ": expected " + allowed;
    else if (const auto unknown = find_unknown ? find_unknown(field, values.processes) : std::nullopt)
      problem = std::string(table.names[i]) + ": " + *unknown;
  }
  if (used < values.fields.size() && !problem)
    problem = no_such_field(table.type->name, {table.names, table.count}, values);
  return problem;
}

std::string make_request(const RequestTable& table, const void* request, void* const* fields,
                         const RequestValues& values) {
  fill_request(table, fields, values);
  return table.type->bytes_of(request);
}

std::span<const RequestInfo> request_infos(const RequestTable* const* tables) {
  std::vector<RequestInfo> infos;
  for (; *tables; ++tables) {
    const RequestTable& table = **tables;
    RequestInfo info{table.type, table.make, table.problem, table.by_first, {}, false, {}};
    info.command_field = table.command_field;
    for (std::size_t i = 0; i < table.count; ++i) {
      const auto kind = table.fields[i].kind;
      if (kind == RequestField::Flag && info.flag.empty()) info.flag = table.names[i];
      if (kind == RequestField::Item) info.has_payload = true;
      if (kind == RequestField::Item && info.payload_field.empty()) info.payload_field = table.names[i];
      if (kind == RequestField::Process) info.process_fields.push_back(table.names[i]);
    }
    infos.push_back(std::move(info));
  }
  static std::mutex mutex;
  static std::deque<std::vector<RequestInfo>> kept;
  const std::lock_guard lock(mutex);
  return kept.emplace_back(std::move(infos));
}

std::string join(std::string_view path, std::string_view address, std::string_view key) {
  return std::string(path).append(address).append(key);
}

void throw_not_handled(std::string_view algorithm, const Type& request) {
  throw std::logic_error(std::string(algorithm) + " does not handle " + std::string(request.name));
}

void throw_endless_upon(std::string_view algorithm) {
  throw std::runtime_error(std::string(algorithm) + "::upon never has nothing to do");
}

}  // namespace faultline::detail

void faultline::Context::throw_not_own_field() const {
  throw std::logic_error(std::string(module_->algorithm().name) +
                         " triggers a request on a module that is in no field of its own");
}
