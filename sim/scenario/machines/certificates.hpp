// certificates.hpp: finds the date from which the TLS certificates of a project are valid.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

namespace faultline {

/// The first whole day, as in Scenario::date, on which the certificate in a .pem, .crt, .cer or .cert file has begun.
/// Nothing for any other file, or if the default date of machines is late enough.
std::optional<std::int32_t> first_day_of_certificate(const std::string& file);
/// The latest such day among the files up to three levels below the directory.
std::optional<std::int32_t> first_day_of_certificates(const std::string& directory);

}  // namespace faultline
