# Features of the cluster get other levels (KIP-584, KIP-1022).
- step: Nothing is asked
  UpdateFeatures all: {}
- step: A feature that nobody knows
  UpdateFeatures all: {featureUpdates: [{feature: nonsense, maxVersionLevel: 1}]}
- step: A feature that nobody knows goes
  UpdateFeatures 1-2: {featureUpdates: [{feature: nonsense, maxVersionLevel: 0, upgradeType: 2}]}
- step: A feature without a name
  UpdateFeatures all: {featureUpdates: [{feature: "", maxVersionLevel: 1}]}
- step: The level that it has
  UpdateFeatures all: {featureUpdates: [{feature: group.version, maxVersionLevel: 1}]}
- step: A level that it cannot have
  UpdateFeatures all: {featureUpdates: [{feature: group.version, maxVersionLevel: 9}]}
- step: A negative level
  UpdateFeatures all: {featureUpdates: [{feature: group.version, maxVersionLevel: -1}]}
- step: A lower level without a word that this is meant
  UpdateFeatures all: {featureUpdates: [{feature: group.version, maxVersionLevel: 0}]}
- step: A lower level is only asked about
  UpdateFeatures 1-2: {featureUpdates: [{feature: group.version, maxVersionLevel: 0, upgradeType: 2}], validateOnly: true}
- step: A higher level as a way down
  UpdateFeatures 1-2: {featureUpdates: [{feature: group.version, maxVersionLevel: 1, upgradeType: 2}]}
- step: A way that there is not
  UpdateFeatures 1-2: {featureUpdates: [{feature: group.version, maxVersionLevel: 0, upgradeType: 7}]}
- step: An unknown way
  UpdateFeatures 1-2: {featureUpdates: [{feature: group.version, maxVersionLevel: 0, upgradeType: 0}]}
- step: The same feature twice
  UpdateFeatures all: {featureUpdates: [{feature: group.version, maxVersionLevel: 1}, {feature: group.version, maxVersionLevel: 1}]}
- step: One good and one bad update
  UpdateFeatures all: {featureUpdates: [{feature: group.version, maxVersionLevel: 1}, {feature: nonsense, maxVersionLevel: 1}]}
- step: The format of the metadata is too old
  UpdateFeatures 1-2: {featureUpdates: [{feature: metadata.version, maxVersionLevel: 6, upgradeType: 3}]}
- step: The format of the metadata is yet to come
  UpdateFeatures all: {featureUpdates: [{feature: metadata.version, maxVersionLevel: 99}]}
- step: The format of the metadata stays
  UpdateFeatures all: {featureUpdates: [{feature: metadata.version, maxVersionLevel: 33}]}
- step: The quorum's own feature
  UpdateFeatures all: {featureUpdates: [{feature: kraft.version, maxVersionLevel: 9}]}
- step: It goes down
  UpdateFeatures 1: {featureUpdates: [{feature: group.version, maxVersionLevel: 0, upgradeType: 2}]}
- step: Without it, nobody uses the new protocol of consumers
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 1000, subscribedTopicNames: [t], topicPartitions: []}
- step: Nor are its groups described
  ConsumerGroupDescribe all: {groupIds: [g]}
- step: It goes up again
  UpdateFeatures 2: {featureUpdates: [{feature: group.version, maxVersionLevel: 1}]}
