// postgres_values.hpp: the fields of PostgreSQL messages, as text. A truncated message yields the fields that it has.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::rpc {

/// Removes a string and its terminating zero byte.
std::string_view take_postgres_string(std::string_view& fields);
/// Removes a count and that many numbers of `size` bytes, such as type OIDs. Returns as many as a summary can use.
std::vector<std::uint64_t> take_postgres_numbers(std::string_view& fields, std::size_t size);

/// The parameters of a Bind message behind its two names, such as "[17, NULL, paid]". Empty if it has none.
std::string text_of_postgres_parameters(std::string_view fields, const std::vector<std::uint64_t>& types);
/// The same for a DataRow message.
std::string text_of_postgres_row(std::string_view fields);
/// An ErrorResponse message, such as "ERROR 23505 duplicate key value violates unique constraint".
std::string text_of_postgres_error(std::string_view fields);

}  // namespace faultline::rpc
