//! The verdict as JSON.

use std::collections::BTreeSet;

use bellwether_oracle::RejectedAt;
use serde_json::{Value, json};

use super::checker::OracleResult;
use super::guarantees::not_guaranteed;

/// Stands for the id of a violation that no single rule explains.
const UNEXPLAINED: &str = "unexplained";

pub(super) fn of(findings: &OracleResult, flushed: &BTreeSet<String>) -> Value {
    let OracleResult { interim, events, incomplete } = findings;
    let violations = interim.rejected_at.iter().map(|rejected| {
        json!({ "id": id(rejected), "why": rejected.why, "event": rejected.shown, "exchange": rejected.exchange })
    });
    let lost = interim.partitions.iter().flat_map(|p| {
        p.lost.iter().map(|(acks, n)| json!({ "topic": p.topic, "partition": p.partition, "acks": acks, "records": n }))
    });
    let not_guaranteed = not_guaranteed(&interim.partitions, flushed);
    json!({
        "ok": interim.rejected_at.is_none() && incomplete.is_none(),
        "complete": incomplete.is_none(),
        "events": events,
        "violations": Vec::from_iter(violations),
        "not_guaranteed": not_guaranteed,
        // The released name of the same field.
        "not_promised": not_guaranteed,
        "lost": Vec::from_iter(lost),
        "summary": summary(findings),
    })
}

fn id(rejected: &RejectedAt) -> &str {
    rejected.id.as_deref().unwrap_or(UNEXPLAINED)
}

fn summary(OracleResult { interim, events, incomplete }: &OracleResult) -> String {
    if let Some(rejected) = &interim.rejected_at {
        return format!("The broker violated a guarantee ({}). {}", id(rejected), rejected.why);
    }
    if let Some(why) = incomplete {
        return format!("The verdict is incomplete: {why}. Only the first {events} events were checked.");
    }
    let kept = format!("The broker kept its guarantees: the model explains all {events} events.");
    match interim.partitions.iter().flat_map(|p| p.lost.values()).sum::<u64>() {
        0 => format!("{kept} No acknowledged record was lost."),
        1 => format!("1 acknowledged record was lost, which no guarantee ruled out. {kept}"),
        n => format!("{n} acknowledged records were lost, which no guarantee ruled out. {kept}"),
    }
}
