// signature.hpp: identifies a violation in a saved failure, so that the file passes for no other bug.
//
// A signature consists of the property, the code and the cause, as in "RUNS: command-failed, db python3 exit 1
// KeyError". It must survive a rebuild, another host and a later release. So it contains no time, id, path, line number
// or sentence of ours. The output of programs has passed the SecretFilter. Only the first line of a Violation::cause
// counts: further lines may tell bugs apart within one campaign.
#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "check/check.hpp"

namespace faultline {

/// "LIN" for the outermost module, and "ConsensusTotalOrder.consensus[].CAGR" for all instances of an inner one.
std::string path_of_property(const Finding&);

std::string make_signature(std::string_view module, std::string_view check, std::string_view code,
                           std::string_view cause);
/// One for each cause of a violated finding. A finding without a Violation has its code in Finding::cause.
std::vector<std::string> signatures_of(const Finding&);
/// Those of all violated findings, each once.
std::vector<std::string> signatures_of(std::span<const Finding>);
/// Whether the signature is about the property of this finding.
bool is_signature_of(std::string_view signature, const Finding&);

/// The first words of a program's output, without those that contain a digit or a slash.
std::string lasting_words(std::string_view output);
/// Why a program has ended: the failed assertion, or else the exception, or else its lasting last words.
/// `text` may contain a LastWords::clause(), and `frames` are LastWords::frames.
std::string cause_of_end(std::string_view text, std::string_view frames = {});

}  // namespace faultline
