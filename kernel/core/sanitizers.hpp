// sanitizers.hpp: recognizes the report of a sanitizer as its runtime writes it.
//
// An exit status is not enough, because ThreadSanitizer lets a server continue and a parent may ignore its child's
// status. The log is not enough either, because a daemon writes to a file.
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace faultline::kernel {

/// Returns a summary if `written`, the buffer of one write, is the line that identifies a report.
std::optional<std::string> sanitizer_summary(std::string_view written);

}  // namespace faultline::kernel
