"""Writes docs/frameworks.md."""

import re
import textwrap
from collections import Counter

import install
from pipeline import KILL_LEADER, Finding, Pipeline

FOLDER = "../tests/frameworks"
KINDS = {"lost": "loss", "repeated": "duplicate", "reordered": "reordering", "stalled": "stall"}

INTRODUCTION = """\
# Frameworks under faults

{failing} of these {count} pipelines lost a record, wrote one too often or stopped working when [the sweep](sweep.md) \
injected a single fault. Each finding was repeated on Apache Kafka {kafka}. Several come from a default or are \
documented, and the finding then says so."""

METHOD = f"""\
## Method

`cargo xtask frameworks --out docs/frameworks.md` writes this page. [Its README]({FOLDER}/README.md) has the options.

- Each pipeline reads four orders from one partition, and writes an invoice for each. We wrote it from the framework's \
manual. It keeps the defaults, except that it reads from the earliest offset and has the settings named above.
- The sweep runs it with `--app` on three nodes of our broker, with the default [faults](sweep.md#points-and-faults). \
[The test]({FOLDER}/test.sh) checks the guarantee in the table. A pipeline that exits \
with an error is started again, and that is no finding.
- Each finding is repeated on three nodes of Apache Kafka, with the same test and [our proxy](proxy.md) in front. \
Where a leader must die, the followers are paused, the leader acknowledges an invoice, and its process is killed. \
The invoice counts as lost if it is missing once a later order has its invoice and both are committed.
- A refused invoice gets TOPIC_AUTHORIZATION_FAILED once, as it would while an ACL is changed.
- With the changes under "To avoid it", each pipeline passes the whole sweep on our broker.

A pass covers these faults, one at a time, in one small program. It is no proof, and the table is no ranking: \
the pipelines are held to different guarantees."""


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
    link = f"[{pipeline.title}](#{pipeline.title.lower().replace(' ', '-')})"
    return f"| {link} | {pipeline.program.version} | {pipeline.guarantee.replace('-', ' ')} | {result} |"


def passed(pipeline: Pipeline) -> list[str]:
    return [each["schedule"] for each in pipeline.stored("sweep")["schedules"] if each["result"] == "passed"]


def paragraphs(finding: Finding) -> str:
    schedule = f"`{finding.schedule}`"
    if finding.on_kafka == KILL_LEADER:
        schedule += "; on Apache Kafka, the leader's process was killed"
    elif finding.on_kafka != finding.schedule:
        schedule += f"; on Apache Kafka, `{finding.on_kafka}`"
    items = [f"Schedule: {schedule}", f"Source: {finding.source.rstrip('.')}", f"To avoid it: {finding.repair}"]
    return f"**{KINDS[finding.kind].capitalize()}.** {finding.what}\n\n" + "\n".join(f"- {item}" for item in items)


def section(pipeline: Pipeline) -> str:
    link = f"[The pipeline]({FOLDER}/{pipeline.language}/{pipeline.source().name})"
    opening = f"{link} follows {pipeline.manual.rstrip('.')}. {pipeline.timers}".strip()
    return "\n\n".join([f"## {pipeline.title}", opening, *map(paragraphs, pipeline.findings)])


def page(pipelines: list[Pipeline]) -> str:
    failing = sum(bool(pipeline.findings) for pipeline in pipelines)
    introduction = INTRODUCTION.format(failing=failing, count=len(pipelines), kafka=install.KAFKA_VERSION)
    table = ["| framework | version | guarantee | result |", "|---|---|---|---|", *map(row, pipelines)]
    parts = [wrap(introduction), "\n".join(table), *(wrap(section(pipeline)) for pipeline in pipelines), wrap(METHOD)]
    return "\n\n".join(parts) + "\n"
