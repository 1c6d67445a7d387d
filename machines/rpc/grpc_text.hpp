// grpc_text.hpp: the statuses and messages of gRPC, as text.
#pragma once
#include <string>
#include <string_view>

namespace faultline::rpc {

/// The values of grpc-status and grpc-message, such as "UNAVAILABLE no leader".
std::string text_of_grpc_status(std::string_view code, std::string_view message);

/// The fields of the first message in the start of a body, such as `17 "EUR" {1 2}`. The wire format of Protocol
/// Buffers has neither names nor exact types, so this guesses. Empty for a compressed message.
std::string text_of_grpc_message(std::string_view body);

}  // namespace faultline::rpc
