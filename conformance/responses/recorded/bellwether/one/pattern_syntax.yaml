# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The topics of pattern 5
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 6
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 7
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 14
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 16
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 19
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 20
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 22
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 23
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 34
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 37
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 40
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 43
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 60
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 72
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 74
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 75
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 76
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 77
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 83
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The topics of pattern 84
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
