"""Writes docs/frameworks.md."""

import re
import textwrap
from collections import Counter

import install
from pipeline import Finding, Pipeline

FOLDER = "../tests/frameworks"
KINDS = {"lost": "loss", "repeated": "duplicate", "reordered": "reordering", "stalled": "stall"}

INTRODUCTION = """\
# Frameworks under faults

{failing} of these {count} pipelines lost a record, wrote one too often or stopped working when [the sweep](sweep.md) \
injected a single fault. Each finding was repeated on Apache Kafka {kafka}. A refused write gets \
TOPIC_AUTHORIZATION_FAILED once, as it would while an ACL is changed."""

METHOD = f"""\
Each pipeline reads four orders and writes an invoice for each. [We wrote it]({FOLDER}/README.md#method) from the \
framework's manual, and it passes the sweep with the changes below. A pass covers single faults in one small program. \
The table is no ranking, because the pipelines are held to different guarantees. Each name links to the pipeline's \
settings, its failing schedules and the places in the framework's source."""


def wrap(text: str) -> str:
    """Wraps each line, and keeps code in backticks together."""
    lines = []
    for line in text.split("\n"):
        line = re.sub(r"`[^`]*`", lambda code: code[0].replace(" ", "\0"), line)
        indent = "  " if line.startswith("- ") else ""
        wrapped = textwrap.fill(line, 120, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)
        lines.append(wrapped.replace("\0", " "))
    return "\n".join(lines)


def row(pipeline: Pipeline) -> str:
    kinds = Counter(KINDS[finding.kind] for finding in pipeline.findings)
    found = [f"{n} {kind}{'' if n == 1 else 'es' if kind.endswith('s') else 's'}" for kind, n in kinds.items()]
    result = ", ".join(found) or f"passed {len(passed(pipeline))} schedules"
    link = f"[{pipeline.title}]({FOLDER}/{pipeline.language}/{pipeline.name}.toml)"
    return f"| {link} | {pipeline.program.version} | {pipeline.guarantee.replace('-', ' ')} | {result} |"


def passed(pipeline: Pipeline) -> list[str]:
    return [each["schedule"] for each in pipeline.stored("sweep")["schedules"] if each["result"] == "passed"]


def paragraph(finding: Finding) -> str:
    return f"**{KINDS[finding.kind].capitalize()}.** {finding.what} *To avoid it:* {finding.repair}"


def section(pipeline: Pipeline) -> str:
    link = f"[The pipeline]({FOLDER}/{pipeline.language}/{pipeline.source().name})"
    opening = f"{link} follows {pipeline.manual.rstrip('.')}."
    return "\n\n".join([f"## {pipeline.title}", opening, *map(paragraph, pipeline.findings)])


def page(pipelines: list[Pipeline]) -> str:
    failing = sum(bool(pipeline.findings) for pipeline in pipelines)
    introduction = INTRODUCTION.format(failing=failing, count=len(pipelines), kafka=install.KAFKA_VERSION)
    table = ["| framework | version | guarantee | result |", "|---|---|---|---|", *map(row, pipelines)]
    sections = [wrap(section(pipeline)) for pipeline in pipelines if pipeline.findings]
    parts = [wrap(introduction), "\n".join(table), wrap(METHOD), *sections]
    return "\n\n".join(parts) + "\n"
