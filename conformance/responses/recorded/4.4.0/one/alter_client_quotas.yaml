# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Nothing is asked
  0-1: {}
- step: A user gets a quota
  0-1: {entries: [{errorMessage: null, entity: [{entityType: user, entityName: a}]}]}
- step: It can be read
  0-1: {entries: [{entity: [{entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 1000.0}]}]}
- step: A question changes nothing
  0-1: {entries: [{errorMessage: null, entity: [{entityType: user, entityName: a}]}]}
- step: A second quota is added to the first
  0-1: {entries: [{errorMessage: null, entity: [{entityType: user, entityName: a}]}]}
- step: The user has both
  0-1: {entries: [{
    entity: [{entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 1000.0}, {key: request_percentage, value: 12.5}],
  }]}
- step: One of them is taken away
  0-1: {entries: [{errorMessage: null, entity: [{entityType: user, entityName: a}]}]}
- step: "What is not there can be taken away, too"
  0-1: {entries: [{errorMessage: null, entity: [{entityType: client-id, entityName: nobody}]}]}
- step: The other one is left
  0-1: {entries: [{entity: [{entityType: user, entityName: a}], values: [{key: request_percentage, value: 12.5}]}]}
- step: All kinds of entities may have one
  0-1: {entries: [
    {errorMessage: null, entity: [{entityType: client-id, entityName: c}, {entityType: user, entityName: b}]},
    {errorMessage: null, entity: [{entityType: client-id, entityName: null}]},
    {errorMessage: null, entity: [{entityType: ip, entityName: "127.0.0.9"}]}, {errorMessage: null, entity: [{entityType: ip, entityName: null}]},
    {errorMessage: null, entity: [{entityType: user, entityName: null}]},
  ]}
- step: All of them are there
  0-1: {entries: [
    {
      entity: [{entityType: client-id, entityName: c}, {entityType: user, entityName: b}],
      values: [{key: consumer_byte_rate, value: 2.0}, {key: producer_byte_rate, value: 1.0}],
    },
    {entity: [{entityType: client-id, entityName: null}], values: [{key: controller_mutation_rate, value: 0.5}]},
    {entity: [{entityType: ip, entityName: "127.0.0.9"}], values: [{key: connection_creation_rate, value: 10.0}]},
    {entity: [{entityType: ip, entityName: null}], values: [{key: connection_creation_rate, value: 100.0}]},
    {entity: [{entityType: user, entityName: a}], values: [{key: request_percentage, value: 12.5}]},
    {entity: [{entityType: user, entityName: null}], values: [{key: consumer_byte_rate, value: 7.0}]},
  ]}
- step: An entity of nothing
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: A kind of entity that there is not
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: group, entityName: a}]}]}
- step: An entity without a kind
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityName: a}]}]}
- step: An empty name
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user}]}]}
- step: A kind that is named twice
  0-1: {entries: [{errorMessage: null, entity: [{entityType: user, entityName: b}]}]}
- step: An address together with a user
  0-1: {entries: [{
    errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: ip, entityName: "127.0.0.1"}, {entityType: user, entityName: a}],
  }]}
- step: An address that is none
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: ip, entityName: "1.2.3.4.5"}]}]}
- step: The same entity twice
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: d}]}]}
- step: One good entity and one bad
  0-1: {entries: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: f}]},
    {errorMessage: null, entity: [{entityType: user, entityName: e}]},
  ]}
- step: The good one was not held up
  0-1: {entries: [{entity: [{entityType: user, entityName: e}], values: [{key: producer_byte_rate, value: 1.0}]}]}
- step: The same quota twice
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: g}]}]}
- step: A quota that there is not
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: h}]}]}
- step: A quota of addresses for a user
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: h}]}]}
- step: A quota of users for an address
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: ip, entityName: "127.0.0.1"}]}]}
- step: A quota that there is not is taken away
  0-1: {entries: [{errorMessage: null, entity: [{entityType: user, entityName: h}]}]}
- step: Zero
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: h}]}]}
- step: Less than zero
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: h}]}]}
- step: A fraction of a byte
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: h}]}]}
- step: A fraction of a connection
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: ip, entityName: "127.0.0.1"}]}]}
- step: More than a long holds
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: user, entityName: h}]}]}
- step: More than an int holds
  0-1: {entries: [{errorCode: INVALID_REQUEST, errorMessage: <text>, entity: [{entityType: ip, entityName: "127.0.0.1"}]}]}
- step: No quota for somebody new
  0-1: {entries: [{errorMessage: null, entity: [{entityType: user, entityName: i}]}]}
- step: Nobody has come to any of that
  0-1: {entries: [
    {entity: [{entityType: user, entityName: a}], values: [{key: request_percentage, value: 12.5}]},
    {entity: [{entityType: user, entityName: b}], values: [{key: producer_byte_rate, value: 1.0}]},
    {entity: [{entityType: user, entityName: d}], values: [{key: producer_byte_rate, value: 1.0}]},
    {entity: [{entityType: user, entityName: e}], values: [{key: producer_byte_rate, value: 1.0}]},
    {entity: [{entityType: user, entityName: null}], values: [{key: consumer_byte_rate, value: 7.0}]},
  ]}
