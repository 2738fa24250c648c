# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: "With all replicas in sync that it is to have, it is done at once"
  0: {errorMessage: null}
- step: What is done cannot be taken back
  0: {errorMessage: null, responses: [{name: b, partitions: [{errorCode: NO_REASSIGNMENT_IN_PROGRESS, errorMessage: null}]}]}
