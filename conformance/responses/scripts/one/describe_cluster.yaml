# DescribeCluster: the nodes of the cluster.
- step: The brokers
  DescribeCluster all: {}
- step: What may be done with the cluster
  DescribeCluster all: {includeClusterAuthorizedOperations: true}
- step: Fenced brokers, too, of which there are none
  DescribeCluster 2: {includeFencedBrokers: true}
- step: A broker is asked for brokers
  DescribeCluster 1-2: {endpointType: 1}
- step: A broker is asked for controllers
  DescribeCluster 1-2: {endpointType: 2}
- step: A broker is asked for controllers, and what may be done with the cluster
  DescribeCluster 1-2: {endpointType: 2, includeClusterAuthorizedOperations: true}
- step: A broker is asked for what nobody knows
  DescribeCluster 1-2: {endpointType: 3}
- step: A broker is asked for what nobody can know
  DescribeCluster 1-2: {endpointType: 0, includeClusterAuthorizedOperations: true}
- step: A broker is asked for a negative kind
  DescribeCluster 1-2: {endpointType: -1}
- step: Fenced brokers, and a wrong kind
  DescribeCluster 2: {endpointType: 2, includeFencedBrokers: true}
