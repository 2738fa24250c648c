# Quotas of users, clients and addresses (KIP-546, KIP-612): the valid kinds, and their valid values.
- step: Nothing is asked
  AlterClientQuotas all: {entries: []}
- step: A user gets a quota
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, value: 1000}]}]}
- step: It can be read
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 0, match: a}]}
- step: A question changes nothing
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, value: 5}]}], validateOnly: true}
- step: A second quota is added to the first
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: request_percentage, value: 12.5}]}]}
- step: The user has both
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 2, match: null}]}
- step: One of them is taken away
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, value: 0, remove: true}]}]}
- step: What is not there can be taken away, too
  AlterClientQuotas all: {entries: [{entity: [{entityType: client-id, entityName: nobody}], ops: [{key: producer_byte_rate, value: 0, remove: true}]}]}
- step: The other one is left
  DescribeClientQuotas all: {components: []}
- step: All kinds of entities may have one
  AlterClientQuotas all:
    entries:
      - {entity: [{entityType: user, entityName: null}], ops: [{key: consumer_byte_rate, value: 7}]}
      - {entity: [{entityType: client-id, entityName: null}], ops: [{key: controller_mutation_rate, value: 0.5}]}
      - {entity: [{entityType: user, entityName: b}, {entityType: client-id, entityName: c}], ops: [{key: producer_byte_rate, value: 1}, {key: consumer_byte_rate, value: 2}]}
      - {entity: [{entityType: ip, entityName: 127.0.0.9}], ops: [{key: connection_creation_rate, value: 10}]}
      - {entity: [{entityType: ip, entityName: null}], ops: [{key: connection_creation_rate, value: 100}]}
- step: All of them are there
  DescribeClientQuotas all: {components: []}
- step: An entity of nothing
  AlterClientQuotas all: {entries: [{entity: [], ops: [{key: producer_byte_rate, value: 1}]}]}
- step: A kind of entity that there is not
  AlterClientQuotas all: {entries: [{entity: [{entityType: group, entityName: a}], ops: [{key: producer_byte_rate, value: 1}]}]}
- step: An entity without a kind
  AlterClientQuotas all: {entries: [{entity: [{entityType: "", entityName: a}], ops: [{key: producer_byte_rate, value: 1}]}]}
- step: An empty name
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: ""}], ops: [{key: producer_byte_rate, value: 1}]}]}
- step: A kind that is named twice
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: a}, {entityType: user, entityName: b}], ops: [{key: producer_byte_rate, value: 1}]}]}
- step: An address together with a user
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: a}, {entityType: ip, entityName: 127.0.0.1}], ops: [{key: connection_creation_rate, value: 1}]}]}
- step: An address that is none
  AlterClientQuotas all: {entries: [{entity: [{entityType: ip, entityName: 1.2.3.4.5}], ops: [{key: connection_creation_rate, value: 1}]}]}
- step: The same entity twice
  AlterClientQuotas all:
    entries:
      - {entity: [{entityType: user, entityName: d}], ops: [{key: producer_byte_rate, value: 1}]}
      - {entity: [{entityType: user, entityName: d}], ops: [{key: consumer_byte_rate, value: 1}]}
- step: One good entity and one bad
  AlterClientQuotas all:
    entries:
      - {entity: [{entityType: user, entityName: e}], ops: [{key: producer_byte_rate, value: 1}]}
      - {entity: [{entityType: user, entityName: f}], ops: [{key: nonsense, value: 1}]}
- step: The good one was not held up
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 0, match: e}]}
- step: The same quota twice
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: g}], ops: [{key: producer_byte_rate, value: 1}, {key: producer_byte_rate, value: 2}]}]}
- step: A quota that there is not
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: h}], ops: [{key: nonsense, value: 1}]}]}
- step: A quota of addresses for a user
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: h}], ops: [{key: connection_creation_rate, value: 1}]}]}
- step: A quota of users for an address
  AlterClientQuotas all: {entries: [{entity: [{entityType: ip, entityName: 127.0.0.1}], ops: [{key: producer_byte_rate, value: 1}]}]}
- step: A quota that there is not is taken away
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: h}], ops: [{key: nonsense, value: 1, remove: true}]}]}
- step: Zero
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: h}], ops: [{key: request_percentage, value: 0}]}]}
- step: Less than zero
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: h}], ops: [{key: producer_byte_rate, value: -1}]}]}
- step: A fraction of a byte
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: h}], ops: [{key: producer_byte_rate, value: 1.5}]}]}
- step: A fraction of a connection
  AlterClientQuotas all: {entries: [{entity: [{entityType: ip, entityName: 127.0.0.1}], ops: [{key: connection_creation_rate, value: 0.5}]}]}
- step: More than a long holds
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: h}], ops: [{key: producer_byte_rate, value: 1.0e+30}]}]}
- step: More than an int holds
  AlterClientQuotas all: {entries: [{entity: [{entityType: ip, entityName: 127.0.0.1}], ops: [{key: connection_creation_rate, value: 3000000000}]}]}
- step: No quota for somebody new
  AlterClientQuotas all: {entries: [{entity: [{entityType: user, entityName: i}], ops: []}]}
- step: Nobody has come to any of that
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 2, match: null}], strict: true}
