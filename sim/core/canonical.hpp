// canonical.hpp: which types have a canonical form, and the one error for a field that has none.
#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include "sim/core/reflect.hpp"
#include "sim/core/types.hpp"

namespace faultline::json {
struct Writer;
}

namespace faultline::codec {

struct Sizer;
class Reader;

template <class T, template <class...> class C> inline constexpr bool is = false;
template <template <class...> class C, class... A> inline constexpr bool is<C<A...>, C> = true;
template <class T> inline constexpr bool is_duration = false;
template <class R, class P> inline constexpr bool is_duration<std::chrono::duration<R, P>> = true;
template <class T> inline constexpr bool is_time = false;
template <class C, class D> inline constexpr bool is_time<std::chrono::time_point<C, D>> = true;
template <class T> inline constexpr bool is_array = false;
template <class T, std::size_t N> inline constexpr bool is_array<std::array<T, N>> = true;
/// An integer or an enum. An enum needs a fixed underlying type, as `enum class E` and `enum E : int` have. Without
/// one, it would be undefined behaviour to decode a number that is none of its values.
template <class T>
concept Whole = std::is_integral_v<T> || (std::is_enum_v<T> && requires { T{0}; });
/// Is it a std::array of bytes? They are copied with one memcpy.
template <class T> inline constexpr bool is_bytes = false;
template <std::size_t N> inline constexpr bool is_bytes<std::array<std::uint8_t, N>> = true;
template <class T>
concept Ordered = is<T, std::set> || is<T, std::map>;
template <class T>
concept Tuple = is<T, std::pair> || is<T, std::tuple>;

/// Does the class write or read itself?
template <class T>
concept EncodesItself = requires(T& v, Sizer& out) { v.put(out); } ||
                        requires(T& v, json::Writer& out) { v.put(out); } || requires(T& v, Reader& in) { v.get(in); };

/// May a field have this type? It looks into containers, but not into structs, which are checked by themselves.
template <class T>
inline constexpr bool fits_field = Whole<T> || is_duration<T> || is_time<T> || std::is_same_v<T, std::string> ||
                                   reflect::Aggregate<T> || EncodesItself<T>;
template <class T> inline constexpr bool fits_field<const T> = fits_field<T>;
template <class T> inline constexpr bool fits_field<std::optional<T>> = fits_field<T>;
template <class T, class A> inline constexpr bool fits_field<std::vector<T, A>> = fits_field<T>;
template <class T, std::size_t N> inline constexpr bool fits_field<std::array<T, N>> = fits_field<T>;
template <class T, class C, class A> inline constexpr bool fits_field<std::set<T, C, A>> = fits_field<T>;
template <class... T>
inline constexpr bool fits_field<std::tuple<T...>> =
    std::conjunction_v<std::bool_constant<fits_field<std::remove_cvref_t<T>>>...>;
template <class K, class T, class C, class A>
inline constexpr bool fits_field<std::map<K, T, C, A>> = fits_field<std::tuple<K, T>>;
template <class A, class B> inline constexpr bool fits_field<std::pair<A, B>> = fits_field<std::tuple<A, B>>;
template <class... T> inline constexpr bool fits_field<std::variant<T...>> = fits_field<std::tuple<T...>>;

namespace shape {
/// Unlike braces, parentheses do not spread values over the elements of a C array.
template <class T, class Indices> inline constexpr bool takes_one_value_for_each = false;
template <class T, std::size_t... I>
inline constexpr bool takes_one_value_for_each<T, std::index_sequence<I...>> =
    requires { T(reflect::detail::AnyAt<I>{}...); };

/// Converts to each base class of T that hides fields from reflect.hpp. A lone base with one field hides none.
template <class T> struct AnyBase {
  AnyBase();  // so that it is no aggregate, and no message
  template <class Base>
    requires(std::is_base_of_v<Base, T> && !std::is_same_v<Base, T> &&
             !(reflect::field_count<T> == 1 && reflect::field_count<Base> == 1))
  operator Base() const {
    __builtin_unreachable();
  }
};
/// The second condition rules out a first field that can be made of anything.
template <class T>
concept HasBase = (reflect::field_count<T> > 0) && requires { T{AnyBase<T>{}}; } && !requires { T{AnyBase<void>{}}; };

/// Can reflect.hpp find the fields? It cannot if there are too many, if one is a C array, or if there is a base class.
template <class T> consteval bool has_plain_fields() {
  constexpr std::size_t count = reflect::field_count<T>;
  if constexpr (count > reflect::most_fields || HasBase<T>) return false;
  else if constexpr (count < 2) return true;
  else return takes_one_value_for_each<T, std::make_index_sequence<count>>;
}

struct AnyArrayField {
  template <class... F> auto operator()(const F&... /*fields*/) const {
    return std::bool_constant<(std::is_array_v<F> || ...)>{};
  }
};
template <class T>
concept HasCArray = !HasBase<T> && decltype(reflect::with_fields(std::declval<const T&>(), AnyArrayField{}))::value;

/// Counts the fields before the first one that does not fit. Unlike reflect::FieldsOf, it can look at bit-fields.
struct FitFields {
  template <class... F> static consteval std::size_t count() {
    std::size_t at = 0;
    (void)((fits_field<F> && ++at != 0) && ...);
    return at;
  }
  template <class... F> auto operator()(const F&... /*fields*/) const {
    return std::integral_constant<std::size_t, count<F...>()>{};
  }
};
template <class T>
inline constexpr std::size_t first_unfit = decltype(reflect::with_fields(std::declval<const T&>(), FitFields{}))::value;
}  // namespace shape

/// The name of a field as a template argument, because compilers print these.
template <std::size_t size> struct FieldName {
  char is[size + 1]{};  // NOLINT(modernize-avoid-c-arrays): compilers print only this as a text
  consteval explicit FieldName(std::string_view name) { name.copy(is, size); }
};
template <class Struct, FieldName name, class Type> inline constexpr bool can_be_field = false;
template <class Struct> inline constexpr bool is_plain_struct = shape::has_plain_fields<Struct>();
template <class T>
concept ReadableStruct = reflect::Aggregate<T> && is_plain_struct<T>;
template <class T>
concept PlainStruct = ReadableStruct<T> && reflect::detail::HasNoBitField<T>;

/// Have all fields of the struct a canonical form? Code that visits fields asks this first, and otherwise only calls
/// refuse_fields(). So the compiler reports one error.
template <class T> consteval bool has_fit_fields() {
  if constexpr (!is_plain_struct<T>) return false;
  else return shape::first_unfit<T> == reflect::field_count<T>;
}
/// The same for code that changes fields or needs their names. A bit-field can only be read.
template <class T> consteval bool has_whole_fit_fields() {
  if constexpr (has_fit_fields<T>()) return reflect::detail::HasNoBitField<T>;
  else return false;
}

template <class Struct, FieldName name, class Type> void refuse_field() {
  static_assert(can_be_field<Struct, name, Type>,
                "this type has no canonical form: it cannot be part of a message or of state. Use integers, "
                "std::string, std::vector, std::map, std::set, std::optional, std::variant and plain structs, or "
                "wrap volatile state in OpaqueField<T>");
}
template <class Struct, FieldName name, class Type> void refuse_array() {
  static_assert(can_be_field<Struct, name, Type>, "a field of this struct is a C array: write std::array");
}
template <class T> void refuse_first_unfit() {
  constexpr std::string_view name = reflect::detail::name_at<T, shape::first_unfit<T>>;
  using Field = decltype(reflect::field<shape::first_unfit<T>>(std::declval<T&>()));
  using Type = std::remove_cvref_t<Field>;
  if constexpr (std::is_array_v<Type>) refuse_array<T, FieldName<name.size()>(name), Type>();
  else refuse_field<T, FieldName<name.size()>(name), Type>();
}
template <class T> void refuse_fields() {
  if constexpr (has_fit_fields<T>()) {
    static_assert(has_whole_fit_fields<T>(), "a field of this struct is a bit-field: remove its width");
  } else if constexpr (is_plain_struct<T> || shape::HasCArray<T>) {
    refuse_first_unfit<T>();
  } else if constexpr (shape::HasBase<T>) {
    static_assert(is_plain_struct<T>, "this struct has a base class: make it a field");
  } else {
    static_assert(is_plain_struct<T>, "this struct has more than 64 fields; split it into two structs");
  }
}

}  // namespace faultline::codec
