# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: A group that is named twice
  0-5: {groups: [{groupId: empty, groupState: Empty}, {groupId: none, groupState: Dead}]}
  6: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none, groupState: Dead}, {groupId: empty, groupState: Empty}]}
