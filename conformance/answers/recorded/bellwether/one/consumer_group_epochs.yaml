# Our answers where a deviation is declared, kept by `cargo xtask answers --declare`.
- step: It commits with its earlier epoch
  10: {topics: [{topicId: $t, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}]}
- step: It joins again
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
