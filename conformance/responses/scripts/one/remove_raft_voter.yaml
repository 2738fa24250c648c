# A controller leaves the voters (KIP-853): not in a quorum that the configuration fixes.
- step: The voter that there is
  RemoveRaftVoter 0: {voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
- step: A voter that there is not
  RemoveRaftVoter 0: {voterId: 2}
- step: A voter of another cluster
  RemoveRaftVoter 0: {clusterId: other, voterId: 1}
