#!/bin/sh
# Runs kafka-go's own test of compacted topics, unchanged. Usage: run.sh [BROKER PROGRAM]
# The test connects to localhost:9092, so it and its broker get a network of their own.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
root=$here/../../..
program=${1:-$root/target/release/bellwether}
suite=$root/target/clients/go/kafka-go.test
[ $# -gt 0 ] || (cd "$root" && cargo build --release --package bellwether --target-dir target)
go -C "$here" test -c -mod=readonly -vet=off -o "$suite" github.com/segmentio/kafka-go

# shellcheck disable=SC2016
unshare --map-root-user --net sh -euc '
    ip link set lo up
    "$1" broker --listen 127.0.0.1:9092 &
    trap "kill $!" EXIT
    for _ in $(seq 300); do [ -n "$(ss -Hltn "sport = 9092")" ] && break; sleep 0.1; done
    output=$("$2" -test.v -test.run "^TestReaderReadCompactedMessage$") || true
    echo "$output" | tail -n 5 | cut -c 1-200
    echo "$output" | grep -q "^--- PASS: TestReaderReadCompactedMessage"
' sh "$program" "$suite"
