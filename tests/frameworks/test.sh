#!/bin/sh
# Tests a pipeline that reads `orders` in the group `billing`, and writes an invoice for each order to `invoices`.
# It has no timeout, because the sweep ends a run that makes no progress.
#
# usage: test.sh at-least-once|exactly-once
set -eu
guarantee=$1 found=

# Waits up to a second for another invoice, and lists the orders of all invoices in $found.
read_invoices() {
    more=$(($(echo "$found" | wc -w) + $1))
    bellwether fault records --topic invoices --all --count "$more" --timeout 1s >/dev/null 2>&1 || true
    found=$(bellwether fault records --topic invoices --all | sed -n 's/.*\(order-[0-9]\).*/\1/p' | xargs)
    if [ "$guarantee" = exactly-once ] && [ -n "$(echo "$found" | xargs -n 1 | sort | uniq -d)" ]; then
        echo "expected one invoice for each order, found: $found"
        exit 1
    fi
}

bill() {
    printf '{"order":"%s"}\n' "$@" | bellwether fault produce --topic orders >/dev/null
    for order; do
        echo "waiting for the invoice of $order, found: ${found:-none}"
        until echo "$found" | grep -q "$order"; do read_invoices 1; done
    done
}

# The second pair shows whether the pipeline still works after a fault in the first.
bill order-1 order-2
bill order-3 order-4

# An order can come again until its offset is committed. At least once allows that, and needs no commit.
if [ "$guarantee" = exactly-once ]; then
    echo "waiting for the commit, found: $found"
    until bellwether fault wait consumed --group billing --topic orders --timeout 1s >/dev/null 2>&1; do
        read_invoices 0
    done
    read_invoices 0
fi
