#!/bin/sh
# Tests Apache Kafka for the findings: test.sh [--jars DIR] [--confirm] [NAME...]. README.md has the exit codes.
set -u
here=$(dirname "$0")
work=$(mktemp -d) || exit 2
trap 'rm -rf "$work"' EXIT
trap 'exit 2' INT TERM

no_verdict() {
    echo "no verdict: $1"
    exit 2
}

if [ "${1-}" = --jars ]; then
    [ -d "${2-}" ] || no_verdict "--jars needs a folder"
    jars="$2/*"
    shift 2
else
    mvn -q -B -f "$here/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath \
        -Dmdep.outputFile="$work/jars" || no_verdict "Maven could not get Kafka's jars"
    jars=$(cat "$work/jars")
fi
javac -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -proc:none -cp "$jars" -d "$work" -sourcepath "$here/src/main/java" \
    "$here/src/main/java/bellwether/reelected/Findings.java" || no_verdict "the tests do not compile with these jars"
java -XX:TieredStopAtLevel=1 -Djava.io.tmpdir="$work" -cp "$work:$here/src/main/resources:$jars" bellwether.reelected.Findings "$@"
