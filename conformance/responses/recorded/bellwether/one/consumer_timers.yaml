# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The last one must join again
  4: {errorCode: REBALANCE_IN_PROGRESS}
