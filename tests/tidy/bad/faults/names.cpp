#include "protocols/named.hpp"  // bad: protocol-name
bool a = port == "Lending";  // bad: protocol-name
bool b = name == "LazyLender";  // bad: protocol-name
bool c = key.ends_with(".lease");  // bad: protocol-name
const Variation d[] = {{"lease", {"\"0s\""}}};  // bad: protocol-name
bool e = promises(properties, "MUTEX");  // bad: protocol-name
const char* f = "no run breaks LEND-FAIR";  // bad: protocol-name
const char* g = "{\"HandOver\": {\"to\": 1}}";  // bad: protocol-name
const char* h = "Put";  // bad: protocol-name
const char* i = "Borrow";  // bad: protocol-name
const char* j = "the lease of a leader ends";  // Lender has "lease"
bool k = c == '"' && name == "Lender";  // bad: protocol-name
bool l = lower(name) == "lender";  // bad: protocol-name
bool m = fields.contains("days");  // bad: protocol-name
