#include "tools/trace/rewording.hpp"

#include <algorithm>
#include <map>
#include <regex>

namespace faultline {

std::string with_process_names(const std::string& sentence,
                               const std::function<std::string(ProcessId)>& name_of_process) {
  static const std::regex processes(R"(\b[Pp]rocess (\d{1,9})\b|\b[Pp]rocesses ((?:\d{1,9}, )*\d{1,9} and \d{1,9})\b)");
  static const std::regex number(R"(\d+)");
  const std::size_t first_quote = sentence.find('"');
  const std::size_t last_quote = sentence.rfind('"');
  std::string text;
  std::size_t copied = 0;
  for (std::sregex_iterator found(sentence.begin(), sentence.end(), processes), end; found != end; ++found) {
    const auto at = static_cast<std::size_t>(found->position());
    if (at > first_quote && at < last_quote) continue;
    text += sentence.substr(copied, at - copied);
    const std::string list = found->str(1) + found->str(2);
    for (std::sregex_iterator id(list.begin(), list.end(), number); id != end; ++id)
      text += id->prefix().str() + name_of_process(ProcessId{static_cast<std::uint32_t>(std::stoul(id->str()))});
    copied = at + static_cast<std::size_t>(found->length());
  }
  return text + sentence.substr(copied);
}

std::string with_packets_in_words(std::string sentence) {
  constexpr std::pair<std::string_view, std::string_view> words[] = {
      {"SynAck", "a SYN-ACK"}, {"Syn", "a SYN"}, {"Datagram", "a datagram"}, {"Data", "data"},
      {"Ack", "an ACK"},       {"Fin", "a FIN"}, {"Reset", "a reset"},       {"Unreachable", "\"port unreachable\""}};
  for (const auto& [type, word] : words) {
    const std::string name = "IpPacket::" + std::string(type);
    for (std::size_t at = sentence.find(name); at != sentence.npos; at = sentence.find(name, at + 1))
      if (std::ranges::count(std::string_view(sentence).substr(0, at), '"') % 2 == 0)
        sentence.replace(at, name.size(), word);
  }
  return sentence;
}

std::string with_operation_times(const std::string& text, std::string (*text_of_time)(Time)) {
  static const std::regex times(
      R"(\(from ([0-9]{1,10}(?:\.[0-9]+)?)([num]?)s to ([0-9]{1,10}(?:\.[0-9]+)?)([num]?)s\))");
  std::smatch found;
  if (!std::regex_search(text, found, times)) return text;
  const auto plain = [&](std::size_t group) {
    const std::map<std::string, double> seconds{{"n", 1e-9}, {"u", 1e-6}, {"m", 1e-3}, {"", 1}};
    const std::chrono::duration<double> since(std::stod(found.str(group)) * seconds.at(found.str(group + 1)));
    return text_of_time(Time{std::chrono::round<Duration>(since)});
  };
  return found.prefix().str() + "(from " + plain(1) + " to " + plain(3) + ")" +
         with_operation_times(found.suffix(), text_of_time);
}

std::string with_spaced_units(std::string_view text) {
  static const std::regex quote_or_duration(R"(("[^"]*")|\b([0-9]+)(ns|us|ms|s|min|h)\b)");
  std::string result;
  std::match_results<std::string_view::const_iterator> found;
  while (std::regex_search(text.begin(), text.end(), found, quote_or_duration)) {
    result += found.prefix().str() + (found[1].matched ? found.str(1) : found.str(2) + " " + found.str(3));
    text.remove_prefix(static_cast<std::size_t>(found.position() + found.length()));
  }
  return result.append(text);
}

}  // namespace faultline
