# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: All
  0-2: {}
- step: Those in a state
  0-2: {}
- step: Those in a state that there is not
  0-2: {unknownStateFilters: [ongoing, Nonsense, ""]}
- step: Every state that there is
  0-2: {unknownStateFilters: [Unknown]}
- step: Those of a producer
  0-2: {}
- step: Those that have lasted a while
  1-2: {}
- step: Those of a negative length
  1-2: {}
- step: Those with such a name
  2: {}
- step: Those with an empty pattern
  2: {}
- step: A pattern that is none
  2: {errorCode: INVALID_REGULAR_EXPRESSION}
- step: A pattern that looks ahead
  2: {errorCode: INVALID_REGULAR_EXPRESSION}
