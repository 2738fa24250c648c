# Transactions on a broker that has seen none (KIP-664), and coordinates none.
- step: None
  DescribeTransactions 0: {transactionalIds: []}
- step: One without a name
  DescribeTransactions 0: {transactionalIds: [""]}
- step: Two that there are not, and one of them twice
  DescribeTransactions 0: {transactionalIds: [a, b, b]}
