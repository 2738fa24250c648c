#!/bin/sh
# Compiles the pipelines, and archives the classes that each one loads, because a sweep starts a JVM for every run.
# Writes FOLDER/NAME.options, which `java @FILE NAME` reads.
#
# usage: archive.sh FOLDER    FOLDER/lib has the libraries of pom.xml.
set -eu
folder=$(cd "$1" && pwd)
cd "$(dirname "$0")"
# An archive fits only one JVM, and the jars at one path.
inputs=$(java -version 2>&1; cksum archive.sh ./*.java "$folder"/lib/*)
[ "$inputs" = "$(cat "$folder/made-for.txt" 2>/dev/null)" ] && exit
rm -rf "$folder/made-for.txt" "$folder/classes"

javac -J-XX:TieredStopAtLevel=1 -proc:none -parameters -cp "$folder/lib/*" -d "$folder/classes" ./*.java
# The JVM archives only classes from jars.
jar --create --file "$folder/pipelines.jar" -C "$folder/classes" .
class_path=$folder/pipelines.jar$(printf ':%s' "$folder"/lib/*.jar)

for file in *.toml; do
    name=${file%.toml}
    base=$folder/$name
    echo "-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp \"$class_path\"" >"$base.options"
    # No client has the id of this schedule, so the test runs without faults, and the sweep ends with exit code 3.
    status=0
    base=$base name=$name bellwether sweep --topic orders --topic invoices --only nobody:Produce:invoices:1:refused \
        --app "java @\"\$base.options\" -XX:DumpLoadedClassList=\"\$base.classes\" \$name" \
        -- ../test.sh at-least-once >"$base.log" 2>&1 || status=$?
    if [ "$status" != 3 ] ||
        ! java @"$base.options" -Xshare:dump -XX:SharedClassListFile="$base.classes" \
            -XX:SharedArchiveFile="$base.jsa" >"$base.log" 2>&1; then
        cat "$base.log" >&2
        exit 2
    fi
    echo "-XX:SharedArchiveFile=\"$base.jsa\"" >>"$base.options"
done
echo "$inputs" >"$folder/made-for.txt"
