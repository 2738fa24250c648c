//! The page with the table: a row for each check, a column for each system, and the problems of each system.

use std::fmt::Write as _;

use serde_json::Value;

use crate::system::System;

/// The most characters that the page shows of one line of a history.
const WIDTH: usize = 260;

const HEAD: &str = "\
# Real systems

What [the conformance suite](your-cluster.md) says about systems that speak Kafka's protocol. One command writes this page, and needs
a JDK, Maven, Go and Python 3:

```sh
cargo xtask systems --out docs/systems.md
```

Each system runs once, with three brokers on one machine and its default settings. Apache Kafka and Bellwether have a process for each
node, and their nodes are killed and paused. kfake and librdkafka's mock cluster are test doubles in one process, and do not claim to
keep all of Kafka's guarantees. A check that passes shows nothing beyond that run. Nisshi is missing: its version 0.8.1 needs Rust 1.96,
and the table was made with 1.95.

Apache Kafka 3.9.1 fails the histories of transactions in some runs, because of a race. If a second copy of a TxnOffsetCommit is refused
while its transaction is being committed, the group coordinator also forgets the offsets of the first copy
(`GroupMetadata.failPendingTxnOffsetCommit`). The output is then committed, but the group's offsets are the old ones, so the input is processed
twice. We have not seen this with Kafka 4, which has a new group coordinator.

librdkafka's mock cluster fails `histories.requests.consumer-group` in some runs. It fences a member whose heartbeat has the previous
epoch. When that member joins again, the mock leaves out an assignment that it has sent before, so nobody reads those partitions
(`rd_kafka_mock_cgrp_consumer_member_next_assignment`).

Bellwether does not finish `responses.txn-end`, because it
[fences a zombie producer that Kafka accepts](../specs/deviations.md#deviationbrokertxn-zombie-retry).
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

/// The heading of the problem with this index.
fn heading(system: &System, index: usize) -> String {
    format!("{}: problem {}", system.title, index + 1)
}

/// The anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    heading
        .to_lowercase()
        .chars()
        .filter(|c| c.is_alphanumeric() || " -_".contains(*c))
        .collect::<String>()
        .replace(' ', "-")
}

pub fn page(results: &[(&System, Value)]) -> String {
    let row = |name: &str, cell: &dyn Fn(&System, &Value) -> String| {
        format!(
            "| {name} | {} |\n",
            results.iter().map(|(system, report)| cell(system, report)).collect::<Vec<_>>().join(" | ")
        )
    };
    let head = format!("{}|{}\n", row("", &|system, _| system.title.to_owned()), "---|".repeat(results.len() + 1));
    let mut out = format!("{HEAD}\n{head}");
    for result in RESULTS {
        out += &row(&format!("checks {}", result.replace('-', " ")), &|_, report| {
            with_result(report, result).count().to_string()
        });
    }
    out += &row("kills and pauses", &|_, report| {
        of_nodes(report, |nodes| format!("{} and {}", nodes["faults"]["kills"], nodes["faults"]["pauses"]))
    });
    out += &row("records lost meanwhile, as acks=1 allows", &|_, report| {
        of_nodes(report, |nodes| format!("{} of {}", nodes["lost_acks_1"], nodes["acknowledged_acks_1"]))
    });
    let _ = write!(
        out,
        "\n## Each check\n\nA failure links to its worst problem, and so does a check that the problem kept from running. The reasons for other\nresults are [below](#what-was-not-judged).\n\n{head}"
    );
    for id in results.first().into_iter().flat_map(|(_, report)| list(&report["checks"])).map(|check| &check["name"]) {
        out += &row(&format!("`{}`", text(id)), &|system, report| {
            let Some(check) = list(&report["checks"]).iter().find(|check| check["name"] == *id) else {
                return "–".into();
            };
            let has = |problem: &Value| ["failed", "blocked"].iter().any(|key| list(&problem[key]).contains(id));
            let result = text(&check["result"]).replace('-', " ").replace("failed", "**failed**");
            match list(&report["problems"]).iter().position(has) {
                Some(index) => format!("[{result}](#{})", anchor(&heading(system, index))),
                None => result,
            }
        });
    }
    out += "\n## What was not judged\n\n| system | checks | why |\n|---|---|---|\n";
    results.iter().for_each(|(system, report)| out += &reasons(system, report));
    out += "\n## Problems\n\nThe problems of each system are in the order of [the report](your-cluster.md#reading-the-report): worst first.\n";
    for (system, report) in results {
        for (index, problem) in list(&report["problems"]).iter().enumerate() {
            let _ = write!(out, "\n### {}\n\n{}", heading(system, index), described(problem));
        }
    }
    out
}

fn of_nodes(report: &Value, cell: impl Fn(&Value) -> String) -> String {
    list(&report["histories"]).iter().find(|history| history["id"] == "histories.nodes").map_or("–".into(), cell)
}

fn reasons(system: &System, report: &Value) -> String {
    let mut reasons: Vec<(&str, Vec<String>)> = Vec::new();
    for check in with_result(report, "not-offered").chain(with_result(report, "not-run")) {
        if !check["blocked_by"].is_null() {
            continue;
        }
        let (why, id) = (text(&check["why"]), format!("`{}`", text(&check["name"])));
        match reasons.iter_mut().find(|(known, _)| *known == why) {
            Some((_, ids)) => ids.push(id),
            None => reasons.push((why, vec![id])),
        }
    }
    let row = |(why, ids): (&str, Vec<String>)| {
        let checks = if ids.len() > 3 { format!("{} and {} more", ids[0], ids.len() - 1) } else { ids.join(", ") };
        format!("| {} | {checks} | {} |\n", system.title, escaped(why))
    };
    reasons.into_iter().map(row).collect()
}

/// A problem's severity, its checks, and its example.
fn described(problem: &Value) -> String {
    let mut out = format!("- severity: {}\n", text(&problem["severity"]).replace('-', " "));
    for (key, title) in [("failed", "failed"), ("blocked", "could not run")] {
        let names: Vec<String> = list(&problem[key]).iter().map(|name| format!("`{}`", text(name))).collect();
        if !names.is_empty() {
            let _ = writeln!(
                out,
                "- {title}: {}",
                Vec::from_iter(names.chunks(3).map(|some| some.join(", "))).join(",\n  ")
            );
        }
    }
    let example = &problem["example"];
    let history = list(&example["history"]).iter().map(|line| format!("  {}", cut(text(line))));
    let lines = [cut(text(&example["what"]))].into_iter().chain(history);
    format!("{out}\n```text\n{}```\n", lines.map(|line| line.replace("```", "'''") + "\n").collect::<String>())
}

fn escaped(line: &str) -> String {
    cut(line).chars().flat_map(|c| "\\|<>[]`*_".contains(c).then_some('\\').into_iter().chain([c])).collect()
}

fn cut(line: &str) -> String {
    line.chars().take(WIDTH).chain(line.chars().nth(WIDTH).map(|_| '…')).collect()
}
