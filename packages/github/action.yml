# Written for Linux, macOS and Windows runners. Its scripts have been run only on Linux, and on none of GitHub's runners.
name: Start Bellwether
description: >-
  Installs a Kafka-compatible broker, and starts it for the rest of the job. To see the likely cause of a failure, end the job
  with a step that has `if: failure()` and runs `bellwether fault timeline`.
inputs:
  binary:
    description: >-
      Path or URL of a release's archive for the runner's platform, or of the binary, plain or compressed with gzip.
      Without it, the Action builds its own commit with Cargo, and caches the binary.
    default: ""
  sha256:
    description: SHA-256 digest that the file in `binary` must have.
    default: ""
  start:
    description: With `false`, only installs the binary. That is for tests that start their brokers through a package.
    default: "true"
  listen:
    description: Address for clients. Port 0 picks a free one. The default is what `args` sets, else 127.0.0.1:9092.
    default: ""
  schema-registry:
    description: Also serves a Schema Registry. `true` picks a free port; or give an address, as [HOST:]PORT.
    default: "false"
  args:
    description: Further arguments of `bellwether broker`, separated by white space.
    default: ""
outputs:
  binary:
    description: Path of the binary. Also in BELLWETHER_BINARY, where the packages look for it.
    value: ${{ steps.start.outputs.binary }}
  packages:
    description: Folder with the sources of the packages. Also in BELLWETHER_PACKAGES. Empty in a copy of the Action's folder.
    value: ${{ steps.start.outputs.packages }}
  bootstrap:
    description: Bootstrap servers. Also in BELLWETHER_BOOTSTRAP.
    value: ${{ steps.start.outputs.bootstrap }}
  control:
    description: Address for faults. Also in BELLWETHER_CONTROL.
    value: ${{ steps.start.outputs.control }}
  schema-registry-url:
    description: URL of the Schema Registry, if there is one. Also in BELLWETHER_SCHEMA_REGISTRY_URL.
    value: ${{ steps.start.outputs.schema-registry-url }}
  log:
    description: Path of the broker's log.
    value: ${{ steps.start.outputs.log }}
  pid:
    description: The broker's process id.
    value: ${{ steps.start.outputs.pid }}
runs:
  using: composite
  steps:
    - id: key
      if: inputs.binary == ''
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/build.sh" key
      env:
        INPUT_SHA256: ${{ inputs.sha256 }}
    - id: restore
      if: inputs.binary == ''
      uses: actions/cache/restore@v5
      with:
        key: ${{ steps.key.outputs.key }}
        path: ${{ steps.key.outputs.path }}
    - if: inputs.binary == '' && steps.restore.outputs.cache-hit != 'true'
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/build.sh" build "$BUILT"
      env:
        BUILT: ${{ steps.key.outputs.path }}
    # actions/cache itself saves at the end of the job, and only if the tests have passed.
    - if: inputs.binary == '' && steps.restore.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        key: ${{ steps.key.outputs.key }}
        path: ${{ steps.key.outputs.path }}
    - id: start
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/start.sh"
      env:
        INPUT_BINARY: ${{ inputs.binary || steps.key.outputs.path }}
        INPUT_SHA256: ${{ inputs.sha256 }}
        INPUT_START: ${{ inputs.start }}
        INPUT_LISTEN: ${{ inputs.listen }}
        INPUT_SCHEMA_REGISTRY: ${{ inputs.schema-registry }}
        INPUT_ARGS: ${{ inputs.args }}
