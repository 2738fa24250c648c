"""Installs a client of tests/clients, and prints the command of its whole test, a word on each line.

Run it from the repository's root: `python3 -B -m dev.bench.whole_test.commands CLIENT`.
"""

import shutil
import sys
from pathlib import Path

from tests.recipes import install

HERE = Path(__file__).resolve().parent


def java() -> list[str | Path]:
    jars, classes = install.BUILD / "java-whole-test/lib", install.BUILD / "java-whole-test/classes"
    install.maven_libraries(install.SOURCES / "java/pom.xml", jars)
    install.run("javac", "-cp", jars / "*", "-d", classes, HERE / "WholeTest.java")
    return ["java", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", f"{classes}:{jars}/*", "WholeTest"]


def confluent() -> list[str | Path]:
    python, *_ = install.confluent()
    return [python, HERE / "with_confluent.py"]


def aiokafka() -> list[str | Path]:
    folder = install.BUILD / "aiokafka"
    install.python_environment(folder, install.SOURCES / "aiokafka/requirements.txt")
    return [folder / "bin/python", HERE / "with_aiokafka.py"]


def kafkajs() -> list[str | Path]:
    folder = install.BUILD / "kafkajs"
    install.node_project(install.SOURCES / "kafkajs", folder)
    return ["node", shutil.copy(HERE / "with_kafkajs.mjs", folder)]


CLIENTS = {"java": java, "confluent-kafka": confluent, "aiokafka": aiokafka, "kafkajs": kafkajs}

print(*CLIENTS[sys.argv[1]](), sep="\n")
