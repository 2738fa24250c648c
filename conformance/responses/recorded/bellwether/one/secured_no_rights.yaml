# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: New configurations
  0-2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
  ]}
- step: Changed configurations
  0-1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
  ]}
- step: The versions need no rights
  0: {apiKeys: [
    {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 10, maxVersion: 6}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4},
    {apiKey: 13, maxVersion: 5}, {apiKey: 14, maxVersion: 5}, {apiKey: 15, maxVersion: 6}, {apiKey: 16, maxVersion: 5}, {apiKey: 17, maxVersion: 1},
    {apiKey: 18, maxVersion: 5}, {apiKey: 19, minVersion: 2, maxVersion: 7}, {apiKey: 2, minVersion: 1, maxVersion: 11},
    {apiKey: 20, minVersion: 1, maxVersion: 6}, {apiKey: 21, maxVersion: 2}, {apiKey: 22, maxVersion: 5}, {apiKey: 23, minVersion: 2, maxVersion: 4},
    {apiKey: 24, maxVersion: 5}, {apiKey: 25, maxVersion: 4}, {apiKey: 26, maxVersion: 5}, {apiKey: 27, minVersion: 1, maxVersion: 2},
    {apiKey: 28, maxVersion: 6}, {apiKey: 29, minVersion: 1, maxVersion: 3}, {apiKey: 3, maxVersion: 13}, {apiKey: 30, minVersion: 1, maxVersion: 3},
    {apiKey: 31, minVersion: 1, maxVersion: 3}, {apiKey: 32, minVersion: 1, maxVersion: 4}, {apiKey: 33, maxVersion: 2},
    {apiKey: 34, minVersion: 1, maxVersion: 2}, {apiKey: 35, minVersion: 1, maxVersion: 5}, {apiKey: 36, maxVersion: 2}, {apiKey: 37, maxVersion: 3},
    {apiKey: 38, minVersion: 1, maxVersion: 3}, {apiKey: 39, minVersion: 1, maxVersion: 2}, {apiKey: 40, minVersion: 1, maxVersion: 2},
    {apiKey: 41, minVersion: 1, maxVersion: 3}, {apiKey: 42, maxVersion: 3}, {apiKey: 43, maxVersion: 2}, {apiKey: 44, maxVersion: 1},
    {apiKey: 45, maxVersion: 1}, {apiKey: 46}, {apiKey: 47}, {apiKey: 48, maxVersion: 1}, {apiKey: 49, maxVersion: 1}, {apiKey: 50}, {apiKey: 51},
    {apiKey: 55, maxVersion: 2}, {apiKey: 57, maxVersion: 2}, {apiKey: 60, maxVersion: 2}, {apiKey: 61}, {apiKey: 64}, {apiKey: 65},
    {apiKey: 66, maxVersion: 2}, {apiKey: 68, maxVersion: 1}, {apiKey: 69, maxVersion: 1}, {apiKey: 74, maxVersion: 1}, {apiKey: 75},
    {apiKey: 76, minVersion: 1, maxVersion: 1}, {apiKey: 77, minVersion: 1, maxVersion: 1}, {apiKey: 78, minVersion: 1, maxVersion: 2},
    {apiKey: 79, minVersion: 1, maxVersion: 2}, {apiKey: 8, minVersion: 2, maxVersion: 10}, {apiKey: 80, maxVersion: 1}, {apiKey: 81}, {apiKey: 83},
    {apiKey: 84}, {apiKey: 85, maxVersion: 1}, {apiKey: 86}, {apiKey: 87, maxVersion: 1}, {apiKey: 9, minVersion: 1, maxVersion: 10},
    {apiKey: 90, maxVersion: 1}, {apiKey: 91}, {apiKey: 92}, {maxVersion: 13},
  ]}
