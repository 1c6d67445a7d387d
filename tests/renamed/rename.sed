# Makes one source of a user's project from the sources of Raft, its commands and its checker. It lies outside of our
# namespace, and the algorithm, its properties, its parameters, its commands and their fields have other names.
/^#pragma once/d
/^#include "protocols\/replication\/raft.hpp"/d
s/^namespace faultline \{/using namespace faultline;/
/^\}  \/\/ namespace faultline$/d
# Of members.hpp, it takes only the commands.
/^\/\/\/ A log may also have commands/,/^\}$/d
/^\/\/\/ Returns the command in a log entry/,/^\}$/d
s/^(template const Algorithm& )(algorithm<)/\1faultline::\2/
s/\bRaft\b/Ferry/g
s/RAFT/FERRY/g
s/\bChangeMembers\b/NewCrew/g
s/\bTransferLeadership\b/HandOver/g
/^#include/!s/\bmembers\b/crew/g
s/\belection_low\b/shortest_wait/g
s/\belection_high\b/longest_wait/g
s/\bheartbeat\b/pulse/g
s/\bbatch\b/bundle/g
s/\bpre_vote\b/asks_first/g
s/\bcheck_quorum\b/resigns/g
s/\blease\b/tenure/g
s/^void raft_checkers\(\) \{/void know_ferry() { know<Ferry>();/
