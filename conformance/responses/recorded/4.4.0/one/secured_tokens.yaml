# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: app chooses PLAIN
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: app logs in
  2: {}
- step: bob chooses PLAIN
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: bob logs in
  2: {}
- step: eve chooses PLAIN
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: eve logs in
  2: {}
- step: A token that bob may renew
  3: {
    principalType: User, principalName: app, tokenRequesterPrincipalType: User, tokenRequesterPrincipalName: app, issueTimestampMs: <now>,
    expiryTimestampMs: <now>, maxTimestampMs: <now>, tokenId: $id, hmac: $hmac,
  }
- step: A renewer who is no user
  1-2: {errorCode: INVALID_PRINCIPAL_TYPE, principalType: User, principalName: app, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1}
  3: {
    errorCode: INVALID_PRINCIPAL_TYPE, principalType: User, principalName: app, tokenRequesterPrincipalType: User, tokenRequesterPrincipalName: app,
    issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: A token for another user
  3: {
    errorCode: DELEGATION_TOKEN_AUTHORIZATION_FAILED, principalType: User, principalName: bob, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: eve, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: Its owner sees it
  1-2: {tokens: [{
    principalType: User, principalName: app, issueTimestamp: <now>, expiryTimestamp: <now>, maxTimestamp: <now>, tokenId: $id, hmac: $hmac,
    renewers: [{principalType: User, principalName: bob}],
  }]}
  3: {tokens: [{
    principalType: User, principalName: app, tokenRequesterPrincipalType: User, tokenRequesterPrincipalName: app, issueTimestamp: <now>,
    expiryTimestamp: <now>, maxTimestamp: <now>, tokenId: $id, hmac: $hmac, renewers: [{principalType: User, principalName: bob}],
  }]}
- step: Its renewer sees it
  3: {tokens: [{
    principalType: User, principalName: app, tokenRequesterPrincipalType: User, tokenRequesterPrincipalName: app, issueTimestamp: <now>,
    expiryTimestamp: <now>, maxTimestamp: <now>, tokenId: $id, hmac: $hmac, renewers: [{principalType: User, principalName: bob}],
  }]}
- step: A stranger does not
  3: {}
- step: No owners
  3: {}
- step: The tokens of another owner
  3: {}
- step: A stranger renews it
  1-2: {errorCode: DELEGATION_TOKEN_OWNER_MISMATCH}
- step: A stranger ends it
  1-2: {errorCode: DELEGATION_TOKEN_OWNER_MISMATCH}
- step: Its renewer renews it
  1-2: {expiryTimestampMs: <now>}
- step: An unknown token is renewed
  2: {errorCode: DELEGATION_TOKEN_NOT_FOUND}
- step: An unknown token is ended
  2: {errorCode: DELEGATION_TOKEN_NOT_FOUND}
- step: The stranger gets rights
  3: {results: [{}, {}]}
- step: Now the stranger sees it
  3: {tokens: [{
    principalType: User, principalName: app, tokenRequesterPrincipalType: User, tokenRequesterPrincipalName: app, issueTimestamp: <now>,
    expiryTimestamp: <now>, maxTimestamp: <now>, tokenId: $id, hmac: $hmac, renewers: [{principalType: User, principalName: bob}],
  }]}
- step: Its owner ends it
  2: {expiryTimestampMs: <now>}
- step: It is gone
  3: {}
- step: Now a token for another user is created
  3: {
    principalType: User, principalName: bob, tokenRequesterPrincipalType: User, tokenRequesterPrincipalName: eve, issueTimestampMs: <now>,
    expiryTimestampMs: <now>, maxTimestampMs: <now>, tokenId: $otherId, hmac: $otherHmac,
  }
- step: Whoever asked for it sees it
  3: {tokens: [{
    principalType: User, principalName: bob, tokenRequesterPrincipalType: User, tokenRequesterPrincipalName: eve, issueTimestamp: <now>,
    expiryTimestamp: <now>, maxTimestamp: <now>, tokenId: $otherId, hmac: $otherHmac,
  }]}
- step: A client without a login gets none
  3: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
