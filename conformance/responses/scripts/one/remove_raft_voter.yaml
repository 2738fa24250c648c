# Removing a voter (KIP-853), which a static quorum refuses.
- step: The voter that there is
  RemoveRaftVoter 0: {voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
- step: A voter that there is not
  RemoveRaftVoter 0: {voterId: 2}
- step: A voter of another cluster
  RemoveRaftVoter 0: {clusterId: other, voterId: 1}
