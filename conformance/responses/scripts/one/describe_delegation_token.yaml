# Delegation tokens cannot be described on a listener without authentication.
- step: All
  DescribeDelegationToken all: {owners: null}
- step: Those of nobody
  DescribeDelegationToken all: {owners: []}
- step: Those of a user
  DescribeDelegationToken all: {owners: [{principalType: User, principalName: a}]}
