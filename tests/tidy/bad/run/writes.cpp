std::ofstream report("report.html");  // bad: unguarded-write
std::ifstream input("scenario.json");
