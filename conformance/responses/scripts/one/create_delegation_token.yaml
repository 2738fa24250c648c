# A delegation token cannot be created on a listener without authentication.
- step: A token for oneself
  CreateDelegationToken all: {renewers: [], maxLifetimeMs: -1}
- step: A token that others may renew
  CreateDelegationToken all: {renewers: [{principalType: User, principalName: a}], maxLifetimeMs: 1000}
- step: A token for somebody else
  CreateDelegationToken 3: {ownerPrincipalType: User, ownerPrincipalName: b, renewers: [], maxLifetimeMs: -1}
- step: A token for a name without a kind
  CreateDelegationToken 3: {ownerPrincipalType: null, ownerPrincipalName: b, renewers: [], maxLifetimeMs: -1}
- step: A token for a kind without a name
  CreateDelegationToken 3: {ownerPrincipalType: Team, ownerPrincipalName: null, renewers: [], maxLifetimeMs: -1}
- step: A token for an empty name
  CreateDelegationToken 3: {ownerPrincipalType: "", ownerPrincipalName: "", renewers: [], maxLifetimeMs: -1}
- step: A renewer who is no user
  CreateDelegationToken all: {renewers: [{principalType: Team, principalName: a}], maxLifetimeMs: 1000}
- step: A life that ended before it began
  CreateDelegationToken all: {renewers: [], maxLifetimeMs: -5}
