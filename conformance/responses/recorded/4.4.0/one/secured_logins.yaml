# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A request before the handshake
  12: closed
- step: A token before the handshake
  2: closed
- step: A mechanism that is not enabled
  1: {errorCode: UNSUPPORTED_SASL_MECHANISM, mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A mechanism that is not enabled, request 2"
  12: closed
- step: A mechanism in lower case
  1: {errorCode: UNSUPPORTED_SASL_MECHANISM, mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: A request during the login
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A request during the login, request 2"
  4: {errorCode: ILLEGAL_SASL_STATE}
- step: "A request during the login, request 3"
  12: closed
- step: Two handshakes
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "Two handshakes, request 2"
  1: {errorCode: ILLEGAL_SASL_STATE}
- step: "Two handshakes, request 3"
  12: closed
- step: A login in version 0
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A login in version 0, request 2"
  0: {}
- step: "A login in version 0, request 3"
  12: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: A login in version 1
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A login in version 1, request 2"
  1: {}
- step: "A login in version 1, request 3"
  12: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: A login in version 2
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A login in version 2, request 2"
  2: {}
- step: "A login in version 2, request 3"
  12: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: A handshake after the login
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A handshake after the login, request 2"
  2: {}
- step: "A handshake after the login, request 3"
  1: {errorCode: ILLEGAL_SASL_STATE}
- step: "A handshake after the login, request 4"
  2: {errorCode: ILLEGAL_SASL_STATE, errorMessage: <text>}
- step: "A handshake after the login, request 5"
  12: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: A wrong password
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A wrong password, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "A wrong password, request 3"
  12: closed
- step: An unknown user
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "An unknown user, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "An unknown user, request 3"
  12: closed
- step: An empty password
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "An empty password, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "An empty password, request 3"
  12: closed
- step: The own authorization id
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "The own authorization id, request 2"
  2: {}
- step: "The own authorization id, request 3"
  12: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: Another authorization id
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "Another authorization id, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "Another authorization id, request 3"
  12: closed
- step: A token of two parts
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A token of two parts, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "A token of two parts, request 3"
  12: closed
- step: An unknown SCRAM user
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "An unknown SCRAM user, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "An unknown SCRAM user, request 3"
  12: closed
- step: No SCRAM message
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "No SCRAM message, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "No SCRAM message, request 3"
  12: closed
- step: An unknown delegation token
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "An unknown delegation token, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "An unknown delegation token, request 3"
  12: closed
- step: An unsigned token
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "An unsigned token, request 2"
  0: {}
- step: "An unsigned token, request 3"
  12: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: An expired token
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "An expired token, request 2"
  0: {authBytes: "{\"status\":\"invalid_token\"}"}
- step: "An expired token, request 3"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "An expired token, request 4"
  12: closed
- step: A token without a subject
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A token without a subject, request 2"
  0: {authBytes: "{\"status\":\"invalid_token\"}"}
- step: "A token without a subject, request 3"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "A token without a subject, request 4"
  12: closed
- step: A token without an end
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "A token without an end, request 2"
  0: {authBytes: "{\"status\":\"invalid_token\"}"}
- step: "A token without an end, request 3"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "A token without an end, request 4"
  12: closed
- step: No bearer token
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: "No bearer token, request 2"
  2: {errorCode: SASL_AUTHENTICATION_FAILED, errorMessage: <text>}
- step: "No bearer token, request 3"
  12: closed
