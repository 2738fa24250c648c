# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: There is no group to stay in
  0-1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
