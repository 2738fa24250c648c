//! Every event is emitted by the broker or the agent, checked by the oracle, and documented. The list of undetected
//! mutations names only events.

use std::fs;

use bellwether_trace::Event;

use crate::fail_with;
use crate::files::root;
use crate::sources::{names, source};

/// Every variant with its name in traces. The match in [`listed`] does not compile if it lacks a variant.
pub const EVENTS: &[(&str, &str)] = &[
    ("Start", "start"),
    ("End", "end"),
    ("Create", "create"),
    ("Register", "register"),
    ("Fence", "fence"),
    ("Unfence", "unfence"),
    ("Elect", "elect"),
    ("AlterPartition", "alter-partition"),
    ("Apply", "apply"),
    ("Produce", "produce"),
    ("Reject", "reject"),
    ("Duplicate", "duplicate"),
    ("Ack", "ack"),
    ("HighWatermark", "high-watermark"),
    ("Read", "read"),
    ("Fetch", "fetch"),
    ("Receive", "receive"),
    ("Respond", "respond"),
    ("Fetched", "fetched"),
    ("ProposeIsr", "propose-isr"),
    ("LearnIsr", "learn-isr"),
    ("ShutDown", "shut-down"),
    ("Reassign", "reassign"),
    ("Configure", "configure"),
    ("DeleteTopic", "delete-topic"),
    ("LogStart", "log-start"),
    ("GroupLoad", "group-load"),
    ("GroupUnload", "group-unload"),
    ("GroupRefused", "group-refused"),
    ("GroupNew", "group-new"),
    ("GroupHeartbeat", "group-heartbeat"),
    ("GroupJoin", "group-join"),
    ("GroupRebalance", "group-rebalance"),
    ("GroupGeneration", "group-generation"),
    ("GroupSync", "group-sync"),
    ("GroupStable", "group-stable"),
    ("GroupRemove", "group-remove"),
    ("GroupReply", "group-reply"),
    ("GroupDelete", "group-delete"),
    ("OffsetCommit", "offset-commit"),
    ("OffsetFetch", "offset-fetch"),
    ("OffsetDelete", "offset-delete"),
    ("GroupUpgrade", "group-upgrade"),
    ("GroupDowngrade", "group-downgrade"),
    ("OutOfOrder", "out-of-order"),
    ("ForgetProducers", "forget-producers"),
    ("TxnLoad", "txn-load"),
    ("TxnUnload", "txn-unload"),
    ("TxnRefused", "txn-refused"),
    ("TxnInit", "txn-init"),
    ("TxnAdd", "txn-add"),
    ("TxnVerify", "txn-verify"),
    ("TxnEnd", "txn-end"),
    ("TxnTimeout", "txn-timeout"),
    ("TxnComplete", "txn-complete"),
    ("TxnExpire", "txn-expire"),
    ("TxnStored", "txn-stored"),
    ("TxnAsk", "txn-ask"),
    ("TxnAppend", "txn-append"),
    ("TxnMarker", "txn-marker"),
    ("TxnForget", "txn-forget"),
    ("TxnRead", "txn-read"),
    ("TxnOffsetCommit", "txn-offset-commit"),
    ("QuorumStart", "quorum-start"),
    ("QuorumStore", "quorum-store"),
    ("QuorumLearn", "quorum-learn"),
    ("QuorumProspect", "quorum-prospect"),
    ("QuorumGiveUp", "quorum-give-up"),
    ("QuorumVote", "quorum-vote"),
    ("QuorumStand", "quorum-stand"),
    ("QuorumLead", "quorum-lead"),
    ("QuorumResign", "quorum-resign"),
    ("QuorumRetire", "quorum-retire"),
    ("QuorumAppend", "quorum-append"),
    ("QuorumRefused", "quorum-refused"),
    ("QuorumFlush", "quorum-flush"),
    ("QuorumFetch", "quorum-fetch"),
    ("QuorumCommit", "quorum-commit"),
    ("QuorumCopy", "quorum-copy"),
    ("QuorumTruncate", "quorum-truncate"),
    ("QuorumInstall", "quorum-install"),
    ("QuorumSnapshot", "quorum-snapshot"),
    ("QuorumActivate", "quorum-activate"),
    ("ShareOpen", "share-open"),
    ("ShareClose", "share-close"),
    ("ShareLoad", "share-load"),
    ("ShareUnload", "share-unload"),
    ("ShareStep", "share-step"),
    ("ShareCoordinate", "share-coordinate"),
    ("ShareStore", "share-store"),
    ("ShareRefused", "share-refused"),
    ("SharePrune", "share-prune"),
    ("ShareGroup", "share-group"),
    ("SwitchElr", "switch-elr"),
    ("ShareInitialize", "share-initialize"),
    ("Clean", "clean"),
    ("Cleaned", "cleaned"),
    ("CleanReport", "clean-report"),
    ("CleanBound", "clean-bound"),
    ("GroupAssign", "group-assign"),
    ("GroupOwners", "group-owners"),
    ("DiscardLog", "discard-log"),
    ("StableFetch", "stable-fetch"),
    ("GroupSubscribe", "group-subscribe"),
    ("CoordinatorHold", "coordinator-hold"),
    ("CoordinatorRelease", "coordinator-release"),
    ("TxnIsolation", "txn-isolation"),
    ("ShareConfigure", "share-configure"),
    ("GroupJoined", "group-joined"),
    ("Unregister", "unregister"),
    ("Launch", "launch"),
    ("Recover", "recover"),
    ("Activate", "activate"),
    ("BumpEpoch", "bump-epoch"),
    ("ApplyConfig", "apply-config"),
    ("CheckFetch", "check-fetch"),
    ("RecordFetch", "record-fetch"),
];

/// The index in [`EVENTS`] of the first event that only Apache Kafka has. The agent emits these.
const FIRST_OF_KAFKA: usize = 110;

/// The index of an event in [`EVENTS`].
fn listed(event: &Event) -> usize {
    match event {
        Event::Start { .. } => 0,
        Event::End { .. } => 1,
        Event::Create { .. } => 2,
        Event::Register { .. } => 3,
        Event::Fence { .. } => 4,
        Event::Unfence { .. } => 5,
        Event::Elect { .. } => 6,
        Event::AlterPartition { .. } => 7,
        Event::Apply { .. } => 8,
        Event::Produce { .. } => 9,
        Event::Reject { .. } => 10,
        Event::Duplicate { .. } => 11,
        Event::Ack { .. } => 12,
        Event::HighWatermark { .. } => 13,
        Event::Read { .. } => 14,
        Event::Fetch { .. } => 15,
        Event::Receive { .. } => 16,
        Event::Respond { .. } => 17,
        Event::Fetched { .. } => 18,
        Event::ProposeIsr { .. } => 19,
        Event::LearnIsr { .. } => 20,
        Event::ShutDown { .. } => 21,
        Event::Reassign { .. } => 22,
        Event::Configure { .. } => 23,
        Event::DeleteTopic { .. } => 24,
        Event::LogStart { .. } => 25,
        Event::GroupLoad(_) => 26,
        Event::GroupUnload { .. } => 27,
        Event::GroupRefused { .. } => 28,
        Event::GroupNew(_) => 29,
        Event::GroupHeartbeat(_) => 30,
        Event::GroupJoin(_) => 31,
        Event::GroupRebalance(_) => 32,
        Event::GroupGeneration(_) => 33,
        Event::GroupSync(_) => 34,
        Event::GroupStable(_) => 35,
        Event::GroupRemove(_) => 36,
        Event::GroupReply(_) => 37,
        Event::GroupDelete(_) => 38,
        Event::OffsetCommit(_) => 39,
        Event::OffsetFetch(_) => 40,
        Event::OffsetDelete(_) => 41,
        Event::GroupUpgrade(_) => 42,
        Event::GroupDowngrade(_) => 43,
        Event::OutOfOrder { .. } => 44,
        Event::ForgetProducers { .. } => 45,
        Event::TxnLoad(_) => 46,
        Event::TxnUnload { .. } => 47,
        Event::TxnRefused { .. } => 48,
        Event::TxnInit(_) => 49,
        Event::TxnAdd(_) => 50,
        Event::TxnVerify(_) => 51,
        Event::TxnEnd(_) => 52,
        Event::TxnTimeout(_) => 53,
        Event::TxnComplete(_) => 54,
        Event::TxnExpire(_) => 55,
        Event::TxnStored(_) => 56,
        Event::TxnAsk(_) => 57,
        Event::TxnAppend(_) => 58,
        Event::TxnMarker(_) => 59,
        Event::TxnForget(_) => 60,
        Event::TxnRead(_) => 61,
        Event::TxnOffsetCommit(_) => 62,
        Event::QuorumStart(_) => 63,
        Event::QuorumStore(_) => 64,
        Event::QuorumLearn(_) => 65,
        Event::QuorumProspect(_) => 66,
        Event::QuorumGiveUp(_) => 67,
        Event::QuorumVote(_) => 68,
        Event::QuorumStand(_) => 69,
        Event::QuorumLead(_) => 70,
        Event::QuorumResign(_) => 71,
        Event::QuorumRetire(_) => 72,
        Event::QuorumAppend(_) => 73,
        Event::QuorumRefused(_) => 74,
        Event::QuorumFlush(_) => 75,
        Event::QuorumFetch(_) => 76,
        Event::QuorumCommit(_) => 77,
        Event::QuorumCopy(_) => 78,
        Event::QuorumTruncate(_) => 79,
        Event::QuorumInstall(_) => 80,
        Event::QuorumSnapshot(_) => 81,
        Event::QuorumActivate(_) => 82,
        Event::ShareOpen(_) => 83,
        Event::ShareClose(_) => 84,
        Event::ShareLoad(_) => 85,
        Event::ShareUnload { .. } => 86,
        Event::ShareStep(_) => 87,
        Event::ShareCoordinate { .. } => 88,
        Event::ShareStore(_) => 89,
        Event::ShareRefused { .. } => 90,
        Event::SharePrune { .. } => 91,
        Event::ShareGroup(_) => 92,
        Event::SwitchElr { .. } => 93,
        Event::ShareInitialize { .. } => 94,
        Event::Clean(_) => 95,
        Event::Cleaned(_) => 96,
        Event::CleanReport(_) => 97,
        Event::CleanBound(_) => 98,
        Event::GroupAssign(_) => 99,
        Event::GroupOwners(_) => 100,
        Event::DiscardLog(_) => 101,
        Event::StableFetch(_) => 102,
        Event::GroupSubscribe(_) => 103,
        Event::CoordinatorHold(_) => 104,
        Event::CoordinatorRelease(_) => 105,
        Event::TxnIsolation { .. } => 106,
        Event::ShareConfigure { .. } => 107,
        Event::GroupJoined(_) => 108,
        Event::Unregister { .. } => 109,
        Event::Launch(_) => 110,
        Event::Recover(_) => 111,
        Event::Activate(_) => 112,
        Event::BumpEpoch(_) => 113,
        Event::ApplyConfig(_) => 114,
        Event::CheckFetch(_) => 115,
        Event::RecordFetch(_) => 116,
    }
}

/// Events that the oracle does not handle, the broker does not emit, or the specs do not mention.
fn orphaned_events(oracle: &str, broker: &str, agent: &str, traces_page: &str) -> Vec<String> {
    let mut orphaned = Vec::new();
    for (nth, (variant, wire)) in EVENTS.iter().enumerate() {
        let name = format!("Event::{variant}");
        if !names(oracle, &name) {
            orphaned.push(format!("{wire}: the oracle does not handle {name}"));
        }
        if nth < FIRST_OF_KAFKA && !names(broker, &name) {
            orphaned.push(format!("{wire}: the broker does not emit {name}"));
        }
        if nth >= FIRST_OF_KAFKA && !agent.contains(&format!("event(\"{wire}\")")) {
            orphaned.push(format!("{wire}: the agent does not emit it"));
        }
        if !traces_page.contains(&format!("`{wire}`")) {
            orphaned.push(format!("{wire}: specs/traces.md does not mention it"));
        }
    }
    orphaned
}

#[test]
fn every_event_is_emitted_handled_and_documented() {
    let page = fs::read_to_string(root().join("specs/traces.md")).unwrap();
    let hooks = fs::read_dir(root().join("conformance/agent/src/main/java/bellwether/agent")).unwrap();
    let agent: String = hooks.map(|file| fs::read_to_string(file.unwrap().path()).unwrap()).collect();
    fail_with(orphaned_events(
        &source(&["conformance/oracle/src"]),
        &source(&["impl/core/src", "impl/broker/src"]),
        &agent,
        &page,
    ));
    assert_eq!(EVENTS[listed(&Event::End { events: 0 })], ("End", Event::End { events: 0 }.name()));
}

#[test]
fn events_that_are_not_emitted_are_reported() {
    let code: String = EVENTS.iter().map(|(variant, _)| format!("Event::{variant}{{")).collect();
    let page: String = EVENTS.iter().map(|(_, wire)| format!("`{wire}`")).collect();
    let agent: String = EVENTS.iter().map(|(_, wire)| format!("event(\"{wire}\")")).collect();
    assert!(orphaned_events(&code, &code, &agent, &page).is_empty());
    assert_eq!(orphaned_events(&code, &code, &agent.replace("launch", ""), &page).len(), 1);
    // `Event::Fetched` must not count as a use of `Event::Fetch`.
    let without = code.replace("Event::Fetch{", "");
    assert_eq!(orphaned_events(&without, &without, &agent, &page.replace("`ack`", "")).len(), 3);
}

// What the oracle cannot detect.

/// Entries in the list of misses in conformance/oracle/deviations.md that are malformed, or name no event.
fn malformed_misses(page: &str) -> Vec<String> {
    let list = page.split("<!-- misses: begin -->").nth(1).and_then(|rest| rest.split("<!-- misses: end -->").next());
    let Some(list) = list else { return vec!["conformance/oracle/deviations.md has no list of misses".into()] };
    let is_label = |label: &str| {
        let kind = label.trim().strip_prefix("`miss[").and_then(|rest| rest.strip_suffix("]`"));
        let Some((place, mutation)) = kind.and_then(|kind| kind.split_once(':')) else { return false };
        let Some((event, field)) = place.split_once('.') else { return false };
        EVENTS.iter().any(|(_, wire)| *wire == event) && !field.is_empty() && !mutation.is_empty()
    };
    let well_formed = |item: &str| {
        let parts = item.strip_prefix("- ").and_then(|item| item.split_once(": "));
        parts.is_some_and(|(reason, labels)| reason.len() > 10 && labels.split(',').all(is_label))
    };
    // An item may continue on the next line, indented.
    let list = list.replace("\n  ", " ");
    let items = list.lines().filter(|item| !item.is_empty());
    items.filter(|item| !well_formed(item)).map(|item| format!("not a miss: {item}")).collect()
}

#[test]
fn the_list_of_misses_is_well_formed() {
    fail_with(malformed_misses(&fs::read_to_string(root().join("conformance/oracle/deviations.md")).unwrap()));
}

#[test]
fn malformed_misses_are_reported() {
    let page = |item: &str| format!("<!-- misses: begin -->\n{item}\n<!-- misses: end -->\n");
    assert!(malformed_misses(&page("- Nothing changes: `miss[read.*:drop]`,\n  `miss[ack.*:drop]`")).is_empty());
    for bad in
        ["- Nothing changes: `miss[ack.*:drop]`, `miss[raed.*:drop]`", "- No: `miss[read.*:drop]`", "read.*:drop"]
    {
        assert_eq!(malformed_misses(&page(bad)).len(), 1, "{bad}");
    }
    assert_eq!(malformed_misses("# Deviations").len(), 1);
}
