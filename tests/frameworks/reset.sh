#!/bin/sh
# Deletes what a run has left on Apache Kafka: the group `billing`, and every topic that is not Kafka's own.
set -eu

tool() { bellwether tool "$@" --bootstrap-server "$BELLWETHER_BOOTSTRAP"; }

for _ in $(seq 100); do
    groups=$(tool consumer-groups --list)
    topics=$(tool topics --list --exclude-internal)
    [ -z "$topics" ] && ! echo "$groups" | grep -qx billing && exit
    # These fail if there is nothing left to remove, and the next round shows whether they worked.
    bellwether fault end-session --group billing || true
    tool consumer-groups --delete --group billing || true
    for topic in $topics; do tool topics --delete --topic "$topic" || true; done
    sleep 0.2
done
echo "could not empty the cluster, which still has: $groups $topics"
exit 1
