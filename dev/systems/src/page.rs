//! The page of results: a table of counts, and for each system its problems and the checks that were not judged.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use serde_json::Value;

use crate::system::System;

/// The most characters that the page shows of a problem or a reason.
const WIDTH: usize = 260;

const HEAD: &str = "\
# Real systems

These are the results of [the conformance suite](your-cluster.md) on systems that speak Kafka's protocol. Each system ran
once, with three brokers on one machine and its default settings, so a pass shows nothing beyond that run. kfake and
librdkafka's mock cluster are test doubles in one process, and do not claim to keep all of Kafka's guarantees.

| system | passed | failed | not offered | not run | kills and pauses | acks=1 records lost (allowed) |
|---|--:|--:|--:|--:|---|---|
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

`cargo xtask systems --out docs/systems.md` writes this page, and needs a JDK, Maven, Go and Python 3. `--reports DIR` keeps
the result of each check and the history of each problem. Nisshi 0.8.1 is missing because it needs Rust 1.96, and we used 1.95.
";

/// The reason that the page gives for all scripts that ended early, whatever their step.
const HARMLESS: &str = "a harmless difference ended the script";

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
        let faults =
            of_nodes(report, |nodes| format!("{} and {}", nodes["faults"]["kills"], nodes["faults"]["pauses"]));
        let lost = of_nodes(report, |nodes| format!("{} of {}", nodes["lost_acks_1"], nodes["acknowledged_acks_1"]));
        let _ = writeln!(out, "| {} | {counts} | {faults} | {lost} |", system.title);
    }
    for (system, report) in results {
        let _ = write!(out, "\n## {}\n{}{}", system.title, problems(report), reasons(report));
    }
    format!("{out}\n{NOTES}")
}

fn of_nodes(report: &Value, cell: impl Fn(&Value) -> String) -> String {
    list(&report["histories"]).iter().find(|history| history["id"] == "histories.nodes").map_or("–".into(), cell)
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

/// Why checks were not offered or not run, unless a problem has stopped them.
fn reasons(report: &Value) -> String {
    let mut reasons: Vec<(&str, Vec<String>)> = Vec::new();
    let checks = with_result(report, "not-offered").chain(with_result(report, "not-run"));
    for check in checks.filter(|check| check["blocked_by"].is_null()) {
        let (why, id) = (text(&check["why"]), quoted(&check["name"]));
        let why = if why.contains(HARMLESS) { HARMLESS } else { why };
        match reasons.iter_mut().find(|(known, _)| *known == why) {
            Some((_, ids)) => ids.push(id),
            None => reasons.push((why, vec![id])),
        }
    }
    let line = |(why, ids): (&str, Vec<String>)| {
        let checks = if ids.len() > 3 { format!("{} and {} more", ids[0], ids.len() - 1) } else { ids.join(", ") };
        item(&format!("{checks}: {}", escaped(why)))
    };
    let lines: String = reasons.into_iter().map(line).collect();
    if lines.is_empty() { lines } else { format!("\nNot offered or not run:\n\n{lines}") }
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
