name: Toolchains
description: Installs what the gate and the slow checks need on an Ubuntu runner.

runs:
  using: composite
  steps:
    - uses: actions/setup-go@v7
      with:
        go-version: "1.26"
        cache: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "17"
    - uses: actions/setup-node@v7
      with:
        node-version: "20"
    - uses: actions/setup-python@v7
      with:
        python-version: "3.11"
    # With micromamba the checks download their linters and mdBook, instead of compiling them.
    - uses: mamba-org/setup-micromamba@v3
    - name: Install Rust
      shell: bash
      # A newer clippy has new lints, so the version is raised on purpose.
      run: |
        rustup toolchain install 1.95 --profile minimal --component clippy,rustfmt
        rustup default 1.95
    - name: Allow user namespaces
      shell: bash
      # The tests of the image and Apache Kafka's tests run in namespaces of their own.
      run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
