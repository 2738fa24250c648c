# A delegation token cannot be renewed on a listener without authentication.
- step: A token that there is not
  RenewDelegationToken all: {hmac: token, renewPeriodMs: 1000}
- step: No token
  RenewDelegationToken all: {hmac: "", renewPeriodMs: -1}
