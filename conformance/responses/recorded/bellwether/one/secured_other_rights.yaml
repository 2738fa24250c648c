# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: "New configurations, without AlterConfigs cluster"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4}, {errorMessage: null, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 2, resourceName: u}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "Changed configurations, without AlterConfigs cluster"
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4}, {errorMessage: null, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 2, resourceName: u}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
