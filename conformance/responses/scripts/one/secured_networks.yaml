# The host of an ACL may be a network (KIP-1276). The client is at 127.0.0.1.
- step: app chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  at: 0
  on: app
- step: app logs in
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: app
- step: "The host 127.0.0.0/8"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t0, resourcePatternType: 3, principal: "User:app", host: "127.0.0.0/8", operation: 8, permissionType: 3}]}
- step: "The host 127.0.0.1/32"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t1, resourcePatternType: 3, principal: "User:app", host: "127.0.0.1/32", operation: 8, permissionType: 3}]}
- step: "The host 127.9.9.9/8"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t2, resourcePatternType: 3, principal: "User:app", host: "127.9.9.9/8", operation: 8, permissionType: 3}]}
- step: "The host 0.0.0.0/0"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t3, resourcePatternType: 3, principal: "User:app", host: "0.0.0.0/0", operation: 8, permissionType: 3}]}
- step: "The host 127.0.0.2/31"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t4, resourcePatternType: 3, principal: "User:app", host: "127.0.0.2/31", operation: 8, permissionType: 3}]}
- step: "The host 192.0.2.0/24"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t5, resourcePatternType: 3, principal: "User:app", host: "192.0.2.0/24", operation: 8, permissionType: 3}]}
- step: "The host ::/0"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t6, resourcePatternType: 3, principal: "User:app", host: "::/0", operation: 8, permissionType: 3}]}
- step: "The host ::ffff:127.0.0.0/104"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t7, resourcePatternType: 3, principal: "User:app", host: "::ffff:127.0.0.0/104", operation: 8, permissionType: 3}]}
- step: "The host 2001:db8::/32"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t8, resourcePatternType: 3, principal: "User:app", host: "2001:db8::/32", operation: 8, permissionType: 3}]}
- step: "The host 127.000.0.01/32"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t9, resourcePatternType: 3, principal: "User:app", host: "127.000.0.01/32", operation: 8, permissionType: 3}]}
- step: "The host 127.0.0.1/33"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t10, resourcePatternType: 3, principal: "User:app", host: "127.0.0.1/33", operation: 8, permissionType: 3}]}
- step: "The host 127.0.0/8"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t11, resourcePatternType: 3, principal: "User:app", host: "127.0.0/8", operation: 8, permissionType: 3}]}
- step: "The host 127.0.0.256/8"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t12, resourcePatternType: 3, principal: "User:app", host: "127.0.0.256/8", operation: 8, permissionType: 3}]}
- step: "The host 127.0.0.1/"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t13, resourcePatternType: 3, principal: "User:app", host: "127.0.0.1/", operation: 8, permissionType: 3}]}
- step: "The host 127.0.0.1/+8"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t14, resourcePatternType: 3, principal: "User:app", host: "127.0.0.1/+8", operation: 8, permissionType: 3}]}
- step: "The host 127.0.0.1/008"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t15, resourcePatternType: 3, principal: "User:app", host: "127.0.0.1/008", operation: 8, permissionType: 3}]}
- step: "The host ::1/129"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t16, resourcePatternType: 3, principal: "User:app", host: "::1/129", operation: 8, permissionType: 3}]}
- step: "The host a/b"
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t17, resourcePatternType: 3, principal: "User:app", host: "a/b", operation: 8, permissionType: 3}]}
- step: A denial for a network
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: denied, resourcePatternType: 3, principal: "User:app", host: "*", operation: 8, permissionType: 3}, {resourceType: 2, resourceName: denied, resourcePatternType: 3, principal: "User:app", host: "127.0.0.0/24", operation: 8, permissionType: 2}]}
- step: What the client may see
  Metadata 12: {allowAutoTopicCreation: false, topics: [{name: t0}, {name: t1}, {name: t2}, {name: t3}, {name: t4}, {name: t5}, {name: t6}, {name: t7}, {name: t8}, {name: t9}, {name: denied}]}
  at: 0
  on: app
- step: A filter does not look into networks
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: "127.0.0.1", operation: 1, permissionType: 1}
