// algorithm_describe.hpp: makes the descriptions of an algorithm and of its port (algorithm_info.hpp) from their
// structs. This is a part of algorithm.hpp.
#pragma once
#include "sim/process/algorithm_checks.hpp"
#include "sim/process/draw.hpp"
#include "sim/process/item.hpp"
#include "sim/process/process.hpp"

namespace faultline::detail {

template <class List> struct TypeList;
template <class... T> struct TypeList<types<T...>> {
  static constexpr std::array<const Type*, sizeof...(T)> all{&type_of<T>...};
};

/// Makes a request. Sets `problem` if the values do not fit its fields.
template <class E> E fill(const RequestValues& values, std::optional<std::string>& problem) {
  E request{};
  std::size_t used = 0;
  Draws draws(Key(values.draw, stream("fields")));
  reflect::for_each_named(request, [&]<class F>(std::string_view name, F& field) {
    auto given = values.fields.find(std::string(name));
    std::string allowed;
    if (given != values.fields.end()) {
      ++used;
      if constexpr (std::is_same_v<F, Payload>) {
        if (const auto* text = std::get_if<std::string>(&given->second.is)) {
          field = Literal{*text};
          return;
        }
      }
      if (!json::get(given->second, field, allowed)) problem = std::string(name) + ": allowed is " + allowed;
      else if (const auto unknown = unknown_process(field, values.processes))
        problem = std::string(name) + ": " + *unknown;
    } else if constexpr (std::is_same_v<F, Payload>) field = values.item;
    else if constexpr (std::is_same_v<F, ProcessId>) field = values.to;
    else if constexpr (std::is_same_v<F, bool>) field = values.flag;
    else draw(draws, {values.processes, values.item}, field);
  });
  if (used < values.fields.size() && !problem)
    problem = no_such_field(reflect::type_name<E>(), reflect::field_names<E>, values);
  return request;
}
/// The names of its fields of type F.
template <class E, class F> std::vector<std::string_view> fields_of_type() {
  std::vector<std::string_view> names;
  const E value{};
  reflect::for_each_named(value, [&]<class G>(std::string_view name, const G&) {
    if (std::is_same_v<F, G>) names.push_back(name);
  });
  return names;
}
template <class E>
concept IsForFirstProcess = requires { requires E::by_first; };

template <class E> RequestInfo request_info() {
  check_size<E>();
  const auto make = [](const RequestValues& values) {
    std::optional<std::string> problem;
    return codec::encode(fill<E>(values, problem));
  };
  const auto find_problem = [](const RequestValues& values) {
    std::optional<std::string> problem;
    fill<E>(values, problem);
    return problem;
  };
  const auto flags = fields_of_type<E, bool>();
  return {&type_of<E>,
          make,
          find_problem,
          IsForFirstProcess<E>,
          flags.empty() ? std::string_view() : flags.front(),
          !fields_of_type<E, Payload>().empty(),
          fields_of_type<E, ProcessId>()};
}
template <class... E> std::vector<RequestInfo> request_infos(types<E...>) { return {request_info<E>()...}; }

template <class P> std::string_view default_of() {
  if constexpr (requires { P::by_default; }) return P::by_default;
  else return {};
}
template <class P> constexpr Usage usage_of() {
  if constexpr (requires { P::usage; }) return P::usage;
  else return Usage::Free;
}
/// If each process makes one request and gets one answer, the order at different processes cannot matter.
template <class P> constexpr bool is_judged_by_process() {
  if constexpr (requires { P::is_judged_by_process; }) return P::is_judged_by_process;
  else return usage_of<P>() == Usage::Once;
}
template <class P> const PortInfo& port_info() {
  static const std::vector<RequestInfo> requests = request_infos(typename P::Requests{});
  static const PortInfo info{reflect::type_name<P>(),
                             id_of(reflect::type_name<P>()),
                             P::source,
                             P::summary,
                             P::properties,
                             TypeList<typename P::Requests>::all,
                             TypeList<typename P::Indications>::all,
                             default_of<P>(),
                             requests,
                             usage_of<P>(),
                             is_judged_by_process<P>()};
  return info;
}

constexpr bool is_key(std::string_view field) { return field == "key" || field == "from" || field == "to"; }
/// Has command C a text field? If `keys`, only fields that are keys count, and otherwise only fields that are not.
template <class C> bool has_text(bool keys) {
  bool found = false;
  const C command{};
  reflect::for_each_named(command, [&]<class F>(std::string_view name, const F&) {
    if (std::is_same_v<F, std::string> && name != "expected" && is_key(name) == keys) found = true;
  });
  return found;
}
template <class C> Payload draw_command(Draws& draws, const Keys& keys, std::string_view unique) {
  C command{};
  reflect::for_each_named(command, [&]<class F>(std::string_view name, F& field) {
    if (name == "expected" && std::is_same_v<F, std::string>) return;
    if constexpr (std::is_same_v<F, std::string>) field = is_key(name) ? keys.draw(draws) : std::string(unique);
    else if constexpr (std::is_integral_v<F> || std::is_same_v<F, ProcessId>) field = static_cast<F>(draws.below(5));
    else draw(draws, {}, field);
  });
  return command;
}
template <class C> std::optional<Payload> command_from_json(const json::Value& fields, std::string& allowed) {
  C command{};
  if (!json::get(fields, command, allowed)) return {};
  if constexpr (requires { command.allowed(); }) {
    if (allowed = command.allowed(); !allowed.empty()) return {};
  }
  return command;
}
template <class C>
concept IsWrittenByHand = requires { requires C::by_hand; };

template <class C> CommandInfo command_info() {
  return {&type_of<C>,       &draw_command<C>,   &command_from_json<C>, IsWrittenByHand<C>,
          has_text<C>(true), has_text<C>(false), &rename_in_json<C>};
}
template <class... C> std::vector<CommandInfo> commands_of(types<C...>) { return {command_info<C>()...}; }
template <class M> std::vector<CommandInfo> commands_of() {
  if constexpr (requires { typename M::Commands; }) return commands_of(typename M::Commands{});
  else return {};
}
template <class M> std::span<const Property> properties_of() {
  if constexpr (requires { M::properties; }) return M::properties;
  else return {};
}
template <class M> auto reports() {
  if constexpr (requires { typename M::Reports; }) return typename M::Reports{};
  else return types<>{};
}

template <class M> constexpr std::string_view client_of() {
  if constexpr (requires { M::client_of; }) return M::client_of;
  else return {};
}

template <class M> std::vector<PartInfo> parts_of() {
  std::vector<PartInfo> parts;
  each_field<M>([&]<std::size_t I>() {
    using F = Field<M, I>;
    if constexpr (IsPart<F>)
      parts.push_back({reflect::field_name<M, I>, static_cast<std::uint8_t>(I),
                       is_use<F>      ? PartKind::Use
                       : is_shared<F> ? PartKind::Shared
                                      : PartKind::Instances,
                       &port_info<typename F::Port>()});
    if constexpr (is_instances<F>)
      parts.back().key = [](const void* key) { return json::encode(*static_cast<const typename F::Key*>(key)); };
  });
  return parts;
}
/// Can a parameter with this value be set to that JSON? If not, `allowed` says what is allowed.
template <class T> bool takes(const void* value, const json::Value& given, std::string& allowed) {
  T copy = *static_cast<const T*>(value);
  return json::get(given, copy, allowed);
}
template <class M> std::vector<ParameterInfo> parameters_of() {
  static const M fresh{};
  std::vector<ParameterInfo> parameters;
  each_field<M>([&]<std::size_t I>() {
    if constexpr (codec::is<Field<M, I>, Param>) {
      const auto& parameter = std::get<I>(reflect::fields(fresh));
      using T = std::remove_cvref_t<decltype(*parameter)>;
      parameters.push_back({reflect::field_name<M, I>, static_cast<std::uint8_t>(I), parameter.text(), &*parameter,
                            &json::Writer::put_any<T>, &takes<T>});
      if constexpr (std::is_same_v<T, ProcessId> || std::is_same_v<T, std::vector<ProcessId>>)
        parameters.back().rename = &rename_in_json<T>;
    }
  });
  return parameters;
}
}  // namespace faultline::detail
