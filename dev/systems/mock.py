"""Starts three brokers of librdkafka's mock cluster, prints their addresses, and runs until it is killed."""

import signal

from confluent_kafka import Producer

producer = Producer({"test.mock.num.brokers": 3})
brokers = producer.list_topics(timeout=30).brokers.values()
print("ready bootstrap=" + ",".join(f"{broker.host}:{broker.port}" for broker in brokers), flush=True)
signal.pause()
