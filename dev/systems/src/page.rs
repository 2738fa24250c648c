//! The page of results: a table of counts, and the problems of each system that has any.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use serde_json::Value;

use crate::system::System;

/// The most characters that the page shows of a problem.
const WIDTH: usize = 260;

const HEAD: &str = "\
# Real systems

Each system ran [the conformance suite](your-cluster.md) once, with three brokers on one machine and its default settings,
so a pass shows nothing beyond that run. Brokers of Apache Kafka and of Bellwether were also killed and paused. kfake and
librdkafka's mock cluster are test doubles in one process, and do not claim to keep all of Kafka's guarantees.

| system | passed | failed | not offered | not run |
|---|--:|--:|--:|--:|
";

const NOTES: &str = "\
## Notes

Apache Kafka 3.9.1 fails the histories of transactions in some runs, because of a race. If a second copy of a TxnOffsetCommit is refused
while its transaction is being committed, the group coordinator also forgets the offsets of the first copy
(`GroupMetadata.failPendingTxnOffsetCommit`). The output is then committed, but the group's offsets are the old ones, so the input is processed
twice. We have not seen this with Kafka 4, which has a new group coordinator.

librdkafka's mock cluster fails `histories.requests.consumer-group` in some runs. It fences a member whose heartbeat has the previous
epoch. When that member joins again, the mock leaves out an assignment that it has sent before, so nobody reads those partitions
(`rd_kafka_mock_cgrp_consumer_member_next_assignment`).

With Kafka's defaults, `guarantees.retention.time` takes too long for these runs. Nisshi 0.8.1 is missing because it needs
Rust 1.96, and we used 1.95.

`cargo xtask systems --out docs/systems.md` writes this page, and needs a JDK, Maven, Go and Python 3. `--reports DIR` keeps
each report, which says why a check was not offered or not run.
";

pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub fn with_result<'a>(report: &'a Value, result: &'a str) -> impl Iterator<Item = &'a Value> {
    list(&report["checks"]).iter().filter(move |check| check["result"] == result)
}

const RESULTS: [&str; 4] = ["passed", "failed", "not-offered", "not-run"];

pub fn counts(report: &Value) -> String {
    RESULTS.map(|result| format!("{} {result}", with_result(report, result).count())).join(", ")
}

pub fn page(results: &[(&System, Value)]) -> String {
    let mut out = HEAD.to_owned();
    for (system, report) in results {
        let counts = RESULTS.map(|result| with_result(report, result).count().to_string()).join(" | ");
        let _ = writeln!(out, "| {} | {counts} |", system.title);
    }
    for (system, report) in results.iter().filter(|(_, report)| !list(&report["problems"]).is_empty()) {
        let _ = write!(out, "\n## {}\n{}", system.title, problems(report));
    }
    format!("{out}\n{NOTES}")
}

/// A list for each severity, worst first. Differences of responses are only counted, with their scripts.
fn problems(report: &Value) -> String {
    let mut out = String::new();
    for problems in list(&report["problems"]).chunk_by(|a, b| a["severity"] == b["severity"]) {
        let severity = text(&problems[0]["severity"]);
        let _ = write!(out, "\nProblems of severity *{}*:\n\n", severity.replace('-', " "));
        if severity == "difference" {
            let checks = problems.iter().flat_map(|problem| list(&problem["failed"]));
            let checks = Vec::from_iter(checks.map(quoted).collect::<BTreeSet<_>>());
            out += &item(&format!("{} in {}", problems.len(), checks.join(", ")));
        } else {
            out.extend(problems.iter().map(described));
        }
    }
    out
}

fn described(problem: &Value) -> String {
    let [failed, blocked] =
        ["failed", "blocked"].map(|key| Vec::from_iter(list(&problem[key]).iter().map(quoted)).join(", "));
    let blocked = if blocked.is_empty() { blocked } else { format!(" (could not run: {blocked})") };
    item(&format!("{failed}: {}{blocked}", escaped(text(&problem["example"]["what"]))))
}

fn quoted(name: &Value) -> String {
    format!("`{}`", text(name))
}

/// A list item, wrapped at 120 characters.
fn item(words: &str) -> String {
    let (mut out, mut line) = (String::new(), String::from("-"));
    for word in words.split_whitespace() {
        if line.len() + word.len() >= 120 {
            let _ = writeln!(out, "{line}");
            line = " ".into();
        }
        let _ = write!(line, " {word}");
    }
    format!("{out}{line}\n")
}

fn escaped(line: &str) -> String {
    cut(line).chars().flat_map(|c| "\\|<>[]`*_".contains(c).then_some('\\').into_iter().chain([c])).collect()
}

fn cut(line: &str) -> String {
    line.chars().take(WIDTH).chain(line.chars().nth(WIDTH).map(|_| '…')).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn every_failed_or_blocked_check_is_named_under_its_severity() {
        let report = json!({"problems": [
            {"severity": "lost-or-corrupt", "failed": ["a"], "blocked": ["b"], "example": {"what": "a loss"}},
            {"severity": "difference", "failed": ["c", "d"]},
            {"severity": "difference", "failed": ["c"]},
        ]});
        let text = problems(&report);
        assert!(text.contains("*lost or corrupt*:\n\n- `a`: a loss (could not run: `b`)\n"), "{text}");
        assert!(text.ends_with("*difference*:\n\n- 2 in `c`, `d`\n"), "{text}");
    }
}
