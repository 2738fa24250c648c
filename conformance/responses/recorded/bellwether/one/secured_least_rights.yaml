# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: "New configurations, with AlterConfigs topic t"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 2, resourceName: t},
  ]}
- step: "New configurations, with AlterConfigs group g"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 2, resourceName: t}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "Changed configurations, with AlterConfigs topic t"
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 2, resourceName: t},
  ]}
- step: "Changed configurations, with AlterConfigs group g"
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 2, resourceName: t}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
