# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: "Values of segment.bytes, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorMessage: null}, {name: bad-2, errorMessage: null}, {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-4, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
  ]}
