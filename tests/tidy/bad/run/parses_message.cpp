#include <regex>  // bad: regex
const std::regex stall(" stalls for ");  // bad: regex
const char* const name = "std::regex";
