// save_scenario.hpp: writes scenarios, and never in the place of a saved failure.
#pragma once
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace faultline {

struct SavedScenario {
  std::string file;  ///< after a problem: the draft, or empty
  std::optional<std::string> problem;
  bool is_new = false;  ///< otherwise the file had this scenario already
};

/// Writes the scenario to FOLDER/NAME.json, or to NAME-2.json and so on if that has something else. Makes the folder.
/// `draft` is a new file of this function for the same failure, which the scenario replaces.
SavedScenario save_failure(const std::string& folder, const std::string& name, const std::string& text,
                           const std::string& draft = {});

/// Makes the folder for save_failure() early, and removes it again if it stays empty. Real programs may list the folder
/// in which it lies, so their runs would change when it appears.
class EarlyFolder {
 public:
  explicit EarlyFolder(const std::string& folder);
  ~EarlyFolder();
  EarlyFolder(const EarlyFolder&) = delete;
  EarlyFolder& operator=(const EarlyFolder&) = delete;

 private:
  std::vector<std::filesystem::path> made_;  // the innermost one first
};

/// Writes the scenario to the file that the user has named. Returns a sentence if that fails.
std::optional<std::string> write_scenario_file(const std::string& file, const std::string& text);

}  // namespace faultline
