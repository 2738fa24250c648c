# Delegation tokens: who may create, see, renew and end them.
- step: app chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  at: 0
  on: app
- step: app logs in
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: app
- step: bob chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  at: 0
  on: bob
- step: bob logs in
  SaslAuthenticate 2: {authBytes: "hex:00626f620062"}
  at: 0
  on: bob
- step: eve chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  at: 0
  on: eve
- step: eve logs in
  SaslAuthenticate 2: {authBytes: "hex:006576650065"}
  at: 0
  on: eve
- step: A token that bob may renew
  CreateDelegationToken 3: {ownerPrincipalType: null, ownerPrincipalName: null, renewers: [{principalType: User, principalName: bob}], maxLifetimeMs: 3600000}
  at: 0
  on: app
  keep: {id: tokenId, hmac: hmac}
- step: A renewer who is no user
  CreateDelegationToken all: {renewers: [{principalType: Team, principalName: a}], maxLifetimeMs: 1000}
  at: 0
  on: app
- step: A token for another user
  CreateDelegationToken 3: {ownerPrincipalType: User, ownerPrincipalName: bob, renewers: [], maxLifetimeMs: 3600000}
  at: 0
  on: eve
- step: Its owner sees it
  DescribeDelegationToken all: {owners: null}
  at: 0
  on: app
  until: {tokens.0.principalName: app}
- step: Its renewer sees it
  DescribeDelegationToken 3: {owners: null}
  at: 0
  on: bob
- step: A stranger does not
  DescribeDelegationToken 3: {owners: null}
  at: 0
  on: eve
- step: No owners
  DescribeDelegationToken 3: {owners: []}
  at: 0
  on: app
- step: The tokens of another owner
  DescribeDelegationToken 3: {owners: [{principalType: User, principalName: eve}]}
  at: 0
  on: app
- step: A stranger renews it
  RenewDelegationToken all: {hmac: $hmac, renewPeriodMs: 600000}
  at: 0
  on: eve
- step: A stranger ends it
  ExpireDelegationToken all: {hmac: $hmac, expiryTimePeriodMs: -1}
  at: 0
  on: eve
- step: Its renewer renews it
  RenewDelegationToken all: {hmac: $hmac, renewPeriodMs: 600000}
  at: 0
  on: bob
- step: An unknown token is renewed
  RenewDelegationToken 2: {hmac: none, renewPeriodMs: 600000}
  at: 0
  on: bob
- step: An unknown token is ended
  ExpireDelegationToken 2: {hmac: none, expiryTimePeriodMs: -1}
  at: 0
  on: bob
- step: The stranger gets rights
  CreateAcls 3: {creations: [{resourceType: 7, resourceName: "User:app", principal: "User:eve", host: "*", operation: 14, permissionType: 3}, {resourceType: 7, resourceName: "User:bob", principal: "User:eve", host: "*", operation: 13, permissionType: 3}]}
- step: Now the stranger sees it
  DescribeDelegationToken 3: {owners: null}
  at: 0
  on: eve
- step: Its owner ends it
  ExpireDelegationToken 2: {hmac: $hmac, expiryTimePeriodMs: -1}
  at: 0
  on: app
- step: It is gone
  DescribeDelegationToken 3: {owners: null}
  at: 0
  on: app
  until: {tokens.0: null}
- step: Now a token for another user is created
  CreateDelegationToken 3: {ownerPrincipalType: User, ownerPrincipalName: bob, renewers: [], maxLifetimeMs: 3600000}
  at: 0
  on: eve
  keep: {otherId: tokenId, otherHmac: hmac}
- step: Whoever asked for it sees it
  DescribeDelegationToken 3: {owners: null}
  at: 0
  on: eve
  until: {tokens.0.principalName: bob}
- step: A client without a login gets none
  CreateDelegationToken 3: {renewers: [], maxLifetimeMs: -1}
