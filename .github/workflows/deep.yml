name: Slow checks

on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          # The page of results names old commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - name: Install what the steps `proof-tests`, `page` and `platforms` need
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends cvc5 prometheus \
            gcc-aarch64-linux-gnu libc6-dev-arm64-cross qemu-user-static gcc-mingw-w64-x86-64 wine64 wine64-preloader
      # The step `engine` needs root.
      - run: sudo --preserve-env env "PATH=$PATH" cargo xtask deep --shard ${{ matrix.shard }}/${{ strategy.job-total }}
        # Less than the limit of a job, so that the results so far are still uploaded.
        timeout-minutes: 340
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: shard-${{ matrix.shard }}
          path: dev/deep.md

  page:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          path: target/shards
      - name: Merge the results, and fail unless every step has passed
        run: cargo xtask deep --merge target/shards/*/deep.md
      - name: Show the page
        if: ${{ !cancelled() }}
        run: cat dev/deep.md >>"$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: deep
          path: dev/deep.md
