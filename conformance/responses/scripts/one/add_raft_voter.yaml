# Adding a voter (KIP-853), which a static quorum refuses.
- step: A new voter
  AddRaftVoter all: {timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
- step: A voter of another cluster
  AddRaftVoter all: {clusterId: other, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
- step: The voter that there is
  AddRaftVoter all: {timeoutMs: 900, voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
- step: A voter with a negative id
  AddRaftVoter all: {timeoutMs: 900, voterId: -1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
- step: A voter without a listener
  AddRaftVoter all: {timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: []}
