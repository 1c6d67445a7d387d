// page_file.hpp: the HTML file of a page, and how data gets into it. page_file.cpp also defines page_of().
#pragma once
#include <string>

namespace faultline::tools {

/// Compresses JSON with gzip, and returns it in base64. tools/page/web/data.js unpacks it.
std::string pack_for_page(std::string json);

}  // namespace faultline::tools
