#!/bin/sh
# Runs kafka-python's own tests of SASL and ACLs, unchanged. Usage: run.sh [BROKER PROGRAM]
set -eu
here=$(cd "$(dirname "$0")" && pwd)
root=$here/../../../..
[ $# -gt 0 ] || (cd "$root" && cargo build --release --package bellwether --target-dir target)
program=$(realpath "${1:-$root/target/release/bellwether}")
build=$root/target/clients/kafka-python-tests
pins=$(cat "$here/requirements.txt" "$here/source.txt")

if [ "$(cat "$build/made-for.txt" 2>/dev/null)" != "$pins" ]; then
    rm -rf "$build"
    python3 -m venv "$build"
    "$build/bin/pip" install --quiet --only-binary :all: --requirement "$here/requirements.txt"
    "$build/bin/pip" download --quiet --no-deps --no-binary kafka-python --dest "$build" --requirement "$here/source.txt"
    mkdir "$build/source"
    tar -xzf "$build"/kafka_python-*.tar.gz -C "$build/source" --strip-components 1
    # Without this file, Python finds its own package `test`.
    touch "$build/source/test/__init__.py"
    echo "$pins" >"$build/made-for.txt"
fi

cd "$build/source"
BELLWETHER=$program KAFKA_VERSION=4.4.0 KAFKA_ROOT=. PYTHONPATH=$here PYTHONDONTWRITEBYTECODE=1 \
    "$build/bin/python" -m pytest -p broker_fixture --verbose --durations=1 --show-capture=stderr \
    test/integration/test_sasl_integration.py \
    test/integration/test_admin_integration.py::test_create_describe_delete_acls
