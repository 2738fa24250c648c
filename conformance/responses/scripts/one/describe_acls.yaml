# ACLs without an authorizer: SECURITY_DISABLED, by which tools know that there are none.
- step: All of them
  DescribeAcls all: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: Those of a topic
  DescribeAcls all: {resourceTypeFilter: 2, resourceNameFilter: t, principalFilter: "User:a", hostFilter: "*", operation: 3, permissionType: 3}
- step: Those that match a name
  DescribeAcls all: {resourceTypeFilter: 2, resourceNameFilter: t, patternTypeFilter: 2, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: Those of an empty name
  DescribeAcls all: {resourceTypeFilter: 2, resourceNameFilter: "", principalFilter: "", hostFilter: "", operation: 1, permissionType: 1}
- step: An unknown type of resource
  DescribeAcls all: {resourceTypeFilter: 0, resourceNameFilter: null, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: A type of resource that is yet to come
  DescribeAcls all: {resourceTypeFilter: 99, resourceNameFilter: null, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: An unknown pattern
  DescribeAcls all: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 0, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: An unknown operation
  DescribeAcls all: {resourceTypeFilter: 1, resourceNameFilter: null, principalFilter: null, hostFilter: null, operation: 0, permissionType: 1}
- step: An operation that is yet to come
  DescribeAcls all: {resourceTypeFilter: 1, resourceNameFilter: null, principalFilter: null, hostFilter: null, operation: 100, permissionType: 1}
- step: An unknown permission
  DescribeAcls all: {resourceTypeFilter: 1, resourceNameFilter: null, principalFilter: null, hostFilter: null, operation: 1, permissionType: -1}
