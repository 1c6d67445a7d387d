// test_defaults.cpp: what a test suite expects of `docker compose up`, so that it needs no x-faultline.
#include <algorithm>
#include <filesystem>

#include "machines/compose/project.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline::compose {
namespace {

/// Returns "8080:80" for "127.0.0.1:8080:80/tcp" or the long syntax. Empty for UDP, a range, or a random port.
std::string pair_of_published_port(const Tree& entry) {
  const auto field = [&](std::string_view key) { return entry.find(key) ? text_of(*entry.find(key)) : ""; };
  std::string pair = entry.is_map() ? field("published") + ":" + field("target") : text_of(entry);
  if (pair.ends_with("/tcp")) pair.resize(pair.size() - std::string_view("/tcp").size());
  if (std::ranges::count(pair, ':') > 1) pair.erase(0, pair.rfind(':', pair.rfind(':') - 1) + 1);
  return split_ports(pair) && field("protocol") != "udp" ? pair : "";
}

/// The names that the publishers of common databases, brokers, proxies and mocks give their images.
constexpr std::string_view stock_images =
    " postgres postgresql postgis pgvector timescaledb pgbouncer mysql mysql-server mariadb percona cockroach mongo"
    " mongodb cassandra scylla couchdb neo4j influxdb clickhouse clickhouse-server elasticsearch opensearch solr"
    " meilisearch qdrant dynamodb-local redis redis-stack redis-stack-server valkey keydb dragonfly memcached etcd"
    " consul zookeeper cp-zookeeper vault keycloak kafka cp-kafka redpanda pulsar rabbitmq nats eclipse-mosquitto"
    " activemq-artemis nginx haproxy traefik envoy caddy minio azurite localstack mailhog mailpit wiremock"
    " mockserver prometheus grafana adminer ";

/// The part of the path before that name, unless it is one of those names too.
constexpr std::string_view stock_publishers =
    " docker.io library bitnami bitnamilegacy apache apachepulsar confluentinc timescale ankane edoburu cockroachdb"
    " scylladb opensearchproject getmeili amazon eqalpha dragonflydb coreos etcd-development hashicorp redpandadata"
    " vectorized envoyproxy azure-storage axllent prom nginxinc ";

/// Such as "postgres:16" or "docker.io/bitnami/redis@sha256:...", unless the file builds that image itself.
bool is_stock_service(const Service& service, const Project& project) {
  const Tree* const image = service.keys.find("image");
  if (!image) return false;
  const auto builds_image = [&](const Service& each) {
    const Tree* const built = each.keys.find("image");
    return each.keys.member("build") != nullptr && built != nullptr && built->text == image->text;
  };
  const std::filesystem::path path = image->text;
  const std::string name = path.filename(), publisher = " " + path.parent_path().filename().string() + " ";
  return stock_images.contains(" " + name.substr(0, name.find_first_of(":@")) + " ") &&
         (!path.has_parent_path() || stock_publishers.contains(publisher) || stock_images.contains(publisher)) &&
         std::ranges::none_of(project.services, builds_image);
}

}  // namespace

void add_test_defaults(Tree& machines, Project& project) {
  std::vector<std::string> managed;
  for (const Service& service : project.services) {
    Tree* const group = machines.member(service.group);
    if (!group || group->find("client") || group->find("suite") || group->find("workload")) continue;
    if (const Tree* ports = service.keys.find("ports"); ports && !service.settings.member("ports")) {
      Tree pairs = list_at(*ports);
      for (const Tree& entry : items_of(*ports)) {
        const std::string pair = pair_of_published_port(entry);
        if (pair.empty())
          project.notes.push_back("the tests cannot reach the port in line " + std::to_string(entry.place.line) +
                                  " on localhost, because it is no single pair of TCP ports; they can use the name " +
                                  service.name());
        else if (!std::ranges::contains(pairs.children, pair, &Tree::text))
          pairs.children.push_back(string_at(entry, pair));
      }
      if (!pairs.children.empty()) group->set("ports", std::move(pairs));
    }
    if (group->find("trusted") || group->find("managed") || !is_stock_service(service, project)) continue;
    group->set("managed", plain_at(service.keys, "true"));
    managed.push_back(service.name());
  }
  if (!managed.empty())
    project.notes.push_back("not under test, but given outages: " + enumerate(managed) +
                            "; `x-faultline: {managed: false}` changes that");
}

}  // namespace faultline::compose
