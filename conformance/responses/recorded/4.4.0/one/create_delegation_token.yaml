# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A token for oneself
  1-2: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1,
    maxTimestampMs: -1,
  }
  3: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: A token that others may renew
  1-2: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1,
    maxTimestampMs: -1,
  }
  3: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: A token for somebody else
  3: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: b, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: A token for a name without a kind
  3: {
    errorCode: UNKNOWN_SERVER_ERROR, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: A token for a kind without a name
  3: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: A token for an empty name
  3: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: A renewer who is no user
  1-2: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1,
    maxTimestampMs: -1,
  }
  3: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: A life that ended before it began
  1-2: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1,
    maxTimestampMs: -1,
  }
  3: {
    errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
