# Credentials for SCRAM are made, changed and deleted (KIP-554).
- step: Nothing is asked
  AlterUserScramCredentials 0: {}
- step: A credential
  AlterUserScramCredentials 0: {upsertions: [{name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]}
- step: It is there
  DescribeUserScramCredentials 0: {users: [{name: a}]}
- step: It is changed
  AlterUserScramCredentials 0: {upsertions: [{name: a, mechanism: 1, iterations: 16384, salt: pepper, saltedPassword: other}]}
- step: The change is there
  DescribeUserScramCredentials 0: {users: [{name: a}]}
- step: Too few iterations
  AlterUserScramCredentials 0: {upsertions: [{name: b, mechanism: 1, iterations: 4095, salt: salt, saltedPassword: password}]}
- step: Too many iterations
  AlterUserScramCredentials 0: {upsertions: [{name: b, mechanism: 1, iterations: 16385, salt: salt, saltedPassword: password}]}
- step: An empty name
  AlterUserScramCredentials 0: {upsertions: [{name: "", mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]}
- step: A mechanism that there is not
  AlterUserScramCredentials 0: {upsertions: [{name: b, mechanism: 3, iterations: 4096, salt: salt, saltedPassword: password}]}
- step: An unknown mechanism
  AlterUserScramCredentials 0: {upsertions: [{name: b, mechanism: 0, iterations: 4096, salt: salt, saltedPassword: password}]}
- step: No salt
  AlterUserScramCredentials 0: {upsertions: [{name: s, mechanism: 1, iterations: 4096, salt: "", saltedPassword: password}]}
- step: No password
  AlterUserScramCredentials 0: {upsertions: [{name: p, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: ""}]}
- step: The same credential twice
  AlterUserScramCredentials 0:
    upsertions:
      - {name: b, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}
      - {name: b, mechanism: 1, iterations: 4097, salt: salt, saltedPassword: password}
- step: Two mechanisms of one user
  AlterUserScramCredentials 0:
    upsertions:
      - {name: c, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}
      - {name: c, mechanism: 2, iterations: 4096, salt: salt, saltedPassword: password}
- step: One of them is deleted while the other is changed
  AlterUserScramCredentials 0:
    deletions: [{name: a, mechanism: 1}]
    upsertions: [{name: a, mechanism: 2, iterations: 4096, salt: salt, saltedPassword: password}]
- step: The same one is deleted and made
  AlterUserScramCredentials 0:
    deletions: [{name: a, mechanism: 1}]
    upsertions: [{name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]
- step: One good and one bad user
  AlterUserScramCredentials 0:
    upsertions:
      - {name: d, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}
      - {name: e, mechanism: 1, iterations: 1, salt: salt, saltedPassword: password}
- step: A user with one good and one bad credential
  AlterUserScramCredentials 0:
    upsertions:
      - {name: f, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}
      - {name: f, mechanism: 2, iterations: 1, salt: salt, saltedPassword: password}
- step: A credential that is not there is deleted
  AlterUserScramCredentials 0: {deletions: [{name: nobody, mechanism: 1}]}
- step: One of another mechanism is deleted
  AlterUserScramCredentials 0: {deletions: [{name: d, mechanism: 2}]}
- step: One of no mechanism is deleted
  AlterUserScramCredentials 0: {deletions: [{name: d, mechanism: 9}]}
- step: One of nobody is deleted
  AlterUserScramCredentials 0: {deletions: [{name: "", mechanism: 1}]}
- step: One is deleted twice
  AlterUserScramCredentials 0: {deletions: [{name: d, mechanism: 1}, {name: d, mechanism: 1}]}
- step: One is deleted
  AlterUserScramCredentials 0: {deletions: [{name: d, mechanism: 1}]}
- step: What is left
  DescribeUserScramCredentials 0: {users: null}
