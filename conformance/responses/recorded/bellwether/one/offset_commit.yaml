# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: "From version 9 on, the error says that the group is missing"
  9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
