#!/bin/sh
# Empties the payment provider if the sweep has one, and otherwise the database.
set -eu
if [ -n "${BELLWETHER_SERVICE_PAYMENTS:-}" ]; then
    exec curl --silent --show-error --fail --noproxy '*' --request DELETE "http://$BELLWETHER_SERVICE_PAYMENTS/charges"
fi
PGOPTIONS=--client-min-messages=warning exec "$(dirname "$0")/sql.sh" <<'SQL'
DROP TABLE IF EXISTS charges;
DROP TABLE IF EXISTS offsets;
DROP TABLE IF EXISTS outbox;
-- Without an id, a row has no key that could reject a duplicate.
CREATE TABLE charges (id TEXT UNIQUE, order_id TEXT NOT NULL);
-- The next offset in each partition of the topic `orders`.
CREATE TABLE offsets (part INTEGER PRIMARY KEY, next BIGINT NOT NULL);
INSERT INTO offsets VALUES (0, 0);
CREATE TABLE outbox (order_id TEXT PRIMARY KEY, sent BOOLEAN NOT NULL DEFAULT FALSE);
SQL
