// The name server of a machine (RFC 1035), for resolvers that do not read /etc/hosts.
#include <strings.h>

#include "kernel/net/parts.hpp"

namespace faultline::kernel {
namespace {

struct DnsHeader {
  std::uint16_t id, flags, questions, answers, authorities, additions;
};

std::string dns_number(std::uint16_t number) { return std::string(bytes_of(htons(number))); }

struct DnsRecords {
  std::vector<std::uint32_t> addresses;
  std::uint32_t seconds_to_live;
};

/// Nothing if the name does not exist.
std::optional<DnsRecords> records_of_host(const MachineSetup& setup, const std::string& name) {
  constexpr std::uint32_t ttl_of_fixed_name = 600, ttl_of_movable_name = 1;
  const auto is_name = [&](const std::string& other) {
    return other.size() == name.size() && strcasecmp(other.c_str(), name.c_str()) == 0;
  };
  if (is_name("localhost")) return DnsRecords{{INADDR_LOOPBACK}, ttl_of_fixed_name};
  for (const auto& [other, addresses] : setup.dns_names)
    if (is_name(other)) return DnsRecords{addresses, ttl_of_movable_name};
  for (const MachineSetup::Host& host : setup.hosts)
    if (is_name(host.name)) return DnsRecords{{host.address}, ttl_of_fixed_name};
  return std::nullopt;
}

}  // namespace

std::string answer_dns(Network::Parts& network, std::string_view query) {
  constexpr std::uint16_t is_answer = 0x8000, is_authority = 0x400, wants_recursion = 0x100, has_recursion = 0x80;
  constexpr std::uint16_t bad_format = 1, server_failure = 2, no_such_name = 3;
  constexpr std::uint16_t type_a = 1, type_aaaa = 28, class_internet = 1, first_name = 0xc00c;
  constexpr std::size_t longest_label = 63;
  const auto asked = value_in<DnsHeader>(query);
  if (query.size() < sizeof asked || (ntohs(asked.flags) & is_answer) != 0) return {};
  const auto header = [&](std::uint16_t code, std::uint16_t questions, std::uint16_t answers) {
    const std::uint16_t flags = is_answer | is_authority | has_recursion | (ntohs(asked.flags) & wants_recursion);
    return std::string(bytes_of(DnsHeader{asked.id, htons(flags | code), htons(questions), htons(answers), 0, 0}));
  };

  std::string name;
  std::size_t at = sizeof asked;
  while (at < query.size() && query[at] != 0) {
    const std::size_t size = static_cast<unsigned char>(query[at]);
    if (size > longest_label) return header(bad_format, 0, 0);
    if (!name.empty()) name += '.';
    name += query.substr(at + 1, size);
    at += size + 1;
  }
  const std::size_t end = at + 5;  // after the empty label, the type and the class
  if (ntohs(asked.questions) != 1 || end > query.size()) return header(bad_format, 0, 0);
  const std::string question(query.substr(sizeof asked, end - sizeof asked));

  std::optional<DnsRecords> records = records_of_host(network.kernel.setup, name);
  if (!records) return header(no_such_name, 1, 0) + question;
  std::vector<std::uint32_t>& addresses = records->addresses;
  if (addresses.empty()) return header(server_failure, 1, 0) + question;
  const std::string kind = dns_number(type_a) + dns_number(class_internet);
  if (question.ends_with(dns_number(type_aaaa) + dns_number(class_internet)) && !network.names_with_ipv4.contains(name))
    network.want_ipv6();
  if (!question.ends_with(kind)) return header(0, 1, 0) + question;
  if (network.names_with_ipv4.insert(name).second) network.needs_ipv6 = false;
  // The id of a query is random, so clients spread over the addresses. Twelve records fit 512 bytes with any name.
  constexpr std::size_t most_records = 12;
  std::ranges::rotate(addresses, addresses.begin() + static_cast<std::ptrdiff_t>(asked.id % addresses.size()));
  addresses.resize(std::min(addresses.size(), most_records));
  std::string response = header(0, 1, addresses.size()) + question;
  for (const std::uint32_t address : addresses)
    response.append(dns_number(first_name))
        .append(kind)
        .append(bytes_of(htonl(records->seconds_to_live)))
        .append(dns_number(4))
        .append(bytes_of(htonl(address)));
  return response;
}

}  // namespace faultline::kernel
