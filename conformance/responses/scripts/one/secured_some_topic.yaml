# An idempotent producer needs the right to write to some topic, which a denial can take away (KIP-679).
- step: app chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  at: 0
  on: app
- step: app logs in
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: app
- step: Reading a topic, and writing for another user
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "ab", resourcePatternType: 3, principal: "User:app", host: "*", operation: 3, permissionType: 3}, {resourceType: 2, resourceName: "ab", resourcePatternType: 3, principal: "User:bob", host: "*", operation: 4, permissionType: 3}]}
- step: "Reading a topic, and writing for another user: the producer gets no id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 31}
  at: 0
  on: app
- step: Writing to a topic
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "ab", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: "Writing to a topic: the producer gets an id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 0}
  at: 0
  on: app
- step: A denial of that topic
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "ab", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 2}]}
- step: "A denial of that topic: the producer gets no id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 31}
  at: 0
  on: app
- step: Writing to a prefix of that name
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "ab", resourcePatternType: 4, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: "Writing to a prefix of that name: the producer gets an id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 0}
  at: 0
  on: app
- step: A denial of a longer prefix
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "abc", resourcePatternType: 4, principal: "User:app", host: "*", operation: 4, permissionType: 2}]}
- step: "A denial of a longer prefix: the producer gets an id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 0}
  at: 0
  on: app
- step: A denial of a shorter prefix
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "a", resourcePatternType: 4, principal: "User:app", host: "*", operation: 4, permissionType: 2}]}
- step: "A denial of a shorter prefix: the producer gets no id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 31}
  at: 0
  on: app
- step: Writing to a topic below the denied prefix
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "ax", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: "Writing to a topic below the denied prefix: the producer gets no id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 31}
  at: 0
  on: app
- step: All operations on another topic
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "b", resourcePatternType: 3, principal: "User:app", host: "*", operation: 2, permissionType: 3}]}
- step: "All operations on another topic: the producer gets an id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 0}
  at: 0
  on: app
- step: A denial of all topics for another user
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", resourcePatternType: 3, principal: "User:bob", host: "*", operation: 4, permissionType: 2}]}
- step: "A denial of all topics for another user: the producer gets an id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 0}
  at: 0
  on: app
- step: A denial of all topics for all users
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", resourcePatternType: 3, principal: "User:*", host: "*", operation: 4, permissionType: 2}]}
- step: "A denial of all topics for all users: the producer gets no id"
  InitProducerId 4: {transactionalId: null, transactionTimeoutMs: 1000}
  until: {errorCode: 31}
  at: 0
  on: app
