# Who has which quotas, and what a filter may say (KIP-546).
- step: There are none
  DescribeClientQuotas all: {components: []}
- step: None of a user
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 0, match: a}]}
- step: Some are made
  AlterClientQuotas 1:
    entries:
      - {entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, value: 1}]}
      - {entity: [{entityType: user, entityName: null}], ops: [{key: producer_byte_rate, value: 2}]}
      - {entity: [{entityType: user, entityName: a}, {entityType: client-id, entityName: c}], ops: [{key: producer_byte_rate, value: 3}]}
      - {entity: [{entityType: user, entityName: null}, {entityType: client-id, entityName: null}], ops: [{key: producer_byte_rate, value: 4}]}
      - {entity: [{entityType: client-id, entityName: c}], ops: [{key: producer_byte_rate, value: 5}]}
      - {entity: [{entityType: ip, entityName: 10.0.0.1}], ops: [{key: connection_creation_rate, value: 6}]}
- step: Everything
  DescribeClientQuotas all: {components: []}
- step: Everything, strictly
  DescribeClientQuotas all: {components: [], strict: true}
- step: A user with and without a client
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 0, match: a}]}
- step: A user without a client
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 0, match: a}], strict: true}
- step: The default of users
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 1, match: null}], strict: true}
- step: Any user
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 2, match: null}]}
- step: Any user with this client
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 2, match: null}, {entityType: client-id, matchType: 0, match: c}]}
- step: Any address
  DescribeClientQuotas all: {components: [{entityType: ip, matchType: 2, match: null}]}
- step: A user who has none
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 0, match: nobody}]}
- step: A filter without a kind
  DescribeClientQuotas all: {components: [{entityType: "", matchType: 0, match: a}]}
- step: A filter of a kind that there is not
  DescribeClientQuotas all: {components: [{entityType: group, matchType: 0, match: a}]}
- step: The same kind twice
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 0, match: a}, {entityType: user, matchType: 0, match: b}]}
- step: An exact match with nothing
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 0, match: null}]}
- step: A default with a name
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 1, match: a}]}
- step: Anybody with a name
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 2, match: a}]}
- step: A match that there is not
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 3, match: null}]}
- step: An address together with a user in a filter
  DescribeClientQuotas all: {components: [{entityType: user, matchType: 2, match: null}, {entityType: ip, matchType: 2, match: null}]}
