# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: A heartbeat does not create a group
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
