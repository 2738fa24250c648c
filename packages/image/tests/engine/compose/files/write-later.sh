#!/bin/bash
# This runs before the broker starts.
{
    until kafka-topics.sh --bootstrap-server localhost:9092 --create --if-not-exists --topic starts; do sleep 1; done
    echo started | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic starts
} &
