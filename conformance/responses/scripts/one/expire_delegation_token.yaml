# A delegation token cannot be expired on a listener without authentication.
- step: A token that there is not
  ExpireDelegationToken all: {hmac: token, expiryTimePeriodMs: 1000}
- step: At once
  ExpireDelegationToken all: {hmac: token, expiryTimePeriodMs: -1}
- step: No token
  ExpireDelegationToken all: {hmac: "", expiryTimePeriodMs: -1}
