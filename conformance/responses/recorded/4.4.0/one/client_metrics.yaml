# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: There is none
  1-2: {results: [{
    resourceType: 16, resourceName: m,
    configs: [{name: interval.ms, value: "300000", configSource: 5}, {name: match, configSource: 5}, {name: metrics, configSource: 5}],
  }]}
  3-4: {results: [{
    resourceType: 16, resourceName: m,
    configs: [
      {name: interval.ms, value: "300000", configSource: 5, configType: 3, documentation: null},
      {name: match, configSource: 5, configType: 7, documentation: null}, {name: metrics, configSource: 5, configType: 7, documentation: null},
    ],
  }]}
- step: One is made
  0-1: {responses: [{errorMessage: null, resourceType: 16, resourceName: m}]}
- step: It says what it was told
  1-2: {results: [{
    resourceType: 16, resourceName: m,
    configs: [
      {name: interval.ms, value: "1000", configSource: 7, synonyms: [{name: interval.ms, value: "1000", source: 7}]}, {name: match, configSource: 5},
      {name: metrics, value: "a.,b", configSource: 7, synonyms: [{name: metrics, value: "a.,b", source: 7}]},
    ],
  }]}
  3-4: {results: [{
    resourceType: 16, resourceName: m,
    configs: [
      {
        name: interval.ms, value: "1000", configSource: 7, synonyms: [{name: interval.ms, value: "1000", source: 7}], configType: 3,
        documentation: null,
      },
      {name: match, configSource: 5, configType: 7, documentation: null},
      {name: metrics, value: "a.,b", configSource: 7, synonyms: [{name: metrics, value: "a.,b", source: 7}], configType: 7, documentation: null},
    ],
  }]}
- step: Nothing can be added to its lists
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 16, resourceName: m}]}
- step: It has stayed as it was
  4: {results: [{
    resourceType: 16, resourceName: m,
    configs: [
      {name: match, configSource: 5, configType: 7, documentation: null},
      {name: metrics, value: "a.,b", configSource: 7, configType: 7, documentation: null},
    ],
  }]}
- step: Without a name
  1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 16}]}
- step: A configuration that there is not
  1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 16, resourceName: n}]}
- step: Too often
  1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 16, resourceName: n}]}
- step: Too seldom
  1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 16, resourceName: n}]}
- step: A time that is none
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 16, resourceName: n}]}
- step: Clients by something that they have not
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 16, resourceName: n}]}
- step: Clients by a pattern that is none
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 16, resourceName: n}]}
- step: None of these was kept
  0: {configResources: [{resourceName: m}]}
