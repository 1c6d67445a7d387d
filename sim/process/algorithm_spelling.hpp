// algorithm_spelling.hpp: finds the optional members of algorithms, ports and events, and refuses misspelt ones. This
// is a part of algorithm.hpp.
//
// C++ cannot list the functions and the static members of a struct. So a hook that About::hooks names must be there.
// And if an optional member is missing, no member of its type may have one of its usual misspellings as its name.
#pragma once
#include <algorithm>

#include "sim/process/algorithm_checks.hpp"

namespace faultline::detail {

template <class M> consteval AlgorithmHooks find_hooks() {
  AlgorithmHooks hooks;
  if constexpr (requires(M& m, Context& ctx) { m.upon(ctx); }) hooks.upon = true;
  if constexpr (requires(const M& m) { m.leader(); }) hooks.leader = true;
  if constexpr (requires(const M& m) { m.leader_term(); }) hooks.leader_term = true;
  if constexpr (requires(const M& m) { m.voting_members(); }) hooks.voting_members = true;
  if constexpr (requires(const M& m) { m.problem(std::uint32_t{}); }) hooks.problem = true;
  if constexpr (requires(const M& m) { m.synchrony_bound(); }) hooks.synchrony_bound = true;
  if constexpr (requires(const M& m) {
                  { m.is_recovering() } -> std::same_as<bool>;
                })
    hooks.is_recovering = true;
  return hooks;
}
template <class M> inline constexpr AlgorithmHooks hooks_of = find_hooks<M>();

template <class T, class Traits>
concept HasTraits = requires {
  { &T::traits } -> std::same_as<const Traits*>;
};
/// Has T a member `traits` of one of our types that is not the constant of type Traits?
template <class T, class Traits>
concept HasMisplacedTraits =
    listed<std::remove_cv_t<decltype(T::traits)>, types<PortTraits, EventTraits>> && !HasTraits<T, Traits>;

/// The member `traits` of T if it has the type Traits, and otherwise the defaults.
template <class Traits, class T> consteval Traits declared_traits() {
  if constexpr (HasTraits<T, Traits>) return T::traits;
  else return Traits{};
}
template <class E> inline constexpr EventTraits event_traits = declared_traits<EventTraits, E>();

template <class List> inline constexpr bool is_list_of_types = false;
template <class... T> inline constexpr bool is_list_of_types<types<T...>> = true;

// Each of these macros says whether the struct T has a member `name` of a certain kind.
// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are names and types
// clang-format off
#define FAULTLINE_IS_HOOK(name, R) requires(T& t) { { t.name() } -> std::convertible_to<R>; }
#define FAULTLINE_IS_UPON(name, R) requires(T& t, Context& ctx) { { t.name(ctx) } -> std::same_as<R>; }
#define FAULTLINE_IS_PROBLEM(name, R) requires(T& t) { { t.name(std::uint32_t{}) } -> std::same_as<R>; }
#define FAULTLINE_IS_CONSTANT(name, R) requires { { &T::name } -> std::same_as<const R*>; }
#define FAULTLINE_IS_ARRAY(name, R) requires { { T::name[0] } -> std::same_as<const R&>; }
#define FAULTLINE_IS_LIST(name, R) requires { requires is_list_of_types<typename T::name>; }
#define FAULTLINE_IS_FUNCTION(name) requires { requires std::is_member_function_pointer_v<decltype(&T::name)>; }
#define FAULTLINE_REFUSE(IS, R, right, wrong) \
  static_assert(!(IS(wrong, R)), "`" #wrong "` has no effect: did you mean `" #right "`?")
/// If T has no member `right`, it may have none with the other names.
#define FAULTLINE_SPELL(IS, R, right, a, b, c, d, e, f)                     \
  if constexpr (!(IS(right, R))) {                                          \
    FAULTLINE_REFUSE(IS, R, right, a); FAULTLINE_REFUSE(IS, R, right, b);   \
    FAULTLINE_REFUSE(IS, R, right, c); FAULTLINE_REFUSE(IS, R, right, d);   \
    FAULTLINE_REFUSE(IS, R, right, e); FAULTLINE_REFUSE(IS, R, right, f);   \
  }

template <class T> consteval void check_spelling_of_hooks() {
  using Leader = std::optional<ProcessId>;
  using Problem = std::optional<std::string>;
  using Members = std::vector<VotingMembers>;
  using Bound = std::optional<Duration>;
  FAULTLINE_SPELL(FAULTLINE_IS_UPON, bool, upon, Upon, uppon, upn, opon, uopn, upno)
  FAULTLINE_SPELL(FAULTLINE_IS_HOOK, Leader, leader, leadr, laeder, leder, lader, leaer, leadre)
  FAULTLINE_SPELL(FAULTLINE_IS_HOOK, Leader, leader, leeder, leadder, leaderr, Leader, ledaer, leaedr)
  FAULTLINE_SPELL(FAULTLINE_IS_HOOK, std::uint64_t, leader_term,
                  leaderterm, leader_trem, leader_tem, leaderTerm, leadr_term, laeder_term)
  FAULTLINE_SPELL(FAULTLINE_IS_HOOK, Members, voting_members,
                  voting_member, votingMembers, VotingMembers, votingmembers, voting_membres, voteing_members)
  FAULTLINE_SPELL(FAULTLINE_IS_PROBLEM, Problem, problem, problems, probelm, problme, porblem, problm, probem)
  FAULTLINE_SPELL(FAULTLINE_IS_HOOK, Bound, synchrony_bound,
                  synchrony_bounds, synchronyBound, synchronybound, syncrony_bound, synchony_bound, synchrony_bond)
  static_assert(hooks_of<T>.leader || !requires(T& t) { { t.leader() } -> std::convertible_to<Leader>; },
                "`leader()` has no effect: it must be const");
}
/// A function with the name of a hook must be that hook. Only `leader` may also be a helper, such as `leader(view)`.
template <class T> consteval void check_signatures_of_hooks() {
  constexpr AlgorithmHooks found = hooks_of<T>;
  static_assert(found.upon || !(FAULTLINE_IS_FUNCTION(upon)), "`upon` has no effect: write `bool upon(Context&)`");
  static_assert(found.leader || !requires(T& t, Context& ctx) { t.leader(ctx); },
                "`leader` has no effect: write `leader() const`");
  static_assert(found.leader_term || !(FAULTLINE_IS_FUNCTION(leader_term)),
                "`leader_term` has no effect: write `leader_term() const`");
  static_assert(found.voting_members || !(FAULTLINE_IS_FUNCTION(voting_members)),
                "`voting_members` has no effect: write `voting_members() const`");
  static_assert(found.problem || !(FAULTLINE_IS_FUNCTION(problem)),
                "`problem` has no effect: write `problem(std::uint32_t) const`");
  static_assert(found.synchrony_bound || !(FAULTLINE_IS_FUNCTION(synchrony_bound)),
                "`synchrony_bound` has no effect: write `synchrony_bound() const`");
  static_assert(!requires(const T& t) { { t.problem(std::uint32_t{}) } -> std::convertible_to<std::string>; },
                "`problem` would reject every scenario: it must return std::optional<std::string>");
}
/// The handler of E is optional, so one with other parameters would never be called.
template <class T, class E> consteval void check_optional_handler() {
  if constexpr (!Handles<T, E>) {
    static_assert(!requires(T& t, Context& ctx, E& e) { t.on(ctx, e); } && !requires(T& t, E& e) { t.on(e); },
                  "a handler of Start, Recover or Joined has no effect: write `on(Context&, const Event&)`");
  }
}
template <class T> consteval void check_spelling_of_lists() {
  FAULTLINE_SPELL(FAULTLINE_IS_LIST, void, Messages, Message, messages, Mesages, Messsages, Messges, Massages)
  FAULTLINE_SPELL(FAULTLINE_IS_LIST, void, Timers, Timer, timers, Timres, Timmers, Tiemrs, Timrs)
  FAULTLINE_SPELL(FAULTLINE_IS_LIST, void, Commands, Command, commands, Comands, Commmands, Commnads, Commads)
  FAULTLINE_SPELL(FAULTLINE_IS_LIST, void, Reports, Report, reports, Reprots, Repots, Repports, Reportes)
  FAULTLINE_SPELL(FAULTLINE_IS_ARRAY, Property, properties,
                  property, Properties, propertys, proprties, properites, propeties)
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, std::string_view, client_of,
                  clientof, clientOf, clients_of, client_off, cleint_of, clinet_of)
}
template <class T> consteval void check_members_of_port() {
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, Usage, usage, usages, useage, usgae, usag, uasge, usge)
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, std::string_view, by_default,
                  bydefault, byDefault, by_defualt, by_defaults, by_defaut, by_deafult)
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, bool, is_judged_by_process, judged_by_process, is_judged_by_processes,
                  is_judged_by_proces, is_juged_by_process, is_judge_by_process, isJudgedByProcess)
  FAULTLINE_SPELL(FAULTLINE_IS_LIST, void, Answers, Answer, answers, Anwsers, Awnsers, Ansers, Answeres)
}
template <class T> consteval void check_members_of_event() {
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, bool, read_only, readonly, readOnly, read_olny, read_onyl, raed_only, red_only)
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, bool, by_hand, byhand, byHand, by_hands, by_hnad, by_had, by_hadn)
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, bool, by_first, byfirst, byFirst, by_frist, by_fist, by_firts, by_fisrt)
  FAULTLINE_SPELL(FAULTLINE_IS_HOOK, std::string, allowed, alowed, allowd, Allowed, allows, alowwed, allwoed)
}
template <class T> consteval void check_spelling_of_port() {
  static_assert(!HasMisplacedTraits<T, PortTraits>, "a port needs `static constexpr PortTraits traits`");
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, PortTraits, traits, trait, Traits, triats, trats, tratis, port_traits)
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, PortTraits, traits, traitz, traist, trais, taits, tarits, traitss)
  check_members_of_port<T>();
}
template <class T> consteval void check_spelling_of_event() {
  static_assert(!HasMisplacedTraits<T, EventTraits>, "an event needs `static constexpr EventTraits traits`");
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, EventTraits, traits, trait, Traits, triats, trats, tratis, event_traits)
  FAULTLINE_SPELL(FAULTLINE_IS_CONSTANT, EventTraits, traits, traitz, traist, trais, taits, tarits, traitss)
  check_members_of_event<T>();
}
// clang-format on
// NOLINTEND(bugprone-macro-parentheses)
#undef FAULTLINE_IS_HOOK
#undef FAULTLINE_IS_UPON
#undef FAULTLINE_IS_PROBLEM
#undef FAULTLINE_IS_CONSTANT
#undef FAULTLINE_IS_ARRAY
#undef FAULTLINE_IS_LIST
#undef FAULTLINE_IS_FUNCTION
#undef FAULTLINE_REFUSE
#undef FAULTLINE_SPELL

/// Has T a field of that name? Bit I of `fields` says whether field I counts.
template <class T> consteval bool is_field_among(std::string_view name, std::uint64_t fields) {
  for (std::size_t i = 0; i < fields_in<T>; ++i)
    if ((fields >> i & 1) != 0 && reflect::field_names<T>[i] == name) return true;
  return false;
}
template <class M> consteval bool names_only_parameters() {
  bool all = true;
  for (const ParameterTraits& traits : M::about.parameters)
    all = all && is_field_among<M>(traits.name, fields_of_kind<M, ParamField>);
  return all;
}
template <class E, class List> consteval bool names_only_fields(const List& names, const List& by_default) {
  bool all = true;
  for (const std::string_view name : names) all = all && is_field_among<E>(name, ~0ULL);
  return all || std::equal(names.begin(), names.end(), by_default.begin(), by_default.end());
}
template <class E, std::size_t... I> consteval bool are_metrics_numbers(std::index_sequence<I...>) {
  constexpr std::uint64_t numbers =
      (0 | ... | (std::uint64_t{std::is_arithmetic_v<Field<E, I>> || std::is_same_v<Field<E, I>, Duration>} << I));
  bool all = true;
  for (const std::string_view name : event_traits<E>.metrics) all = all && is_field_among<E>(name, numbers);
  return all;
}
template <class E, class F> consteval bool begins_with_field() {
  if constexpr (fields_in<E> == 0) return false;
  else return std::is_same_v<Field<E, 0>, F>;
}

template <class E> consteval void check_event() {
  check_spelling_of_event<E>();
  if constexpr (requires { E::traits; }) {
    constexpr const EventTraits& traits = event_traits<E>;
    static_assert(names_only_fields<E>(traits.keys, EventTraits{}.keys) &&
                      names_only_fields<E>(traits.left_empty, EventTraits{}.left_empty),
                  "EventTraits name a field that the command does not have");
    static_assert(traits.command_field == EventTraits{}.command_field || is_field_among<E>(traits.command_field, ~0ULL),
                  "EventTraits name a field that the request does not have");
    static_assert(are_metrics_numbers<E>(std::make_index_sequence<fields_in<E>>{}),
                  "a metric in EventTraits must name a field that is a number, a bool or a Duration");
    using First =
        std::conditional_t<traits.means == EventMeaning::ChangesMembers, std::vector<ProcessId>,
                           std::conditional_t<traits.means == EventMeaning::ChangesLeader, ProcessId, std::uint64_t>>;
    static_assert(traits.means == EventMeaning::None || begins_with_field<E, First>(),
                  "the first field does not have the type that its EventMeaning needs");
  }
}
template <class... E> consteval void check_events(types<E...>) { (check_event<E>(), ...); }

/// Is the About of M a constant? Only then can the compiler check it.
template <class M>
concept HasConstantAbout = requires { typename std::bool_constant<M::about.hooks.upon>; };

template <class M> consteval void check_declarations() {
  static_assert(!HasMisplacedTraits<M, About>, "an algorithm has its traits in its About");
  check_spelling_of_hooks<M>();
  check_signatures_of_hooks<M>();
  check_optional_handler<M, Start>();
  check_optional_handler<M, Recover>();
  check_optional_handler<M, Joined>();
  check_spelling_of_lists<M>();
  if constexpr (HasConstantAbout<M>) {
    constexpr AlgorithmHooks named = M::about.hooks, found = hooks_of<M>;
    static_assert(!named.upon || found.upon, "About::hooks names a missing `bool upon(Context&)`");
    static_assert(!named.leader || found.leader, "About::hooks names a missing `leader() const`");
    static_assert(!named.leader_term || found.leader_term, "About::hooks names a missing `leader_term() const`");
    static_assert(!named.voting_members || found.voting_members,
                  "About::hooks names a missing `voting_members() const`");
    static_assert(!named.problem || found.problem, "About::hooks names a missing `problem(std::uint32_t) const`");
    static_assert(!named.synchrony_bound || found.synchrony_bound,
                  "About::hooks names a missing `synchrony_bound() const`");
    static_assert(!named.is_recovering || found.is_recovering,
                  "About::hooks names a missing `bool is_recovering() const`");
    static_assert(!named.is_recovering || !M::about.down_at_once.empty(),
                  "`is_recovering` has no effect without About::down_at_once");
    static_assert(names_only_parameters<M>(), "About::parameters names a field that is not a Param of the algorithm");
  }
}

}  // namespace faultline::detail
