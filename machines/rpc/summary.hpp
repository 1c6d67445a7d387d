// summary.hpp: turns the bytes of a call into the one line of a Message.
#pragma once
#include "machines/rpc/decoder.hpp"

namespace faultline::rpc {

/// Collapses whitespace, and writes other bytes outside printable ASCII as \xNN. Reads the whole text.
std::string one_line(std::string_view text);
/// Whether the bytes contain no control character other than whitespace.
bool is_text(std::string_view bytes);
std::string in_upper_case(std::string_view);

/// Appends to `start` as many bytes as a summary can show.
void keep_start(std::string& start, std::string_view bytes);
/// Appends a space and the text as one line, unless it is blank, and cuts the summary to its limit.
void append_words(std::string& summary, std::string_view text);

/// One line that leaves room for values behind it. A long name loses its middle, since SQL has its keys at the end.
std::string short_name(std::string_view name);

Message request_message(std::uint64_t call, std::string_view name, std::string_view values);
/// Omits a body that is not text.
Message http_request_message(std::uint64_t call, std::string_view method, std::string_view target,
                             std::string_view body);
Message response_message(std::uint64_t call, std::string_view text, bool is_error);

}  // namespace faultline::rpc
