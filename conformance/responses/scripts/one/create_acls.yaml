# New ACLs without an authorizer: each is refused.
- step: None
  CreateAcls all: {creations: []}
- step: One
  CreateAcls all: {creations: [{resourceType: 2, resourceName: t, principal: "User:a", host: "*", operation: 3, permissionType: 3}]}
- step: Two that are equal
  CreateAcls all:
    creations:
      - {resourceType: 2, resourceName: t, principal: "User:a", host: "*", operation: 3, permissionType: 3}
      - {resourceType: 2, resourceName: t, principal: "User:a", host: "*", operation: 3, permissionType: 3}
- step: One for names that begin so
  CreateAcls all: {creations: [{resourceType: 2, resourceName: t, resourcePatternType: 4, principal: "User:a", host: "*", operation: 3, permissionType: 3}]}
- step: One for any resource
  CreateAcls all: {creations: [{resourceType: 1, resourceName: t, principal: "User:a", host: "*", operation: 3, permissionType: 3}]}
- step: One for any operation
  CreateAcls all: {creations: [{resourceType: 2, resourceName: t, principal: "User:a", host: "*", operation: 1, permissionType: 3}]}
- step: A principal that is none
  CreateAcls all: {creations: [{resourceType: 2, resourceName: t, principal: a, host: "*", operation: 3, permissionType: 3}]}
- step: An empty name
  CreateAcls all: {creations: [{resourceType: 2, resourceName: "", principal: "User:a", host: "*", operation: 3, permissionType: 3}]}
- step: An unknown type of resource
  CreateAcls all: {creations: [{resourceType: 0, resourceName: t, principal: "User:a", host: "*", operation: 3, permissionType: 3}]}
- step: An unknown permission
  CreateAcls all: {creations: [{resourceType: 2, resourceName: t, principal: "User:a", host: "*", operation: 3, permissionType: 50}]}
