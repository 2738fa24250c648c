# Subscriptions by pattern have the syntax of RE2/J. Each pattern has a group of its own.
- step: The topics
  CreateTopics 4: {timeoutMs: 10000, topics: [{name: "a", numPartitions: 1, replicationFactor: 1}, {name: "b", numPartitions: 1, replicationFactor: 1}, {name: "k", numPartitions: 1, replicationFactor: 1}, {name: "z", numPartitions: 1, replicationFactor: 1}, {name: "7", numPartitions: 1, replicationFactor: 1}, {name: "_", numPartitions: 1, replicationFactor: 1}, {name: "-", numPartitions: 1, replicationFactor: 1}, {name: "ab", numPartitions: 1, replicationFactor: 1}, {name: "aa", numPartitions: 1, replicationFactor: 1}, {name: "aaa", numPartitions: 1, replicationFactor: 1}, {name: "aab", numPartitions: 1, replicationFactor: 1}, {name: "abab", numPartitions: 1, replicationFactor: 1}, {name: "a-b", numPartitions: 1, replicationFactor: 1}, {name: "a.b", numPartitions: 1, replicationFactor: 1}, {name: "AB", numPartitions: 1, replicationFactor: 1}, {name: "S", numPartitions: 1, replicationFactor: 1}, {name: "a7", numPartitions: 1, replicationFactor: 1}]}
- step: The id of topic 1
  Metadata 12: {topics: [{name: "a"}]}
  keep: {topic1: topics.0.topicId}
- step: The id of topic 2
  Metadata 12: {topics: [{name: "b"}]}
  keep: {topic2: topics.0.topicId}
- step: The id of topic 3
  Metadata 12: {topics: [{name: "k"}]}
  keep: {topic3: topics.0.topicId}
- step: The id of topic 4
  Metadata 12: {topics: [{name: "z"}]}
  keep: {topic4: topics.0.topicId}
- step: The id of topic 5
  Metadata 12: {topics: [{name: "7"}]}
  keep: {topic5: topics.0.topicId}
- step: The id of topic 6
  Metadata 12: {topics: [{name: "_"}]}
  keep: {topic6: topics.0.topicId}
- step: The id of topic 7
  Metadata 12: {topics: [{name: "-"}]}
  keep: {topic7: topics.0.topicId}
- step: The id of topic 8
  Metadata 12: {topics: [{name: "ab"}]}
  keep: {topic8: topics.0.topicId}
- step: The id of topic 9
  Metadata 12: {topics: [{name: "aa"}]}
  keep: {topic9: topics.0.topicId}
- step: The id of topic 10
  Metadata 12: {topics: [{name: "aaa"}]}
  keep: {topic10: topics.0.topicId}
- step: The id of topic 11
  Metadata 12: {topics: [{name: "aab"}]}
  keep: {topic11: topics.0.topicId}
- step: The id of topic 12
  Metadata 12: {topics: [{name: "abab"}]}
  keep: {topic12: topics.0.topicId}
- step: The id of topic 13
  Metadata 12: {topics: [{name: "a-b"}]}
  keep: {topic13: topics.0.topicId}
- step: The id of topic 14
  Metadata 12: {topics: [{name: "a.b"}]}
  keep: {topic14: topics.0.topicId}
- step: The id of topic 15
  Metadata 12: {topics: [{name: "AB"}]}
  keep: {topic15: topics.0.topicId}
- step: The id of topic 16
  Metadata 12: {topics: [{name: "S"}]}
  keep: {topic16: topics.0.topicId}
- step: The id of topic 17
  Metadata 12: {topics: [{name: "a7"}]}
  keep: {topic17: topics.0.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}
- step: The topic of the offsets has an id too
  Metadata 12: {topics: [{name: __consumer_offsets}]}
  keep: {offsets: topics.0.topicId}

- step: Pattern 1
  ConsumerGroupHeartbeat 1: {groupId: g1, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a|b|", topicPartitions: []}
- step: Pattern 2
  ConsumerGroupHeartbeat 1: {groupId: g2, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(a|b)+", topicPartitions: []}
- step: Pattern 3
  ConsumerGroupHeartbeat 1: {groupId: g3, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?:ab){2}", topicPartitions: []}
- step: Pattern 4
  ConsumerGroupHeartbeat 1: {groupId: g4, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?P<x>a)(?<y>b)", topicPartitions: []}
- step: Pattern 5
  ConsumerGroupHeartbeat 1: {groupId: g5, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?P<x>a)(?P<x>b)", topicPartitions: []}
- step: Pattern 6
  ConsumerGroupHeartbeat 1: {groupId: g6, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?P<>a)", topicPartitions: []}
- step: Pattern 7
  ConsumerGroupHeartbeat 1: {groupId: g7, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?P<a-b>a)", topicPartitions: []}
- step: Pattern 8
  ConsumerGroupHeartbeat 1: {groupId: g8, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?P<x_1>a)a?", topicPartitions: []}
- step: Pattern 9
  ConsumerGroupHeartbeat 1: {groupId: g9, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{2,}b?", topicPartitions: []}
- step: Pattern 10
  ConsumerGroupHeartbeat 1: {groupId: g10, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{1,2}", topicPartitions: []}
- step: Pattern 11
  ConsumerGroupHeartbeat 1: {groupId: g11, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{0}b", topicPartitions: []}
- step: Pattern 12
  ConsumerGroupHeartbeat 1: {groupId: g12, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{02}|b", topicPartitions: []}
- step: Pattern 13
  ConsumerGroupHeartbeat 1: {groupId: g13, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{,2}|b", topicPartitions: []}
- step: Pattern 14
  ConsumerGroupHeartbeat 1: {groupId: g14, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{2,1}", topicPartitions: []}
- step: Pattern 15
  ConsumerGroupHeartbeat 1: {groupId: g15, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{1000}|b", topicPartitions: []}
- step: Pattern 16
  ConsumerGroupHeartbeat 1: {groupId: g16, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{1001}", topicPartitions: []}
- step: Pattern 17
  ConsumerGroupHeartbeat 1: {groupId: g17, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a{2|b", topicPartitions: []}
- step: Pattern 18
  ConsumerGroupHeartbeat 1: {groupId: g18, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a*?b", topicPartitions: []}
- step: Pattern 19
  ConsumerGroupHeartbeat 1: {groupId: g19, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a**", topicPartitions: []}
- step: Pattern 20
  ConsumerGroupHeartbeat 1: {groupId: g20, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "*a", topicPartitions: []}
- step: Pattern 21
  ConsumerGroupHeartbeat 1: {groupId: g21, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a+?", topicPartitions: []}
- step: Pattern 22
  ConsumerGroupHeartbeat 1: {groupId: g22, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(a", topicPartitions: []}
- step: Pattern 23
  ConsumerGroupHeartbeat 1: {groupId: g23, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a)", topicPartitions: []}
- step: Pattern 24
  ConsumerGroupHeartbeat 1: {groupId: g24, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "((a)|(b))b?", topicPartitions: []}
- step: Pattern 25
  ConsumerGroupHeartbeat 1: {groupId: g25, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "^a.?", topicPartitions: []}
- step: Pattern 26
  ConsumerGroupHeartbeat 1: {groupId: g26, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a^b|k", topicPartitions: []}
- step: Pattern 27
  ConsumerGroupHeartbeat 1: {groupId: g27, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\Aa\\z", topicPartitions: []}
- step: Pattern 28
  ConsumerGroupHeartbeat 1: {groupId: g28, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a\\b.b", topicPartitions: []}
- step: Pattern 29
  ConsumerGroupHeartbeat 1: {groupId: g29, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a\\Bb", topicPartitions: []}
- step: Pattern 30
  ConsumerGroupHeartbeat 1: {groupId: g30, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?i)ab|s", topicPartitions: []}
- step: Pattern 31
  ConsumerGroupHeartbeat 1: {groupId: g31, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?i:a)B", topicPartitions: []}
- step: Pattern 32
  ConsumerGroupHeartbeat 1: {groupId: g32, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?i)a(?-i)B", topicPartitions: []}
- step: Pattern 33
  ConsumerGroupHeartbeat 1: {groupId: g33, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "((?i)a)b", topicPartitions: []}
- step: Pattern 34
  ConsumerGroupHeartbeat 1: {groupId: g34, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?i-)a", topicPartitions: []}
- step: Pattern 35
  ConsumerGroupHeartbeat 1: {groupId: g35, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?s)a.", topicPartitions: []}
- step: Pattern 36
  ConsumerGroupHeartbeat 1: {groupId: g36, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?mU:a)", topicPartitions: []}
- step: Pattern 37
  ConsumerGroupHeartbeat 1: {groupId: g37, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?x)a", topicPartitions: []}
- step: Pattern 38
  ConsumerGroupHeartbeat 1: {groupId: g38, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[a-k]", topicPartitions: []}
- step: Pattern 39
  ConsumerGroupHeartbeat 1: {groupId: g39, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[^a-k]", topicPartitions: []}
- step: Pattern 40
  ConsumerGroupHeartbeat 1: {groupId: g40, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[k-a]", topicPartitions: []}
- step: Pattern 41
  ConsumerGroupHeartbeat 1: {groupId: g41, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[a-]", topicPartitions: []}
- step: Pattern 42
  ConsumerGroupHeartbeat 1: {groupId: g42, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[]a]", topicPartitions: []}
- step: Pattern 43
  ConsumerGroupHeartbeat 1: {groupId: g43, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[a", topicPartitions: []}
- step: Pattern 44
  ConsumerGroupHeartbeat 1: {groupId: g44, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[a-a]b", topicPartitions: []}
- step: Pattern 45
  ConsumerGroupHeartbeat 1: {groupId: g45, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?i)[a-k]+", topicPartitions: []}
- step: Pattern 46
  ConsumerGroupHeartbeat 1: {groupId: g46, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[\\d_]", topicPartitions: []}
- step: Pattern 47
  ConsumerGroupHeartbeat 1: {groupId: g47, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[^\\w]", topicPartitions: []}
- step: Pattern 48
  ConsumerGroupHeartbeat 1: {groupId: g48, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[\\x61-\\x{6b}]", topicPartitions: []}
- step: Pattern 49
  ConsumerGroupHeartbeat 1: {groupId: g49, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:alpha:]]", topicPartitions: []}
- step: Pattern 50
  ConsumerGroupHeartbeat 1: {groupId: g50, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:^alpha:]]", topicPartitions: []}
- step: Pattern 51
  ConsumerGroupHeartbeat 1: {groupId: g51, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:alnum:]]{2}", topicPartitions: []}
- step: Pattern 52
  ConsumerGroupHeartbeat 1: {groupId: g52, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:punct:]]", topicPartitions: []}
- step: Pattern 53
  ConsumerGroupHeartbeat 1: {groupId: g53, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:upper:][:digit:]]+", topicPartitions: []}
- step: Pattern 54
  ConsumerGroupHeartbeat 1: {groupId: g54, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?i)[[:upper:]]", topicPartitions: []}
- step: Pattern 55
  ConsumerGroupHeartbeat 1: {groupId: g55, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:xdigit:]]", topicPartitions: []}
- step: Pattern 56
  ConsumerGroupHeartbeat 1: {groupId: g56, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:word:]]", topicPartitions: []}
- step: Pattern 57
  ConsumerGroupHeartbeat 1: {groupId: g57, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:graph:]]", topicPartitions: []}
- step: Pattern 58
  ConsumerGroupHeartbeat 1: {groupId: g58, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:print:]]", topicPartitions: []}
- step: Pattern 59
  ConsumerGroupHeartbeat 1: {groupId: g59, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:space:]]|[[:lower:]]", topicPartitions: []}
- step: Pattern 60
  ConsumerGroupHeartbeat 1: {groupId: g60, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "[[:other:]]", topicPartitions: []}
- step: Pattern 61
  ConsumerGroupHeartbeat 1: {groupId: g61, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\w\\W\\w", topicPartitions: []}
- step: Pattern 62
  ConsumerGroupHeartbeat 1: {groupId: g62, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\D", topicPartitions: []}
- step: Pattern 63
  ConsumerGroupHeartbeat 1: {groupId: g63, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a\\S", topicPartitions: []}
- step: Pattern 64
  ConsumerGroupHeartbeat 1: {groupId: g64, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a\\s*", topicPartitions: []}
- step: Pattern 65
  ConsumerGroupHeartbeat 1: {groupId: g65, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\pL+", topicPartitions: []}
- step: Pattern 66
  ConsumerGroupHeartbeat 1: {groupId: g66, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\PL", topicPartitions: []}
- step: Pattern 67
  ConsumerGroupHeartbeat 1: {groupId: g67, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\p{Lu}+", topicPartitions: []}
- step: Pattern 68
  ConsumerGroupHeartbeat 1: {groupId: g68, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "(?i)\\p{Ll}", topicPartitions: []}
- step: Pattern 69
  ConsumerGroupHeartbeat 1: {groupId: g69, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\p{^N}", topicPartitions: []}
- step: Pattern 70
  ConsumerGroupHeartbeat 1: {groupId: g70, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\p{Pd}|\\pN", topicPartitions: []}
- step: Pattern 71
  ConsumerGroupHeartbeat 1: {groupId: g71, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\p{Greek}|b", topicPartitions: []}
- step: Pattern 72
  ConsumerGroupHeartbeat 1: {groupId: g72, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\p{Other}", topicPartitions: []}
- step: Pattern 73
  ConsumerGroupHeartbeat 1: {groupId: g73, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\x61\\142", topicPartitions: []}
- step: Pattern 74
  ConsumerGroupHeartbeat 1: {groupId: g74, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\x{}", topicPartitions: []}
- step: Pattern 75
  ConsumerGroupHeartbeat 1: {groupId: g75, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\x{110000}", topicPartitions: []}
- step: Pattern 76
  ConsumerGroupHeartbeat 1: {groupId: g76, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\xg1", topicPartitions: []}
- step: Pattern 77
  ConsumerGroupHeartbeat 1: {groupId: g77, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\1", topicPartitions: []}
- step: Pattern 78
  ConsumerGroupHeartbeat 1: {groupId: g78, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\0|\\t|b", topicPartitions: []}
- step: Pattern 79
  ConsumerGroupHeartbeat 1: {groupId: g79, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a\\.b", topicPartitions: []}
- step: Pattern 80
  ConsumerGroupHeartbeat 1: {groupId: g80, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a\\-b", topicPartitions: []}
- step: Pattern 81
  ConsumerGroupHeartbeat 1: {groupId: g81, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\Qa.b\\E", topicPartitions: []}
- step: Pattern 82
  ConsumerGroupHeartbeat 1: {groupId: g82, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\Qa.\\Eb+", topicPartitions: []}
- step: Pattern 83
  ConsumerGroupHeartbeat 1: {groupId: g83, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "\\y", topicPartitions: []}
- step: Pattern 84
  ConsumerGroupHeartbeat 1: {groupId: g84, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "a\\", topicPartitions: []}
- wait: 3000
- step: The topics of pattern 1
  ConsumerGroupHeartbeat 1: {groupId: g1, memberId: a, memberEpoch: 1}
- step: The topics of pattern 2
  ConsumerGroupHeartbeat 1: {groupId: g2, memberId: a, memberEpoch: 1}
- step: The topics of pattern 3
  ConsumerGroupHeartbeat 1: {groupId: g3, memberId: a, memberEpoch: 1}
- step: The topics of pattern 4
  ConsumerGroupHeartbeat 1: {groupId: g4, memberId: a, memberEpoch: 1}
- step: The topics of pattern 5
  ConsumerGroupHeartbeat 1: {groupId: g5, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 6
  ConsumerGroupHeartbeat 1: {groupId: g6, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 7
  ConsumerGroupHeartbeat 1: {groupId: g7, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 8
  ConsumerGroupHeartbeat 1: {groupId: g8, memberId: a, memberEpoch: 1}
- step: The topics of pattern 9
  ConsumerGroupHeartbeat 1: {groupId: g9, memberId: a, memberEpoch: 1}
- step: The topics of pattern 10
  ConsumerGroupHeartbeat 1: {groupId: g10, memberId: a, memberEpoch: 1}
- step: The topics of pattern 11
  ConsumerGroupHeartbeat 1: {groupId: g11, memberId: a, memberEpoch: 1}
- step: The topics of pattern 12
  ConsumerGroupHeartbeat 1: {groupId: g12, memberId: a, memberEpoch: 1}
- step: The topics of pattern 13
  ConsumerGroupHeartbeat 1: {groupId: g13, memberId: a, memberEpoch: 1}
- step: The topics of pattern 14
  ConsumerGroupHeartbeat 1: {groupId: g14, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 15
  ConsumerGroupHeartbeat 1: {groupId: g15, memberId: a, memberEpoch: 1}
- step: The topics of pattern 16
  ConsumerGroupHeartbeat 1: {groupId: g16, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 17
  ConsumerGroupHeartbeat 1: {groupId: g17, memberId: a, memberEpoch: 1}
- step: The topics of pattern 18
  ConsumerGroupHeartbeat 1: {groupId: g18, memberId: a, memberEpoch: 1}
- step: The topics of pattern 19
  ConsumerGroupHeartbeat 1: {groupId: g19, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 20
  ConsumerGroupHeartbeat 1: {groupId: g20, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 21
  ConsumerGroupHeartbeat 1: {groupId: g21, memberId: a, memberEpoch: 1}
- step: The topics of pattern 22
  ConsumerGroupHeartbeat 1: {groupId: g22, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 23
  ConsumerGroupHeartbeat 1: {groupId: g23, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 24
  ConsumerGroupHeartbeat 1: {groupId: g24, memberId: a, memberEpoch: 1}
- step: The topics of pattern 25
  ConsumerGroupHeartbeat 1: {groupId: g25, memberId: a, memberEpoch: 1}
- step: The topics of pattern 26
  ConsumerGroupHeartbeat 1: {groupId: g26, memberId: a, memberEpoch: 1}
- step: The topics of pattern 27
  ConsumerGroupHeartbeat 1: {groupId: g27, memberId: a, memberEpoch: 1}
- step: The topics of pattern 28
  ConsumerGroupHeartbeat 1: {groupId: g28, memberId: a, memberEpoch: 1}
- step: The topics of pattern 29
  ConsumerGroupHeartbeat 1: {groupId: g29, memberId: a, memberEpoch: 1}
- step: The topics of pattern 30
  ConsumerGroupHeartbeat 1: {groupId: g30, memberId: a, memberEpoch: 1}
- step: The topics of pattern 31
  ConsumerGroupHeartbeat 1: {groupId: g31, memberId: a, memberEpoch: 1}
- step: The topics of pattern 32
  ConsumerGroupHeartbeat 1: {groupId: g32, memberId: a, memberEpoch: 1}
- step: The topics of pattern 33
  ConsumerGroupHeartbeat 1: {groupId: g33, memberId: a, memberEpoch: 1}
- step: The topics of pattern 34
  ConsumerGroupHeartbeat 1: {groupId: g34, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 35
  ConsumerGroupHeartbeat 1: {groupId: g35, memberId: a, memberEpoch: 1}
- step: The topics of pattern 36
  ConsumerGroupHeartbeat 1: {groupId: g36, memberId: a, memberEpoch: 1}
- step: The topics of pattern 37
  ConsumerGroupHeartbeat 1: {groupId: g37, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 38
  ConsumerGroupHeartbeat 1: {groupId: g38, memberId: a, memberEpoch: 1}
- step: The topics of pattern 39
  ConsumerGroupHeartbeat 1: {groupId: g39, memberId: a, memberEpoch: 1}
- step: The topics of pattern 40
  ConsumerGroupHeartbeat 1: {groupId: g40, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 41
  ConsumerGroupHeartbeat 1: {groupId: g41, memberId: a, memberEpoch: 1}
- step: The topics of pattern 42
  ConsumerGroupHeartbeat 1: {groupId: g42, memberId: a, memberEpoch: 1}
- step: The topics of pattern 43
  ConsumerGroupHeartbeat 1: {groupId: g43, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 44
  ConsumerGroupHeartbeat 1: {groupId: g44, memberId: a, memberEpoch: 1}
- step: The topics of pattern 45
  ConsumerGroupHeartbeat 1: {groupId: g45, memberId: a, memberEpoch: 1}
- step: The topics of pattern 46
  ConsumerGroupHeartbeat 1: {groupId: g46, memberId: a, memberEpoch: 1}
- step: The topics of pattern 47
  ConsumerGroupHeartbeat 1: {groupId: g47, memberId: a, memberEpoch: 1}
- step: The topics of pattern 48
  ConsumerGroupHeartbeat 1: {groupId: g48, memberId: a, memberEpoch: 1}
- step: The topics of pattern 49
  ConsumerGroupHeartbeat 1: {groupId: g49, memberId: a, memberEpoch: 1}
- step: The topics of pattern 50
  ConsumerGroupHeartbeat 1: {groupId: g50, memberId: a, memberEpoch: 1}
- step: The topics of pattern 51
  ConsumerGroupHeartbeat 1: {groupId: g51, memberId: a, memberEpoch: 1}
- step: The topics of pattern 52
  ConsumerGroupHeartbeat 1: {groupId: g52, memberId: a, memberEpoch: 1}
- step: The topics of pattern 53
  ConsumerGroupHeartbeat 1: {groupId: g53, memberId: a, memberEpoch: 1}
- step: The topics of pattern 54
  ConsumerGroupHeartbeat 1: {groupId: g54, memberId: a, memberEpoch: 1}
- step: The topics of pattern 55
  ConsumerGroupHeartbeat 1: {groupId: g55, memberId: a, memberEpoch: 1}
- step: The topics of pattern 56
  ConsumerGroupHeartbeat 1: {groupId: g56, memberId: a, memberEpoch: 1}
- step: The topics of pattern 57
  ConsumerGroupHeartbeat 1: {groupId: g57, memberId: a, memberEpoch: 1}
- step: The topics of pattern 58
  ConsumerGroupHeartbeat 1: {groupId: g58, memberId: a, memberEpoch: 1}
- step: The topics of pattern 59
  ConsumerGroupHeartbeat 1: {groupId: g59, memberId: a, memberEpoch: 1}
- step: The topics of pattern 60
  ConsumerGroupHeartbeat 1: {groupId: g60, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 61
  ConsumerGroupHeartbeat 1: {groupId: g61, memberId: a, memberEpoch: 1}
- step: The topics of pattern 62
  ConsumerGroupHeartbeat 1: {groupId: g62, memberId: a, memberEpoch: 1}
- step: The topics of pattern 63
  ConsumerGroupHeartbeat 1: {groupId: g63, memberId: a, memberEpoch: 1}
- step: The topics of pattern 64
  ConsumerGroupHeartbeat 1: {groupId: g64, memberId: a, memberEpoch: 1}
- step: The topics of pattern 65
  ConsumerGroupHeartbeat 1: {groupId: g65, memberId: a, memberEpoch: 1}
- step: The topics of pattern 66
  ConsumerGroupHeartbeat 1: {groupId: g66, memberId: a, memberEpoch: 1}
- step: The topics of pattern 67
  ConsumerGroupHeartbeat 1: {groupId: g67, memberId: a, memberEpoch: 1}
- step: The topics of pattern 68
  ConsumerGroupHeartbeat 1: {groupId: g68, memberId: a, memberEpoch: 1}
- step: The topics of pattern 69
  ConsumerGroupHeartbeat 1: {groupId: g69, memberId: a, memberEpoch: 1}
- step: The topics of pattern 70
  ConsumerGroupHeartbeat 1: {groupId: g70, memberId: a, memberEpoch: 1}
- step: The topics of pattern 71
  ConsumerGroupHeartbeat 1: {groupId: g71, memberId: a, memberEpoch: 1}
- step: The topics of pattern 72
  ConsumerGroupHeartbeat 1: {groupId: g72, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 73
  ConsumerGroupHeartbeat 1: {groupId: g73, memberId: a, memberEpoch: 1}
- step: The topics of pattern 74
  ConsumerGroupHeartbeat 1: {groupId: g74, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 75
  ConsumerGroupHeartbeat 1: {groupId: g75, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 76
  ConsumerGroupHeartbeat 1: {groupId: g76, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 77
  ConsumerGroupHeartbeat 1: {groupId: g77, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 78
  ConsumerGroupHeartbeat 1: {groupId: g78, memberId: a, memberEpoch: 1}
- step: The topics of pattern 79
  ConsumerGroupHeartbeat 1: {groupId: g79, memberId: a, memberEpoch: 1}
- step: The topics of pattern 80
  ConsumerGroupHeartbeat 1: {groupId: g80, memberId: a, memberEpoch: 1}
- step: The topics of pattern 81
  ConsumerGroupHeartbeat 1: {groupId: g81, memberId: a, memberEpoch: 1}
- step: The topics of pattern 82
  ConsumerGroupHeartbeat 1: {groupId: g82, memberId: a, memberEpoch: 1}
- step: The topics of pattern 83
  ConsumerGroupHeartbeat 1: {groupId: g83, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: The topics of pattern 84
  ConsumerGroupHeartbeat 1: {groupId: g84, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
