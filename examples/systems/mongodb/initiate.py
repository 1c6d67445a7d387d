"""initiate.py HOST,HOST,...: forms the replica set, and waits until every member replicates."""
import sys

from pymongo import MongoClient  # type: ignore

hosts = sys.argv[1].split(",")
MongoClient(hosts[0], directConnection=True).admin.command("replSetInitiate", {
    "_id": "rs",
    "members": [{"_id": index, "host": host} for index, host in enumerate(hosts)],
    "settings": {"electionTimeoutMillis": 1500, "heartbeatIntervalMillis": 500},
})
MongoClient(hosts, w=len(hosts)).test.create_collection("registers")
