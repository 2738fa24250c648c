//! The verdict as JSON.

use std::collections::BTreeSet;

use bellwether_oracle::{RejectedAt, Unchecked};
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
    json!({
        "ok": interim.rejected_at.is_none() && incomplete.is_none(),
        "complete": incomplete.is_none(),
        "events": events,
        "violations": Vec::from_iter(violations),
        "not_guaranteed": not_guaranteed(&interim.partitions, flushed),
        "lost": Vec::from_iter(lost),
        "unchecked": interim.unchecked,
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
    let unchecked = Unchecked::remark(&interim.unchecked);
    if let Some(why) = incomplete {
        return format!("The verdict is incomplete: {why}. Only the first {events} events were checked.{unchecked}");
    }
    let kept = match unchecked.is_empty() {
        true => format!("The broker kept its guarantees: the model explains all {events} events."),
        false => format!("The broker kept the guarantees that were checked in {events} events.{unchecked}"),
    };
    match interim.partitions.iter().flat_map(|p| p.lost.values()).sum::<u64>() {
        0 => format!("{kept} No acknowledged record was lost."),
        1 => format!("1 acknowledged record was lost, which no guarantee ruled out. {kept}"),
        n => format!("{n} acknowledged records were lost, which no guarantee ruled out. {kept}"),
    }
}

#[cfg(test)]
mod tests {
    use bellwether_oracle::LiveOracle;

    use super::*;

    #[test]
    fn a_skipped_check_is_in_the_summary_and_leaves_the_verdict_ok() {
        let mut interim = LiveOracle::default().interim(&[]);
        interim.unchecked.insert(Unchecked::new("groups", "records were deleted"));
        let verdict = of(&OracleResult { interim, events: 9, incomplete: None }, &BTreeSet::new());
        assert!(verdict["summary"].as_str().unwrap().contains("NOT CHECKED: groups, because records were deleted."));
        assert_eq!(verdict["unchecked"], json!([{"what": "groups", "why": "records were deleted"}]));
        assert_eq!(verdict["ok"], true);
    }
}
