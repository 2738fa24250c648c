# SASL: what a client may send before, during and after a login. Each case has its own connection.

- step: A request before the handshake
  Metadata 12: {topics: []}
  at: 0
  on: c1

- step: A token before the handshake
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: c2

- step: A mechanism that is not enabled
  SaslHandshake 1: {mechanism: "SCRAM-SHA-512"}
  at: 0
  on: c3
- step: A mechanism that is not enabled, request 2
  Metadata 12: {topics: []}
  at: 0
  on: c3

- step: A mechanism in lower case
  SaslHandshake 1: {mechanism: "plain"}
  at: 0
  on: c4

- step: A request during the login
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c5
- step: A request during the login, request 2
  Heartbeat 4: {groupId: g}
  at: 0
  on: c5
- step: A request during the login, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c5

- step: Two handshakes
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c6
- step: Two handshakes, request 2
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c6
- step: Two handshakes, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c6

- step: A login in version 0
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c7
- step: A login in version 0, request 2
  SaslAuthenticate 0: {authBytes: "hex:006170700061"}
  at: 0
  on: c7
- step: A login in version 0, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c7

- step: A login in version 1
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c8
- step: A login in version 1, request 2
  SaslAuthenticate 1: {authBytes: "hex:006170700061"}
  at: 0
  on: c8
- step: A login in version 1, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c8

- step: A login in version 2
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c9
- step: A login in version 2, request 2
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: c9
- step: A login in version 2, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c9

- step: A handshake after the login
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c10
- step: A handshake after the login, request 2
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: c10
- step: A handshake after the login, request 3
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c10
- step: A handshake after the login, request 4
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: c10
- step: A handshake after the login, request 5
  Metadata 12: {topics: []}
  at: 0
  on: c10

- step: A wrong password
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c11
- step: A wrong password, request 2
  SaslAuthenticate 2: {authBytes: "hex:006170700062"}
  at: 0
  on: c11
- step: A wrong password, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c11

- step: An unknown user
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c12
- step: An unknown user, request 2
  SaslAuthenticate 2: {authBytes: "hex:006e6f6e650061"}
  at: 0
  on: c12
- step: An unknown user, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c12

- step: An empty password
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c13
- step: An empty password, request 2
  SaslAuthenticate 2: {authBytes: "hex:0061707000"}
  at: 0
  on: c13
- step: An empty password, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c13

- step: The own authorization id
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c14
- step: The own authorization id, request 2
  SaslAuthenticate 2: {authBytes: "hex:617070006170700061"}
  at: 0
  on: c14
- step: The own authorization id, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c14

- step: Another authorization id
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c15
- step: Another authorization id, request 2
  SaslAuthenticate 2: {authBytes: "hex:626f62006170700061"}
  at: 0
  on: c15
- step: Another authorization id, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c15

- step: A token of two parts
  SaslHandshake 1: {mechanism: "PLAIN"}
  at: 0
  on: c16
- step: A token of two parts, request 2
  SaslAuthenticate 2: {authBytes: "hex:6170700061"}
  at: 0
  on: c16
- step: A token of two parts, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c16

- step: An unknown SCRAM user
  SaslHandshake 1: {mechanism: "SCRAM-SHA-256"}
  at: 0
  on: c17
- step: An unknown SCRAM user, request 2
  SaslAuthenticate 2: {authBytes: "hex:6e2c2c6e3d6e6f6e652c723d616263"}
  at: 0
  on: c17
- step: An unknown SCRAM user, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c17

- step: No SCRAM message
  SaslHandshake 1: {mechanism: "SCRAM-SHA-256"}
  at: 0
  on: c18
- step: No SCRAM message, request 2
  SaslAuthenticate 2: {authBytes: "hex:68656c6c6f"}
  at: 0
  on: c18
- step: No SCRAM message, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c18

- step: An unknown delegation token
  SaslHandshake 1: {mechanism: "SCRAM-SHA-256"}
  at: 0
  on: c19
- step: An unknown delegation token, request 2
  SaslAuthenticate 2: {authBytes: "hex:6e2c2c6e3d6e6f6e652c723d6162632c746f6b656e617574683d74727565"}
  at: 0
  on: c19
- step: An unknown delegation token, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c19

- step: An unsigned token
  SaslHandshake 1: {mechanism: "OAUTHBEARER"}
  at: 0
  on: c20
- step: An unsigned token, request 2
  SaslAuthenticate 0: {authBytes: "hex:6e2c2c01617574683d4265617265722065794a68624763694f694a756232356c496e302e65794a7a645749694f694a68634841694c434a6c654841694f6a51784d4449304e4451344d4442392e0101"}
  at: 0
  on: c20
- step: An unsigned token, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c20

- step: An expired token
  SaslHandshake 1: {mechanism: "OAUTHBEARER"}
  at: 0
  on: c21
- step: An expired token, request 2
  SaslAuthenticate 0: {authBytes: "hex:6e2c2c01617574683d4265617265722065794a68624763694f694a756232356c496e302e65794a7a645749694f694a68634841694c434a6c654841694f6a45774d4442392e0101"}
  at: 0
  on: c21
- step: An expired token, request 3
  SaslAuthenticate 2: {authBytes: "hex:01"}
  at: 0
  on: c21
- step: An expired token, request 4
  Metadata 12: {topics: []}
  at: 0
  on: c21

- step: A token without a subject
  SaslHandshake 1: {mechanism: "OAUTHBEARER"}
  at: 0
  on: c22
- step: A token without a subject, request 2
  SaslAuthenticate 0: {authBytes: "hex:6e2c2c01617574683d4265617265722065794a68624763694f694a756232356c496e302e65794a6c654841694f6a51784d4449304e4451344d4442392e0101"}
  at: 0
  on: c22
- step: A token without a subject, request 3
  SaslAuthenticate 2: {authBytes: "hex:01"}
  at: 0
  on: c22
- step: A token without a subject, request 4
  Metadata 12: {topics: []}
  at: 0
  on: c22

- step: A token without an end
  SaslHandshake 1: {mechanism: "OAUTHBEARER"}
  at: 0
  on: c23
- step: A token without an end, request 2
  SaslAuthenticate 0: {authBytes: "hex:6e2c2c01617574683d4265617265722065794a68624763694f694a756232356c496e302e65794a7a645749694f694a686348416966512e0101"}
  at: 0
  on: c23
- step: A token without an end, request 3
  SaslAuthenticate 2: {authBytes: "hex:01"}
  at: 0
  on: c23
- step: A token without an end, request 4
  Metadata 12: {topics: []}
  at: 0
  on: c23

- step: No bearer token
  SaslHandshake 1: {mechanism: "OAUTHBEARER"}
  at: 0
  on: c24
- step: No bearer token, request 2
  SaslAuthenticate 2: {authBytes: "hex:68656c6c6f"}
  at: 0
  on: c24
- step: No bearer token, request 3
  Metadata 12: {topics: []}
  at: 0
  on: c24
