#!/bin/sh
# Runs kafka-go's own tests of compacted topics, SASL and ACLs, unchanged. Usage: run.sh [BROKER PROGRAM]
# The tests connect to localhost:9092 and 9093, so they and their broker get a network of their own.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
root=$here/../../..
program=${1:-$root/target/release/bellwether}
suites=$root/target/clients/go
module=github.com/segmentio/kafka-go

if [ "${2:-}" != --in-namespace ]; then
    [ $# -gt 0 ] || (cd "$root" && cargo build --release --package bellwether --target-dir target)
    go -C "$here" test -c -mod=readonly -vet=off -o "$suites/" "$module" "$module/sasl"
    exec unshare --map-root-user --net sh "$0" "$program" --in-namespace
fi

ip link set lo up
"$program" broker --config "$here/server.properties" &
broker=$!
trap 'kill $broker' EXIT
for _ in $(seq 300); do [ -n "$(ss -Hltn "sport = 9093")" ] && break; sleep 0.1; done

# Without a version, the tests of ACLs and SCRAM users return at once, and pass.
export KAFKA_VERSION=4.4.0
status=0
# Go also reports success for a test that is skipped or does not exist.
run() {
    if output=$("$suites/$1.test" -test.v -test.timeout 2m -test.run "^$2\$" 2>&1) &&
        echo "$output" | grep -q -- "--- PASS: $2 " && ! echo "$output" | grep -q -- "--- SKIP"; then
        echo "$output" | grep -- "--- PASS"
    else
        echo "$2 did not pass:"
        echo "$output" | tail -n 20 | cut -c 1-200
        status=1
    fi
}
run kafka-go TestReaderReadCompactedMessage
run sasl TestSASL
run kafka-go TestUnsupportedSASLMechanism
run kafka-go TestWriter/writing_a_message_with_SASL_Plain_authentication
run kafka-go TestAlterUserScramCredentials
run kafka-go TestDescribeUserScramCredentials
run kafka-go TestClientCreateACLs
run kafka-go TestClientDescribeACLs
run kafka-go TestClientDeleteACLs
exit $status
