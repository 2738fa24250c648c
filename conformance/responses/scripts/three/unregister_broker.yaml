# A broker that is permanently gone is unregistered (KIP-631).
- step: The three of them
  DescribeCluster 2: {includeFencedBrokers: true}
- kill: 3
- step: The third is missed
  DescribeCluster 2: {includeFencedBrokers: true}
  until: {brokers.brokerId=3.isFenced: true}
- step: It is unregistered
  UnregisterBroker 0: {brokerId: 3}
- step: That cannot be done twice
  UnregisterBroker 0: {brokerId: 3}
- step: Two are left
  DescribeCluster 2: {includeFencedBrokers: true}
- start: 3
- step: The third has come back
  DescribeCluster 2: {includeFencedBrokers: true}
