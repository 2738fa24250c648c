"""Changes configurations and elects leaders with confluent-kafka's AdminClient, and prints the results.

It creates a topic with one partition on three brokers, and prints one JSON array per line:
  ["described", value, source]     min.insync.replicas before any change
  ["altered", value, source]       the same after it was set
  ["kept", value]                  retention.ms, which was not changed
  ["refused", error]               an invalid value
  ["elected", error]               the preferred leader, which is already the leader
  ["broker", value]                num.partitions of the first broker
  ["group", value, source]         consumer.heartbeat.interval.ms of a group, after it was set
  ["running", value, source]       log.retention.ms of the first broker, after it was set at runtime
  ["read-only", error]             a setting that requires a restart
  ["done"]
"""

import json
import sys
import time

from confluent_kafka import ElectionType, KafkaException, TopicPartition
from confluent_kafka.admin import (
    AdminClient,
    AlterConfigOpType,
    ConfigEntry,
    ConfigResource,
    ConfigSource,
    NewTopic,
    ResourceType,
)

TOPIC = "administered"


def tell(*what):
    print(json.dumps(what), flush=True)


def describe(admin, kind, name):
    resource = ConfigResource(kind, name)
    return admin.describe_configs([resource])[resource].result(timeout=20)


def alter(admin, name, value, kind, of):
    change = ConfigEntry(name, value, incremental_operation=AlterConfigOpType.SET)
    resource = ConfigResource(kind, of, incremental_configs=[change])
    return admin.incremental_alter_configs([resource])[resource].result(timeout=20)


def altered(admin, name, value, kind, of):
    """Sets a value and waits for it: each broker learns of it from the metadata log at its own pace."""
    alter(admin, name, value, kind, of)
    deadline = time.monotonic() + 20
    while (entry := describe(admin, kind, of)[name]).value != value and time.monotonic() < deadline:
        time.sleep(0.02)
    return entry.value, ConfigSource(entry.source).name


def main():
    admin = AdminClient({"bootstrap.servers": sys.argv[1]})
    admin.create_topics([NewTopic(TOPIC, 1, 3)], operation_timeout=20)[TOPIC].result(timeout=30)
    entry = describe(admin, ResourceType.TOPIC, TOPIC)["min.insync.replicas"]
    tell("described", entry.value, ConfigSource(entry.source).name)
    tell("altered", *altered(admin, "min.insync.replicas", "2", ResourceType.TOPIC, TOPIC))
    tell("kept", describe(admin, ResourceType.TOPIC, TOPIC)["retention.ms"].value)
    try:
        alter(admin, "min.insync.replicas", "none", ResourceType.TOPIC, TOPIC)
        tell("refused", None)
    except KafkaException as refused:
        tell("refused", refused.args[0].name())
    result = admin.elect_leaders(ElectionType.PREFERRED, [TopicPartition(TOPIC, 0)]).result(timeout=20)
    error = result[TopicPartition(TOPIC, 0)]
    tell("elected", error and error.name())
    broker = min(admin.list_topics(timeout=10).brokers)
    tell("broker", describe(admin, ResourceType.BROKER, str(broker))["num.partitions"].value)
    tell("group", *altered(admin, "consumer.heartbeat.interval.ms", "7000", ResourceType.GROUP, "g"))
    tell("running", *altered(admin, "log.retention.ms", "70000", ResourceType.BROKER, str(broker)))
    try:
        alter(admin, "num.partitions", "2", ResourceType.BROKER, str(broker))
        tell("read-only", None)
    except KafkaException as refused:
        tell("read-only", refused.args[0].str())
    tell("done")


main()
