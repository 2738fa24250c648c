//! What `verify` prints: the result in one sentence, then what is wrong, then what was checked.

use std::time::Duration;

use bellwether_model::kafka::Protocol;
use bellwether_oracle::Unchecked;
use bellwether_suite::verify::{Conclusion, Report};
use bellwether_workload::verify::ClusterReport;
use serde_json::{Value, json};

use crate::report::thousands;

/// A report shows at most this many problems of each kind.
const SHOWN: usize = 5;

/// Ends every report, so that nobody takes the result for a statement about Apache Kafka.
const NOT_KAFKA: &str = "\
This has checked Bellwether's protocol, not Apache Kafka's. Kafka 4.4 lacks some of its rules, and violates some of
these invariants. To see that in the model of Kafka, run: bellwether check --as kafka-4.4 --breaks acks.all-is-durable
";

/// The lines of a report that have the same label.
type Section = (&'static str, Vec<String>);

pub(super) fn human(report: &Report) -> String {
    let kept = report.kept.iter().map(|dir| format!("traces, logs and data are in {}", dir.display())).collect();
    let statistics = [
        ("model", of_model(report)),
        (
            "cluster",
            report.run.as_ref().map_or(vec!["stopped early".into()], |run| of_cluster(run, report.run_seconds)),
        ),
        ("clients", report.run.iter().flat_map(of_clients).collect()),
        ("traces", report.run.iter().map(|run| of_traces(report, run)).collect()),
        ("kept", kept),
    ];
    let unchecked = Unchecked::remark(&report.coverage().unchecked);
    let headline = format!("{} ({:.1} s).{unchecked}\n", headline(report), report.seconds);
    let paragraphs = [headline, labelled(&problems(report)), labelled(&statistics), NOT_KAFKA.to_owned()];
    Vec::from_iter(paragraphs.into_iter().filter(|text| !text.is_empty())).join("\n")
}

fn labelled(sections: &[Section]) -> String {
    let section = |(label, lines): &Section| format!("{label:<9}{}\n", lines.join("\n").replace('\n', "\n         "));
    sections.iter().filter(|(_, lines)| !lines.is_empty()).map(section).collect()
}

fn headline(report: &Report) -> String {
    let run = report.run.as_ref();
    let (start, reasons) = match report.conclusion() {
        Conclusion::Holds => {
            return format!(
                "Everything holds for Bellwether's protocol and broker: no invariant is violated in {} configurations, \
                 clients saw no anomaly, and the model explains every trace",
                report.check.models.len()
            );
        }
        Conclusion::Violated => (
            "VIOLATED",
            vec![
                (report.check.violated(), "a model violates an invariant"),
                (report.rejected().is_some(), "the model does not explain the cluster's traces"),
                (!report.anomalies().is_empty(), "clients saw anomalies"),
                (run.is_some_and(|run| !run.findings.is_empty()), "the cluster failed a check"),
            ],
        ),
        Conclusion::Incomplete => (
            "INCOMPLETE, so nothing is claimed",
            vec![
                (!report.check.ok, "the check of the models is inconclusive"),
                (run.is_none(), "the cluster run was stopped early"),
                (run.is_some() && !report.has_enough_operations(), "too few operations were checked"),
                (run.is_some() && !report.accepted(), "no trace was accepted"),
                (report.has_skipped_checks(), "a check of the traces was skipped"),
            ],
        ),
    };
    let reasons = reasons.into_iter().filter(|(applies, _)| *applies).map(|(_, reason)| reason);
    format!("{start}: {}", Vec::from_iter(reasons).join(", and "))
}

fn problems(report: &Report) -> Vec<Section> {
    let Some(run) = &report.run else { return Vec::new() };
    let rejected = report.rejected().map(|at| {
        let id = at.id.as_ref().map(|id| format!("[{id}] ")).unwrap_or_default();
        let event = if at.shown.is_empty() { &at.event } else { &at.shown };
        vec![
            format!("{}:{}  {event}", at.file.display(), at.line),
            format!("{id}{}", at.why),
            "see `bellwether validate` with these traces".into(),
        ]
    });
    let records = run.judgement.anomalies.iter().take(SHOWN).map(ToString::to_string);
    let transactions = run.transactions.anomalies.iter().take(SHOWN).map(ToString::to_string);
    let shares = run.shares.anomalies.iter().take(SHOWN).map(|(_, anomaly)| anomaly.clone());
    vec![
        ("rejected", rejected.unwrap_or_default()),
        ("anomaly", records.chain(transactions).chain(shares).collect()),
        ("failure", run.findings.iter().take(SHOWN).cloned().collect()),
    ]
}

fn of_model(report: &Report) -> Vec<String> {
    let (states, configurations) = (thousands(report.states()), report.check.models.len());
    let result = match (report.check.ok, report.check.violated(), report.check.complete()) {
        (true, ..) => "no invariant is violated",
        (_, true, _) => "VIOLATED: see `bellwether check`",
        (.., false) => "INCOMPLETE: not every state was explored, so nothing is claimed to hold",
        _ => "some expected situations were never reached: see `bellwether check`",
    };
    let of_models = report.check.models.chunk_by(|one, next| one.model == next.model);
    let of_models = Vec::from_iter(of_models.map(|searches| format!("{} {}", searches[0].model, searches.len())));
    vec![
        format!("{states} states in {configurations} configurations, {:.1} s: {result}", report.check_seconds),
        format!("these are the small clusters of the quick scope, which we chose: {}", of_models.join(", ")),
        "`bellwether check --verbose` lists them, and `bellwether check --survey` tries thousands of others".into(),
    ]
}

fn of_cluster(run: &ClusterReport, seconds: f64) -> Vec<String> {
    let failovers = Vec::from_iter(run.failovers.iter().map(|time| milliseconds(time).to_string())).join(" and ");
    let (kills, survived) = (run.kills, if run.findings.is_empty() { "survived" } else { "NOT survived" });
    let leader = format!("{kills} kills of the leader {survived}, failover took {failovers} ms");
    let controller =
        |ms| format!("the active controller was killed too, and its successor created a topic {ms} ms later");
    let mut lines = vec![format!("3 brokers and 3 controllers, {seconds:.1} s: {leader}")];
    lines.extend(run.controller_failovers.iter().map(milliseconds).map(controller));
    lines
}

fn of_clients(run: &ClusterReport) -> Vec<String> {
    if !run.complete {
        return vec!["the log was not read back".into()];
    }
    let (records, transactions, shares) = (&run.judgement, run.transactions.counts, run.shares.counts);
    let (acknowledged, found) = (thousands(records.acknowledged), thousands(records.found));
    let order = match records.anomalies.len() {
        0 => "in order".into(),
        anomalies => format!("but {} ANOMALIES", thousands(anomalies as u64)),
    };
    let (weak, lost) = (thousands(records.acknowledged_weakly), records.acknowledged_weakly - records.found_weakly);
    let unless = |is_enough| if is_enough { "" } else { ": TOO FEW to check" };
    vec![
        format!("{acknowledged} records acknowledged by acks=all, {found} found, {order}"),
        format!("{weak} by acks=1, {lost} of them lost, as Kafka allows"),
        format!("{transactions}{}", unless(transactions.are_evidence())),
        format!("{shares}{}", unless(shares.finished > 0)),
    ]
}

fn of_traces(report: &Report, run: &ClusterReport) -> String {
    let coverage = report.coverage();
    let (seen, missing) = (coverage.actions.len(), coverage.missing_actions().len());
    let actions = format!("{seen} of the model's {} actions occurred", seen + missing);
    let result = if report.accepted() { "accepted" } else { "REJECTED" };
    let (events, files) = (thousands(report.events()), run.traces.len());
    let seconds: f64 = report.verdicts.iter().map(|verdict| verdict.seconds).sum();
    format!("{events} events of {files} processes validated, {seconds:.1} s: {result}, {actions}")
}

pub(super) fn json(report: &Report) -> Value {
    let run = report.run.as_ref();
    let judgement = run.map(|run| &run.judgement);
    let failovers = run.map(|run| Vec::from_iter(run.failovers.iter().map(milliseconds)));
    let coverage = report.coverage();
    json!({
        "command": "verify",
    "as": Protocol::Design,
        "ok": report.conclusion() == Conclusion::Holds,
        "complete": report.conclusion() != Conclusion::Incomplete,
        "check": {"command": report.check.command, "ok": report.check.ok, "models": report.check.models},
        "kills": run.map(|run| run.kills),
        "failovers_ms": failovers,
        "controller_kills": run.map(|run| run.controller_kills),
        "controller_failovers_ms": run.map(|run| Vec::from_iter(run.controller_failovers.iter().map(milliseconds))),
        "acknowledged": judgement.map(|judgement| judgement.acknowledged),
        "found": judgement.map(|judgement| judgement.found),
        "acknowledged_acks_1": judgement.map(|judgement| judgement.acknowledged_weakly),
        "found_acks_1": judgement.map(|judgement| judgement.found_weakly),
        "read": judgement.map(|judgement| judgement.read),
        "transactions": run.map(|run| run.transactions.counts),
        "shares": run.map(|run| run.shares.counts),
        "anomalies": report.anomalies(),
        "findings": run.map(|run| &run.findings),
        "events": report.events(),
        "accepted": report.accepted(),
        "unchecked": coverage.unchecked,
        "rejected_at": report.rejected().map(|r| json!({
            "file": r.file, "line": r.line, "event": r.event, "id": r.id, "why": r.why,
        })),
        "coverage": {"actions": coverage.actions, "missing": coverage.missing_actions()},
        "traces": report.kept.as_ref().and(run).map(|run| &run.traces),
        "seconds": report.seconds,
    })
}

fn milliseconds(time: &Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use bellwether_model::check;
    use bellwether_oracle::{Coverage, RejectedAt, Verdict};
    use bellwether_workload::history::{Anomaly, Judgement, TransactionAnomalyKind};

    fn report() -> Report {
        let check = check::Report::new(Protocol::Design);
        let judgement = Judgement { acknowledged: 1234, found: 1234, ..Judgement::default() };
        let mut run = ClusterReport {
            judgement,
            complete: true,
            kills: 2,
            controller_kills: 1,
            controller_failovers: vec![Duration::from_millis(640)],
            ..ClusterReport::default()
        };
        let verdict = Verdict {
            run: "r".into(),
            files: vec![("node-1.ndjson".into(), 77)],
            accepted: true,
            violations: Vec::new(),
            rejected_at: None,
            coverage: Coverage::default(),
            seconds: 0.1,
        };
        let counts = &mut run.transactions.counts;
        (counts.committed, counts.aborted, counts.exactly_once, counts.read) = (12, 3, 24, 48);
        run.shares.counts.finished = 7;
        let (run, verdicts) = (Some(run), vec![verdict]);
        Report { check, check_seconds: 1.0, run, run_seconds: 2.0, verdicts, kept: None, seconds: 3.0 }
    }

    fn run(report: &mut Report) -> &mut ClusterReport {
        report.run.as_mut().unwrap()
    }

    #[test]
    fn a_successful_report_states_kills_records_and_events() {
        let report = report();
        assert_eq!(report.conclusion(), Conclusion::Holds);
        let text = human(&report);
        assert!(text.starts_with("Everything holds for Bellwether's protocol"), "{text}");
        assert!(text.contains("not Apache Kafka's") && text.contains("bellwether check --as kafka-4.4"), "{text}");
        for part in ["2 kills", "1,234 records acknowledged", "1,234 found", "77 events", "accepted"] {
            assert!(text.contains(part), "no '{part}' in\n{text}");
        }
        assert!(text.contains("12 transactions committed, 3 aborted"), "{text}");
        assert!(text.contains("the active controller was killed") && text.contains("640 ms"), "{text}");
        let json = json(&report);
        assert_eq!((&json["transactions"]["committed"], &json["transactions"]["aborted"]), (&json!(12), &json!(3)));
        assert_eq!((&json["ok"], &json["kills"], &json["events"]), (&json!(true), &json!(2), &json!(77)));
    }

    #[test]
    fn an_anomaly_a_finding_or_a_rejected_trace_is_a_violation_and_comes_first() {
        let lost = Anomaly::Lost { partition: 0, offset: Some(7), value: "'x'".into() };
        let cases: [fn(&mut Report, Anomaly); 4] = [
            |report, _| run(report).transactions.anomalies.push(TransactionAnomalyKind::Torn.with("a#1".into())),
            |report, lost| run(report).judgement.anomalies.push(lost),
            |report, _| run(report).findings.push("stuck".into()),
            |report, _| {
                let at = RejectedAt {
                    file: "node-1.ndjson".into(),
                    line: 9,
                    event: "read".into(),
                    shown: String::new(),
                    id: Some("read.high-watermark".into()),
                    why: "why".into(),
                    partition: None,
                    nearest: vec![],
                    last_state: String::new(),
                    exchange: vec![],
                };
                report.verdicts[0].accepted = false;
                report.verdicts[0].rejected_at = Some(at);
            },
        ];
        let problems = ["torn: a#1", "lost: 'x'", "stuck", "node-1.ndjson:9"];
        for (i, (case, problem)) in cases.into_iter().zip(problems).enumerate() {
            let mut report = report();
            case(&mut report, lost.clone());
            assert_eq!(report.conclusion(), Conclusion::Violated, "case {i}");
            let text = human(&report);
            assert!(text.starts_with("VIOLATED: ") && text.lines().nth(2).unwrap().contains(problem), "{text}");
            assert_eq!(json(&report)["ok"], false, "case {i}");
        }
    }

    #[test]
    fn a_skipped_check_is_incomplete_unless_something_is_violated() {
        let mut report = report();
        report.verdicts[0].coverage.unchecked.insert(Unchecked::new("groups", "records were deleted"));
        let text = human(&report);
        assert!(text.lines().next().unwrap().ends_with("NOT CHECKED: groups, because records were deleted."), "{text}");
        assert_eq!(json(&report)["unchecked"], json!([{"what": "groups", "why": "records were deleted"}]));
        assert!(text.starts_with("INCOMPLETE, so nothing is claimed: a check of the traces was skipped ("), "{text}");
        assert_eq!(report.conclusion(), Conclusion::Incomplete);
        assert_eq!((&json(&report)["ok"], &json(&report)["complete"]), (&json!(false), &json!(false)));

        run(&mut report).findings.push("stuck".into());
        assert_eq!(report.conclusion(), Conclusion::Violated);
    }

    #[test]
    fn an_unfinished_run_never_holds() {
        let cases: [fn(&mut Report); 7] = [
            |report| run(report).shares.counts.finished = 0,
            |report| run(report).transactions.counts.committed = 0,
            |report| run(report).transactions.counts.aborted = 0,
            |report| report.check.ok = false,
            |report| report.run = None,
            |report| run(report).complete = false,
            |report| report.verdicts.clear(),
        ];
        for (i, case) in cases.into_iter().enumerate() {
            let mut report = report();
            case(&mut report);
            assert_eq!(report.conclusion(), Conclusion::Incomplete, "case {i}");
            assert!(human(&report).starts_with("INCOMPLETE, so nothing is claimed: "), "case {i}");
            assert_eq!(json(&report)["ok"], false, "case {i}");
        }
    }

    #[test]
    fn thousands_are_separated_by_commas() {
        assert_eq!([0, 999, 1000, 1234567].map(thousands), ["0", "999", "1,000", "1,234,567"]);
    }
}
