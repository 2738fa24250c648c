# ACLs are deleted without an authorizer: each filter is refused.
- step: No filter
  DeleteAcls all: {filters: []}
- step: All of them
  DeleteAcls all: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Two filters
  DeleteAcls all:
    filters:
      - {resourceTypeFilter: 2, resourceNameFilter: t, principalFilter: "User:a", hostFilter: "*", operation: 3, permissionType: 3}
      - {resourceTypeFilter: 2, resourceNameFilter: null, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: An unknown type of resource
  DeleteAcls all: {filters: [{resourceTypeFilter: 0, resourceNameFilter: null, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: An unknown pattern
  DeleteAcls all: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 9, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: An unknown operation
  DeleteAcls all: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, principalFilter: null, hostFilter: null, operation: 0, permissionType: 1}]}
