const Key keys[] = {{"lease", read_lease}};
bool a = has(algorithm.parameters,
             "lease");  // bad: protocol-name
const std::string b = name + ".lease";  // bad: protocol-name
bool c = field.first == "shelf" && !commands.empty();  // bad: protocol-name
const Key d[] = {{"title", read_title}};
