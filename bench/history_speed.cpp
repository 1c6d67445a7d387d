// history_speed FOLDER: the CPU time for reading and judging the histories that FOLDER/verdicts.csv lists. They are
// logs of etcd and histories of key-value stores (tests/check/history/data_test.cpp checks their verdicts).
#include <cstdio>
#include <ctime>

#include "check/history/linearizability/linearizable.hpp"
#include "check/history/models.hpp"
#include "check/history/read/formats.hpp"
#include "tests/support/folder.hpp"

namespace history = faultline::history;

int main(int argc, char** argv) {
  const std::filesystem::path folder = argc == 2 ? argv[1] : "";
  std::ifstream verdicts(folder / "verdicts.csv");
  std::string line;
  if (argc != 2 || !std::getline(verdicts, line)) {
    std::fputs("usage: history_speed FOLDER, which has a file verdicts.csv\n", stderr);
    return 2;
  }
  const std::clock_t began = std::clock();
  std::size_t histories = 0, steps = 0;
  for (; std::getline(verdicts, line); ++histories) {
    const std::string file = line.substr(0, line.find(','));
    const history::Model& model =
        file.starts_with("etcd") ? history::model_of<history::CasRegister>() : history::model_of<history::KeyValue>();
    const std::string text = faultline::testing::read(folder / file);
    const auto format = history::guess_format(text, file).value_or(history::Format::Edn);
    const auto read = history::read_history(text, file, format, model);
    const auto* operations = std::get_if<history::History>(&read);
    if (text.empty() || operations == nullptr) {
      std::fprintf(stderr, "%s is no history\n", file.c_str());
      return 2;
    }
    steps += history::linearizable(*operations, model).steps;
  }
  const double seconds = static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC;
  std::printf("%zu histories, %zu steps, %.3f s\n", histories, steps, seconds);
}
