#!/usr/bin/env python3
"""Runs all mutants of each model, and saves the results next to this file as MODEL_mutants.json. Also updates the
figures in specs/findings/found-again.md.

    model/runs/mutants.py [BELLWETHER [MODEL…]]

A test compares the saved depths with the current ones. Needs Python 3.9.
"""

import datetime
import json
import re
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent


def main():
    program = sys.argv[1] if len(sys.argv) > 1 else ROOT / "target/release/bellwether"
    check = [] if Path(program).stem == "bellwether-check" else ["check"]
    revision = subprocess.run(["git", "rev-parse", "--short", "HEAD"], cwd=ROOT, check=True, capture_output=True, text=True)
    page = ROOT / "specs/findings/found-again.md"
    found_again = page.read_text()
    for model in sys.argv[2:] or ["replication", "groups", "transactions", "quorum", "shares", "compaction", "exactly-once"]:
        arguments = [model, "--mutant", "all", "--format", "json"]
        report = json.loads(subprocess.run([program, *check, *arguments], capture_output=True, text=True).stdout)
        head = {
            "revision": revision.stdout.strip(),
            "date": datetime.date.today().isoformat(),
            "command": " ".join(["bellwether check", *arguments]),
            "build": Path(program).parent.name,
            "ok": report["ok"],
        }
        lines = []
        for mutant in report["models"][0]["mutants"]:
            # `bellwether check --mutant RULE` prints the exchange; the specs explain why nothing breaks.
            del mutant["steps"]
            mutant["explained"] = mutant["explained"] is not None
            mutant["bound"] = {key: value for key, value in mutant["bound"].items() if value}
            mutant["seconds"] = round(mutant["seconds"], 3)
            lines.append("  " + json.dumps(mutant))
            figures = f"| `{mutant['rule']}` | {mutant['depth']} | {mutant['seconds']:.3f} |"
            found_again = re.sub(rf"\| `{re.escape(mutant['rule'])}` \| [0-9.]+ \| [0-9.]+ \|", figures, found_again)
        text = "".join(f" {json.dumps(key)}: {json.dumps(value)},\n" for key, value in head.items())
        text = "{\n" + text + ' "mutants": [\n' + ",\n".join(lines) + "\n ]\n}\n"
        (HERE / f"{model}_mutants.json").write_text(text)
        print(f"{model}: {len(lines)} mutants, {'ok' if report['ok'] else 'NOT OK'}")
    page.write_text(found_again)


if __name__ == "__main__":
    main()
