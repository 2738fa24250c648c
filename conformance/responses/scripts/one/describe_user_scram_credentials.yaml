# Describing SCRAM credentials (KIP-554). A new cluster has none.
- step: All users of a new cluster
  DescribeUserScramCredentials all: {users: null}
- step: An empty list means all, too
  DescribeUserScramCredentials all: {users: []}
- step: A user who is not there
  DescribeUserScramCredentials all: {users: [{name: a}]}
- step: A user who is asked for twice
  DescribeUserScramCredentials all: {users: [{name: a}, {name: a}, {name: b}]}
- step: A user without a name
  DescribeUserScramCredentials all: {users: [{name: ""}]}
- step: Two users come
  AlterUserScramCredentials 0:
    upsertions:
      - {name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}
      - {name: b, mechanism: 2, iterations: 8192, salt: salt, saltedPassword: password}
- step: A user with another mechanism
  AlterUserScramCredentials 0: {upsertions: [{name: a, mechanism: 2, iterations: 5000, salt: salt, saltedPassword: password}]}
- step: All that are there
  DescribeUserScramCredentials all: {users: null}
- step: One who is there and one who is not
  DescribeUserScramCredentials all: {users: [{name: a}, {name: c}]}
- step: One who is there, twice
  DescribeUserScramCredentials all: {users: [{name: a}, {name: a}]}
