// loaded_programs.hpp: decides when Program::load() reads a file again.
#pragma once
#include <memory>
#include <string>
#include <vector>

namespace faultline::nodes {

class Program;

/// While it lives, Program::load() returns for each file what it has returned first. So all runs are of one program,
/// also if the file is replaced.
class KeptPrograms {
 public:
  KeptPrograms();
  ~KeptPrograms();
  KeptPrograms(const KeptPrograms&) = delete;
  KeptPrograms& operator=(const KeptPrograms&) = delete;
};

/// Is a program kept for this file, although the file has other bytes now?
bool is_kept_but_replaced(const std::string& file);

/// `file` is for messages. Throws as Program::load() does.
std::shared_ptr<const Program> compile_program(const std::string& file, const std::string& bytes,
                                               std::vector<std::string> arguments);

}  // namespace faultline::nodes
