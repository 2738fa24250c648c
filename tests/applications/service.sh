#!/bin/sh
# Tests a service that reads the topic `orders` in the group `billing`: writes four orders, and checks the results.
#
# usage: service.sh RESULTS HOW_OFTEN [SERVICE…]    The first two arguments go to check.sh.
set -eu
results=$1 how_often=$2
shift 2
if [ $# -gt 0 ]; then
    ("$@" || true; echo "the service has ended"; kill $$) &
fi
bellwether fault produce --topic orders order-1 order-2 order-3 order-4 >/dev/null
check=$(dirname "$0")/check.sh
until bellwether fault wait consumed --group billing --topic orders --timeout 2s >/dev/null 2>&1; do
    # Some clients repeat a failed commit only with the next record.
    [ "$how_often" = at-least-once ] && "$check" "$results" "$how_often" >/dev/null && exit
done
exec "$check" "$results" "$how_often"
