#!/usr/bin/env bash
# The Action's last step: installs the binary, starts it, and returns when it is ready. The runner stops it after the job.
set -euf -o pipefail

fail() {
    echo "::error::${1//[$'\r\n']/ }"
    exit 1
}

case ${INPUT_START:=true} in
true) ;;
false)
    [[ -z $INPUT_LISTEN$INPUT_ARGS && ${INPUT_SCHEMA_REGISTRY:-false} == false ]] ||
        fail "the inputs 'listen', 'schema-registry' and 'args' have no effect with 'start: false'"
    ;;
*) fail "the input 'start' must be true or false, not '$INPUT_START'" ;;
esac

# Later steps may run in another shell, which on Windows knows neither this one's paths nor its process ids.
native() { if [[ ${RUNNER_OS-} == Windows ]]; then cygpath -w "$1"; else echo "$1"; fi; }

# Tells later steps where the binary and the packages are.
announce_installation() {
    local binary packages=
    binary=$(native "$program")
    # A copy of the Action's folder has no packages beside it.
    if [[ -f ${GITHUB_ACTION_PATH-}/../python/hatch_build.py ]]; then
        packages=$(native "$(cd "$GITHUB_ACTION_PATH/.." && pwd)")
        echo "BELLWETHER_PACKAGES=$packages" >>"$GITHUB_ENV"
    fi
    native "$folder" >>"$GITHUB_PATH"
    echo "BELLWETHER_BINARY=$binary" >>"$GITHUB_ENV"
    printf '%s\n' "binary=$binary" "packages=$packages" >>"$GITHUB_OUTPUT"
}

folder=$(mktemp -d "$RUNNER_TEMP/bellwether.XXXXXX")
case $INPUT_BINARY in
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

# Git's bash on Windows would otherwise rewrite each argument of the broker that looks like a path.
export MSYS2_ARG_CONV_EXCL='*'
program=$folder/bellwether
[[ ${RUNNER_OS-} == Windows ]] && program+=.exe
# Whether the file has these bytes, in hexadecimal, at this offset.
has() { [[ $(od -An -tx1 -j "$1" -N $((${#2} / 2)) <"$folder/file" 2>/dev/null | tr -d ' \n') == "$2" ]]; }
if has 0 1f8b; then
    gzip -dc <"$folder/file" >"$folder/plain" || fail "cannot decompress the binary"
    mv "$folder/plain" "$folder/file"
fi
# A release's archive is a zip or a tar file, with the binary in a folder.
if has 0 504b0304; then
    (cd "$folder" && unzip -qj file) || fail "cannot unpack the archive"
elif has 257 7573746172; then
    (cd "$folder" && tar -xf file --strip-components 1) || fail "cannot unpack the archive"
else
    mv "$folder/file" "$program"
fi
rm -f "$folder/file"
[[ -f $program ]] || fail "the archive has no ${program##*/}: is it the one for this platform?"
chmod +x "$program"
if [[ $INPUT_START == false ]]; then
    "$program" --version || fail "cannot run the binary: is it the one for this platform?"
    announce_installation
    exit
fi

log=$folder/broker.log
: >"$log"
# shellcheck disable=SC2206 # INPUT_ARGS is a list of words.
args=($INPUT_ARGS)
[[ $INPUT_LISTEN ]] && args+=(--listen "$INPUT_LISTEN")
[[ " ${args[*]-} " =~ \ --control[\ =] ]] || args+=(--control 127.0.0.1:0)
case ${INPUT_SCHEMA_REGISTRY-} in
"" | false) ;;
true) args=(--schema-registry 127.0.0.1:0 "${args[@]}") ;;
*) args+=(--schema-registry "$INPUT_SCHEMA_REGISTRY") ;;
esac
nohup "$program" broker "${args[@]}" </dev/null >>"$log" 2>&1 &
pid=$!

ready='ready bootstrap=([^ ]+) ms=[0-9]+ control=([^[:space:]]+)([^[:cntrl:]]* schema-registry=([^[:space:]]+))?'
SECONDS=0
until [[ $(<"$log") =~ $ready ]]; do
    if ! kill -0 "$pid" 2>/dev/null || ((SECONDS > 60)); then
        kill "$pid" 2>/dev/null || true
        cat "$log"
        fail "the broker did not become ready"
    fi
    sleep 0.01
done
bootstrap=${BASH_REMATCH[1]} control=${BASH_REMATCH[2]} registry=${BASH_REMATCH[4]-}

cat "$log"
log=$(native "$log")
[[ ${RUNNER_OS-} == Windows ]] && pid=$(<"/proc/$pid/winpid")
printf '%s\n' "BELLWETHER_BOOTSTRAP=$bootstrap" "BELLWETHER_CONTROL=$control" >>"$GITHUB_ENV"
[[ $registry ]] && echo "BELLWETHER_SCHEMA_REGISTRY_URL=$registry" >>"$GITHUB_ENV"
printf '%s\n' "bootstrap=$bootstrap" "control=$control" "schema-registry-url=$registry" "log=$log" "pid=$pid" >>"$GITHUB_OUTPUT"
announce_installation
