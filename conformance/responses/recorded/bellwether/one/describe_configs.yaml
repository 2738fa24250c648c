# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The same topic twice has two answers
  1-2: {results: [{
    resourceType: 2, resourceName: t,
    configs: [{name: segment.bytes, value: "1073741824", configSource: 5}, {name: segment.ms, value: "77", configSource: 1}],
  }]}
  3-4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: segment.bytes, value: "1073741824", configSource: 5, configType: 3, documentation: null},
      {name: segment.ms, value: "77", configSource: 1, configType: 5, documentation: null},
    ],
  }]}
