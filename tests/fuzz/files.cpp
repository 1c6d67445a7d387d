// The targets for the recordings of ranks and for the histories of other systems.
#include <filesystem>
#include <fstream>
#include <iterator>

#include "check/history/formats.hpp"
#include "check/history/models.hpp"
#include "sim/recording/recording.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {

void recording(std::string_view bytes) {
  const Recording read = decode_recording(bytes, "fuzz");
  if (read.problem || read.cut_short) return;
  expect(!read.entries.empty() && std::holds_alternative<Finished>(read.entries.back()),
         "a recording without an end counts as whole");
}

std::vector<std::string> recording_corpus() {
  const std::filesystem::path path = "fuzz-corpus.recording";
  {
    RecordingWriter writer(path, {.scenario = "{}", .seed = 1, .rank = 0, .ranks = 2, .tool = "fuzz"});
    writer.add(Batch{.at = Time{Duration(5)}, .digest = 7, .envelopes = {Envelope{}}, .resolved_targets = {}});
    writer.add(StoreFailed{});
    writer.add(DiskRead{});
    writer.add(Snapshot{"state"});
    writer.add(Finished{});
    expect(!writer.problem(), "no recording could be written");
  }
  std::ifstream file(path, std::ios::binary);
  const std::string bytes(std::istreambuf_iterator<char>(file), {});
  std::filesystem::remove(path);
  return {bytes};
}

void history_text(std::string_view bytes) {
  if (bytes.size() < 2) return;
  static const auto models = history::models();
  const auto format = static_cast<history::Format>(static_cast<unsigned char>(bytes[0]) % 3);
  const history::Model& model = *models[static_cast<unsigned char>(bytes[1]) % models.size()];
  const auto read = history::read_history(bytes.substr(2), "fuzz", format, model);
  if (const auto* problems = std::get_if<1>(&read)) expect(!problems->empty(), "refused without a reason");
}

std::vector<std::string> history_corpus() {
  // In the order of history::Format.
  const char* const texts[] = {
      "INFO  jepsen.util - 0 :invoke :cas [1 2]\nINFO  jepsen.util - 0 :fail :cas [1 2]\n",
      R"([{:process 0, :type :invoke, :f :txn, :value [[:append 1 2] [:r 1 nil]], :time 5} ; a comment
          {:process :nemesis, :type :info, :f :start, :value #{"n1" #inst "2020"}}
          {:process 0, :type :ok, :f :txn, :value [[:append 1 2] [:r 1 [2]]]}])",
      R"({"process": 0, "type": "invoke", "f": "write", "key": "k\u00e9", "value": 1, "time": 10}
         {"process": 0, "type": "ok", "f": "write", "value": 1})"};
  std::vector<std::string> all;
  for (std::size_t format = 0; format < std::size(texts); ++format)
    for (std::size_t model = 0; model < history::models().size(); ++model)
      all.push_back(std::string{static_cast<char>(format), static_cast<char>(model)} + texts[format]);
  return all;
}

}  // namespace faultline::fuzz
