# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: There are none
  0-1: {}
- step: None of a user
  0-1: {}
- step: Some are made
  1: {entries: [
    {errorMessage: null, entity: [{entityType: client-id, entityName: c}, {entityType: user, entityName: a}]},
    {errorMessage: null, entity: [{entityType: client-id, entityName: c}]},
    {errorMessage: null, entity: [{entityType: client-id, entityName: null}, {entityType: user, entityName: null}]},
    {errorMessage: null, entity: [{entityType: ip, entityName: "10.0.0.1"}]}, {errorMessage: null, entity: [{entityType: user, entityName: a}]},
    {errorMessage: null, entity: [{entityType: user, entityName: null}]},
  ]}
- step: Everything
  0-1: {entries: [
    {entity: [{entityType: client-id, entityName: c}, {entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 3.0}]},
    {entity: [{entityType: client-id, entityName: c}], values: [{key: producer_byte_rate, value: 5.0}]},
    {entity: [{entityType: client-id, entityName: null}, {entityType: user, entityName: null}], values: [{key: producer_byte_rate, value: 4.0}]},
    {entity: [{entityType: ip, entityName: "10.0.0.1"}], values: [{key: connection_creation_rate, value: 6.0}]},
    {entity: [{entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 1.0}]},
    {entity: [{entityType: user, entityName: null}], values: [{key: producer_byte_rate, value: 2.0}]},
  ]}
- step: "Everything, strictly"
  0-1: {}
- step: A user with and without a client
  0-1: {entries: [
    {entity: [{entityType: client-id, entityName: c}, {entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 3.0}]},
    {entity: [{entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 1.0}]},
  ]}
- step: A user without a client
  0-1: {entries: [{entity: [{entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 1.0}]}]}
- step: The default of users
  0-1: {entries: [{entity: [{entityType: user, entityName: null}], values: [{key: producer_byte_rate, value: 2.0}]}]}
- step: Any user
  0-1: {entries: [
    {entity: [{entityType: client-id, entityName: c}, {entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 3.0}]},
    {entity: [{entityType: client-id, entityName: null}, {entityType: user, entityName: null}], values: [{key: producer_byte_rate, value: 4.0}]},
    {entity: [{entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 1.0}]},
    {entity: [{entityType: user, entityName: null}], values: [{key: producer_byte_rate, value: 2.0}]},
  ]}
- step: Any user with this client
  0-1: {entries: [{
    entity: [{entityType: client-id, entityName: c}, {entityType: user, entityName: a}], values: [{key: producer_byte_rate, value: 3.0}],
  }]}
- step: Any address
  0-1: {entries: [{entity: [{entityType: ip, entityName: "10.0.0.1"}], values: [{key: connection_creation_rate, value: 6.0}]}]}
- step: A user who has none
  0-1: {}
- step: A filter without a kind
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>, entries: null}
- step: A filter of a kind that there is not
  0-1: {errorCode: UNSUPPORTED_VERSION, errorMessage: <text>, entries: null}
- step: The same kind twice
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>, entries: null}
- step: An exact match with nothing
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>, entries: null}
- step: A default with a name
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>, entries: null}
- step: Anybody with a name
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>, entries: null}
- step: A match that there is not
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>, entries: null}
- step: An address together with a user in a filter
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>, entries: null}
