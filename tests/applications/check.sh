#!/bin/sh
# Checks that each of the four orders has its result. Work that is still under way gets two seconds.
#
# usage: check.sh charges|invoices once|at-least-once|in-order
set -eu
results=$1 how_often=$2 expected="order-1 order-2 order-3 order-4"

list() {
    case $results in
    charges) cat "$BELLWETHER_DIR/charges" 2>/dev/null ;;
    invoices) bellwether fault records --topic invoices --all | grep -o 'order-[0-9]*' ;;
    esac
}

for _ in $(seq 40); do
    [ "$(list | sort -u | xargs)" = "$expected" ] && break
    sleep 0.05
done
# A service writes this file if it lost its partitions without notice. It can then only repeat its work.
[ -e "$BELLWETHER_DIR/partitions-lost" ] && how_often=at-least-once
case $how_often in
once) found=$(list | sort | xargs) ;;
at-least-once) found=$(list | sort -u | xargs) ;;
in-order) found=$(list | uniq | xargs) ;;
esac
[ "$found" = "$expected" ] || {
    echo "expected $results for $expected, found: $(list | xargs)"
    exit 1
}
