#!/bin/sh
# Tests an application that the sweep has started: writes two orders, waits for them, and checks the results.
#
# usage: test.sh APPLICATION [COPIES]    COPIES is the sweep's --instances.
set -eu
application=$1 copies=${2:-1} expected="order-1 order-2"

sql() { echo "$1" | "$(dirname "$0")/sql.sh"; }
await() { bellwether fault wait "$@" --group billing --timeout 5m >/dev/null; }
expect() {
    [ "$2" = "$expected" ] && return
    echo "expected $1 for $expected, found: $2"
    exit 1
}

# If a copy joined in the middle of the orders, no two runs would have the same requests.
[ "$copies" = 1 ] || await stable --members "$copies"
bellwether fault produce --topic orders order-1 order-2 >/dev/null
case $application in
stored_offset | zombie) until [ "$(sql 'SELECT next FROM offsets')" = 2 ]; do sleep 0.05; done ;;
*) await consumed --topic orders ;;
esac
# A zombie can write until it joins the group again.
[ "$copies" = 1 ] || await stable --members "$copies"

case $application in
payment) charges=$(curl --silent --show-error --fail --noproxy '*' "http://$BELLWETHER_SERVICE_PAYMENTS/charges") ;;
*) charges=$(sql 'SELECT order_id FROM charges') ;;
esac
expect charges "$(echo "$charges" | sort | xargs)"
if [ "$application" = outbox ]; then
    # The relay may send an invoice twice.
    expect invoices "$(bellwether fault records --topic invoices --all | grep -o 'order-[0-9]*' | sort -u | xargs)"
fi
