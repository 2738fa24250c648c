#!/usr/bin/env bash
# Builds the binary from the repository that the Action is in.
#   build.sh key         sets the outputs `key` and `path` for the cache
#   build.sh build FILE  writes the binary to FILE
set -eu -o pipefail

fail() {
    echo "::error::${1//[$'\r\n']/ }"
    exit 1
}

root=$(cd "$GITHUB_ACTION_PATH/../.." && pwd)

# A downloaded Action has no .git, and its ref may be a branch that moves, so only the files identify the binary.
digest_of_sources() (
    cd "$root"
    export LC_ALL=C
    sha256=(sha256sum)
    command -v sha256sum >/dev/null || sha256=(shasum -a 256)
    sources=(packages/github/build.sh)
    for name in *; do
        case $name in
        # The binary includes nothing from these.
        dev | docs | packages | target | tests | *.md) ;;
        *) sources+=("$name") ;;
        esac
    done
    find "${sources[@]}" -type f -print0 | sort -z | xargs -0 "${sha256[@]}" | "${sha256[@]}" | cut -c 1-32
)

key() {
    [[ $root/packages/github -ef $GITHUB_ACTION_PATH && -f $root/Cargo.lock ]] ||
        fail "the input 'binary' is required, because this copy of the Action has no sources to build"
    [[ -z $INPUT_SHA256 ]] || fail "the input 'sha256' needs the input 'binary'"
    # A binary does not run with an older glibc than the one it was linked with.
    libc=$(getconf GNU_LIBC_VERSION 2>/dev/null) || libc=native
    digest=$(digest_of_sources)
    key=bellwether-$RUNNER_OS-$RUNNER_ARCH-${libc// /-}-$digest
    printf '%s\n' "key=$key" "path=$RUNNER_TEMP/$key" >>"$GITHUB_OUTPUT"
}

build() {
    scratch=$(mktemp -d "$RUNNER_TEMP/bellwether-build.XXXXXX")
    trap 'cd / && rm -rf "$scratch"' EXIT
    # Cargo and rustup look for .cargo/config.toml and rust-toolchain.toml above the current folder, and the
    # repository may be checked out inside the user's.
    cd "$scratch"
    # The job's settings are meant for the user's own code.
    for name in ${!CARGO_PROFILE_*}; do unset "$name"; done
    # These empty values override RUSTFLAGS, and the configuration in Cargo's home.
    export CARGO_ENCODED_RUSTFLAGS='' RUSTC_WRAPPER='' RUSTC_WORKSPACE_WRAPPER=''

    rust=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' "$root/Cargo.toml")
    advice="It needs Rust $rust or newer and a C compiler: install them in an earlier step, or set the input 'binary'"
    host=$(cargo -vV | sed -n 's/^host: //p') || fail "cannot run cargo to build Bellwether. $advice"
    cargo build --release --locked --package bellwether --bin bellwether \
        --manifest-path "$root/Cargo.toml" --target "$host" --target-dir target ||
        fail "cannot build Bellwether. $advice"
    program=target/$host/release/bellwether
    [[ $RUNNER_OS == Windows ]] && program+=.exe
    mv "$program" "$1"
}

case ${1-} in
key) key ;;
build) build "$2" ;;
*) fail "usage: build.sh key | build FILE" ;;
esac
