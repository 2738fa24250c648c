#!/bin/bash
set -euo pipefail
cub kafka-ready -b kafka:29092 1 60
for topic in requests replies; do
    if ! kafka-topics --bootstrap-server kafka:29092 --list | grep -qx "$topic"; then
        kafka-topics --bootstrap-server kafka:29092 --create --topic "$topic" --partitions 2 --replication-factor 1
    fi
done
