# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: Values of segment.bytes are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t4},
  ]}
- step: What segment.bytes is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: segment.bytes, value: "1048576", configSource: 1,
        synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}, {name: segment.bytes, value: "1048576", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 1,
        synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}, {name: segment.bytes, value: "1073741824", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: segment.bytes, value: "1048575", configSource: 1,
        synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}, {name: segment.bytes, value: "1048575", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: segment.bytes, value: "14", configSource: 1,
        synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}, {name: segment.bytes, value: "14", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
  ]}
