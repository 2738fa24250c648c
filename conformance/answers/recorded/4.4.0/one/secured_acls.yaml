# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: An empty host
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}, {}]}
- step: All of them
  1-3: {resources: [
    {
      resourceType: 2, resourceName: "*",
      acls: [
        {principal: "User:*", host: <host>, operation: 11, permissionType: 3}, {principal: "User:*", host: <host>, operation: 4, permissionType: 3},
      ],
    },
    {resourceType: 2, resourceName: t, patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 2, permissionType: 3}]},
    {resourceType: 2, resourceName: ta, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]},
    {
      resourceType: 2, resourceName: u,
      acls: [
        {principal: "User:*", host: <host>, operation: 8, permissionType: 2}, {principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      ],
    },
    {resourceType: 3, resourceName: "*", patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {
      resourceType: 3, resourceName: g,
      acls: [
        {principal: "Team:a", host: <host>, operation: 3, permissionType: 3}, {principal: "User:app", host: <host>, operation: 12, permissionType: 3},
      ],
    },
    {resourceType: 5, resourceName: x, acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 3}]},
    {resourceType: 5, resourceName: y, acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 3}]},
  ]}
- step: Those of an operation
  3: {resources: [
    {resourceType: 2, resourceName: ta, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]},
    {resourceType: 2, resourceName: u, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {resourceType: 3, resourceName: "*", patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {resourceType: 3, resourceName: g, acls: [{principal: "Team:a", host: <host>, operation: 3, permissionType: 3}]},
  ]}
- step: The rest
  3: {resources: [
    {
      resourceType: 2, resourceName: "*",
      acls: [
        {principal: "User:*", host: <host>, operation: 11, permissionType: 3}, {principal: "User:*", host: <host>, operation: 4, permissionType: 3},
      ],
    },
    {resourceType: 2, resourceName: t, patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 2, permissionType: 3}]},
    {resourceType: 3, resourceName: "*", patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {
      resourceType: 3, resourceName: g,
      acls: [
        {principal: "Team:a", host: <host>, operation: 3, permissionType: 3}, {principal: "User:app", host: <host>, operation: 12, permissionType: 3},
      ],
    },
    {resourceType: 5, resourceName: x, acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 3}]},
    {resourceType: 5, resourceName: y, acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 3}]},
  ]}
