// request_text.hpp: the placeholders in the templates of requests, such as "{base64 key}", and the forms of values.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/json_text.hpp"

namespace faultline::request_text {

/// The values of placeholders as JSON text, by their names, such as {"key", "\"k0\""} and {"value", "3"}.
using Values = std::map<std::string, std::string, std::less<>>;

/// Replaces the placeholders, and adds their names to `used`. Throws std::invalid_argument if one is wrong.
std::string fill(std::string_view text, const Values&, std::set<std::string>* used = nullptr);
/// The same for all strings of a JSON value. A string that is only "{json NAME}" becomes that value.
std::string fill_json(json_text::Value, const Values&, std::set<std::string>* used = nullptr);
/// Splits a command at the spaces that are neither in quotes nor in a placeholder. Throws std::invalid_argument.
std::vector<std::string> split_words(std::string_view command);

/// Nothing if the text is not JSON. The text must outlive the document.
std::optional<json_text::Document> document_of(std::string_view json);
/// What a server stores for a value: the text of a string, the digits of a whole number, or else the JSON text.
std::string stored_text(json_text::Value);
/// Is the text a number of 64 bits with a sign, exactly as std::to_string() writes it?
bool is_whole_number(std::string_view text);

std::string to_base64(std::string_view bytes);
/// Also takes the alphabet for URLs, and a text without padding.
std::optional<std::string> from_base64(std::string_view text);
/// Writes each byte as "%XX", but for letters, digits and the characters of `kept`.
std::string percent_encoded(std::string_view bytes, std::string_view kept = "-._~");

}  // namespace faultline::request_text
