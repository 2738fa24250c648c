# Transactions on a broker that has seen none (KIP-664, KIP-994, KIP-1152).
- step: All
  ListTransactions all: {}
- step: Those in a state
  ListTransactions all: {stateFilters: [Ongoing, CompleteAbort]}
- step: Those in a state that there is not
  ListTransactions all: {stateFilters: [Ongoing, ongoing, Nonsense, ""]}
- step: Every state that there is
  ListTransactions all: {stateFilters: [Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort, Dead, PrepareEpochFence, Unknown]}
- step: Those of a producer
  ListTransactions all: {producerIdFilters: [7, -1]}
- step: Those that have lasted a while
  ListTransactions 1-2: {durationFilter: 1000}
- step: Those of a negative length
  ListTransactions 1-2: {durationFilter: -5}
- step: Those with such a name
  ListTransactions 2: {transactionalIdPattern: "a.*"}
- step: Those with an empty pattern
  ListTransactions 2: {transactionalIdPattern: ""}
- step: A pattern that is none
  ListTransactions 2: {transactionalIdPattern: "("}
- step: A pattern that looks ahead
  ListTransactions 2: {transactionalIdPattern: "a(?=b)"}
