#include "check/history/read/vocabulary.hpp"

#include <catch2/catch.hpp>

namespace faultline::history::vocabulary {

// Do not update these strings. A file that is misread needs --field, not another word.
TEST_CASE("the word lists of the history reader are frozen") {
  const auto all = [](std::span<const std::string_view> words) {
    std::string text;
    for (const std::string_view word : words) text.append(word).append(" ");
    return text;
  };
  CHECK(all(keys) ==
        "k key keys reg register obj object item entity resource path file var variable cell slot row doc "
        "document record account user addr address location name queue topic lock counter set table bucket "
        "partition shard pk tenant namespace ");
  CHECK(all(annotations) ==
        "node host server replica leader via src dest client process thread worker index seq op req request msg "
        "trace error debug retry retries attempt latency duration lag timeout term version revision size count ");
  CHECK(all(suffixes) == "id name no num s sec ms us ns bytes ");
  CHECK(all(timestamps) == "timestamp ts timens timeus timems timenanos walltime @timestamp ");
  CHECK(all(faults) == "nemesis fault partition heal kill crash start stop pause resume ");
  CHECK(all(errors) ==
        "timeout timedout deadline error exception fail unknown unavailable unreachable refused cancel abort "
        "connection indeterminate notfound nokey leader noresponse noreply ");

  const auto used_as = [&](SuccessUse use) {
    std::vector<std::string_view> words;
    for (const SuccessWord& success : successes)
      if ((success.uses & use) != 0) words.push_back(success.word);
    return all(words);
  };
  CHECK(used_as(NoError) ==
        "ok okay success successful succeeded done 200ok http200 http200ok 0x0 statusok errok nil null none "
        "errnone 0 false noerr noerror noerrors na undefined ");
  CHECK(used_as(Acknowledgement) ==
        "ok okay success successful succeeded done stored created written committed deleted accepted applied "
        "acknowledged ");
  CHECK(used_as(Status) == "ok zok ");
  CHECK(success_stem == "succe");
}

}  // namespace faultline::history::vocabulary
