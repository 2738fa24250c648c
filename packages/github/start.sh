#!/usr/bin/env bash
# The Action's only step: installs the binary, starts it, and returns when it is ready. The runner stops it after the job.
set -euf -o pipefail

fail() {
    echo "::error::${1//[$'\r\n']/ }"
    exit 1
}

folder=$(mktemp -d "$RUNNER_TEMP/bellwether.XXXXXX")
case $INPUT_BINARY in
"") fail "the input 'binary' is required: a path or a URL" ;;
http://* | https://*)
    curl --fail --silent --show-error --location --retry 3 --max-time 300 --output "$folder/file" "$INPUT_BINARY" ||
        fail "cannot download the binary"
    ;;
*) cp -- "$INPUT_BINARY" "$folder/file" || fail "cannot read $INPUT_BINARY" ;;
esac
if [[ $INPUT_SHA256 ]]; then
    digest=$({ sha256sum 2>/dev/null || shasum -a 256; } <"$folder/file" | cut -c 1-64)
    [[ $digest == "$(tr A-F a-f <<<"$INPUT_SHA256")" ]] || fail "the file's SHA-256 is $digest, not $INPUT_SHA256"
fi
# With --force, gzip passes uncompressed input through.
gzip --decompress --force --stdout <"$folder/file" >"$folder/bellwether" || fail "cannot decompress the binary"
rm -f "$folder/file"
chmod +x "$folder/bellwether"

log=$folder/broker.log
: >"$log"
# shellcheck disable=SC2206 # INPUT_ARGS is a list of words.
args=($INPUT_ARGS)
[[ $INPUT_LISTEN ]] && args+=(--listen "$INPUT_LISTEN")
[[ " ${args[*]-} " =~ \ --control[\ =] ]] || args+=(--control 127.0.0.1:0)
nohup "$folder/bellwether" broker "${args[@]}" </dev/null >>"$log" 2>&1 &
pid=$!

ready='ready bootstrap=([^ ]+) ms=[0-9]+ control=([^[:space:]]+)'
SECONDS=0
until [[ $(<"$log") =~ $ready ]]; do
    if ! kill -0 "$pid" 2>/dev/null || ((SECONDS > 60)); then
        kill "$pid" 2>/dev/null || true
        cat "$log"
        fail "the broker did not become ready"
    fi
    sleep 0.01
done
bootstrap=${BASH_REMATCH[1]} control=${BASH_REMATCH[2]}

cat "$log"
echo "$folder" >>"$GITHUB_PATH"
printf '%s\n' "BELLWETHER_BOOTSTRAP=$bootstrap" "BELLWETHER_CONTROL=$control" >>"$GITHUB_ENV"
printf '%s\n' "bootstrap=$bootstrap" "control=$control" "log=$log" "pid=$pid" >>"$GITHUB_OUTPUT"
