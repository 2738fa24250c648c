# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The commit of version 4 is repeated in version 5 with the epoch before
  5: {errorCode: PRODUCER_FENCED}
- step: The abort of version 4 is repeated in version 5 with the epoch before
  5: {errorCode: PRODUCER_FENCED}
