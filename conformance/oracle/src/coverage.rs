//! Counts what traces exercised: the model's actions, and their outcomes.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::replication::Action;
use bellwether_trace::{
    ErrorCode, Event, FetchEffect, FetchResult, MarkerOutcome, NodeId, ShareAction, ShareCall, ShareGroupChange,
    TxnOutcome,
};

use crate::Unchecked;

/// All outcomes that are distinguished, as "action outcome". Outcomes that the full model cannot reach are left out,
/// such as AlterPartition with INVALID_REQUEST (a leader's epoch is never the older one).
pub const OUTCOMES: &[&str] = &[
    "create",
    "start first",
    "start again",
    "start shorter",
    "start clean",
    "register plain",
    "register leaves-isr",
    "register elects",
    "register leaderless",
    "register clean",
    "register leaves-elr",
    "fence plain",
    "fence leaves-isr",
    "fence elects",
    "fence leaderless",
    "unfence plain",
    "unfence elects",
    "elect clean",
    "elect unclean",
    "shut-down plain",
    "shut-down leaves-isr",
    "shut-down elects",
    "shut-down leaderless",
    "reassign begun",
    "reassign changed",
    "reassign complete",
    "reassign back",
    "configure plain",
    "configure min-isr",
    "alter-partition NONE",
    "alter-partition completes",
    "alter-partition NEW_LEADER_ELECTED",
    "alter-partition STALE_BROKER_EPOCH",
    "alter-partition FENCED_LEADER_EPOCH",
    "alter-partition INVALID_UPDATE_VERSION",
    "alter-partition INELIGIBLE_REPLICA",
    "apply leader",
    "apply follower",
    "apply leaderless",
    "apply removed",
    "produce acks=0",
    "produce acks=1",
    "produce acks=all",
    "reject",
    "duplicate",
    "out-of-order",
    "ack NONE",
    "ack NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    "ack REQUEST_TIMED_OUT",
    "high-watermark",
    "read leader",
    "read follower",
    "fetch",
    "receive ok",
    "receive diverging",
    "receive FENCED_LEADER_EPOCH",
    "receive UNKNOWN_LEADER_EPOCH",
    "receive NOT_LEADER_OR_FOLLOWER",
    "respond records",
    "respond empty",
    "respond NOT_LEADER_OR_FOLLOWER",
    "respond FENCED_LEADER_EPOCH",
    "fetched appended",
    "fetched truncated",
    "fetched ignored",
    "propose-isr expand",
    "propose-isr shrink",
    "learn-isr NONE",
    "learn-isr FENCED_LEADER_EPOCH",
    "learn-isr INVALID_UPDATE_VERSION",
    "learn-isr INELIGIBLE_REPLICA",
    "learn-isr NEW_LEADER_ELECTED",
];

/// Outcomes outside the model, which no model-based test produces (the deviations `trace.log-starts`,
/// `trace.deleted-topics`, `trace.clients` and `model.elr-switch`). A fetch is out of range only if the leader has
/// deleted records, because a leader's own epoch is always the latest in its log.
pub const OUTSIDE_MODEL: &[&str] = &[
    "delete-topic",
    "log-start",
    "receive OFFSET_OUT_OF_RANGE",
    "fetched begun-anew",
    "forget-producers",
    "switch-elr",
];

/// Outcomes of group coordinator events.
pub const OF_GROUPS: &[&str] = &[
    "group-load empty",
    "group-load found",
    "group-unload",
    "group-refused",
    "group-heartbeat stable",
    "group-heartbeat unrevoked",
    "group-heartbeat unreleased",
    "group-heartbeat classic",
    "group-heartbeat leaves",
    "group-heartbeat UNKNOWN_MEMBER_ID",
    "group-heartbeat FENCED_MEMBER_EPOCH",
    "group-heartbeat UNRELEASED_INSTANCE_ID",
    "group-heartbeat FENCED_INSTANCE_ID",
    "group-heartbeat ILLEGAL_GENERATION",
    "group-new",
    "group-join waits",
    "group-join stored",
    "group-join back",
    "group-rebalance",
    "group-generation members",
    "group-generation empty",
    "group-joined",
    "group-sync NONE",
    "group-sync UNKNOWN_MEMBER_ID",
    "group-sync ILLEGAL_GENERATION",
    "group-sync REBALANCE_IN_PROGRESS",
    "group-sync FENCED_INSTANCE_ID",
    "group-subscribe NONE",
    "group-subscribe UNKNOWN_MEMBER_ID",
    "group-assign",
    "group-owners",
    "group-stable",
    "group-remove",
    "group-reply",
    "group-delete",
    "group-upgrade",
    "group-downgrade",
    "offset-commit NONE",
    "offset-commit UNKNOWN_MEMBER_ID",
    "offset-commit STALE_MEMBER_EPOCH",
    "offset-commit ILLEGAL_GENERATION",
    "offset-commit REBALANCE_IN_PROGRESS",
    "offset-commit FENCED_INSTANCE_ID",
    "offset-fetch",
    "offset-delete",
];

/// Outcomes of the events of transactions.
pub const OF_TRANSACTIONS: &[&str] = &[
    "txn-load empty",
    "txn-load found",
    "txn-load resumes",
    "txn-unload",
    "txn-refused",
    "txn-init empty",
    "txn-init prepare-abort",
    "txn-init PRODUCER_FENCED",
    "txn-add ongoing",
    "txn-add repeats",
    "txn-add PRODUCER_FENCED",
    "txn-add INVALID_PRODUCER_ID_MAPPING",
    "txn-verify",
    "txn-end prepare-commit",
    "txn-end prepare-abort",
    "txn-end repeats",
    "txn-end PRODUCER_FENCED",
    "txn-end INVALID_PRODUCER_ID_MAPPING",
    "txn-end INVALID_TXN_STATE",
    "txn-timeout",
    "txn-complete",
    "txn-expire",
    "txn-stored",
    "txn-ask add",
    "txn-ask verify",
    "txn-append opens",
    "txn-append continues",
    "txn-append unverified",
    "txn-marker commit",
    "txn-marker abort",
    "txn-marker forced",
    "txn-marker INVALID_PRODUCER_EPOCH",
    "txn-marker TRANSACTION_COORDINATOR_FENCED",
    "txn-forget",
    "txn-read plain",
    "txn-read aborted",
    "txn-offset-commit accepted",
    "txn-offset-commit refused",
];

/// Outcomes of the events of the controller quorum.
pub const OF_QUORUM: &[&str] = &[
    "quorum-start first",
    "quorum-start inherited",
    "quorum-start again",
    "quorum-start resigned",
    "quorum-start shorter",
    "quorum-start new-disk",
    "quorum-store",
    "quorum-learn leader",
    "quorum-learn epoch",
    "quorum-prospect",
    "quorum-prospect removed",
    "quorum-give-up",
    "quorum-vote pre-vote",
    "quorum-vote vote",
    "quorum-stand",
    "quorum-lead",
    "quorum-resign",
    "quorum-retire",
    "quorum-append plain",
    "quorum-append decisions",
    "quorum-append same-voters",
    "quorum-append directories",
    "quorum-append adds",
    "quorum-append removes",
    "quorum-refused",
    "quorum-flush",
    "quorum-fetch voter",
    "quorum-fetch observer",
    "quorum-commit",
    "quorum-copy records",
    "quorum-copy high-watermark",
    "quorum-truncate",
    "quorum-install",
    "quorum-snapshot",
    "quorum-activate",
    "decision lost",
];

/// Outcomes of the events of share groups.
pub const OF_SHARES: &[&str] = &[
    "share-open",
    "share-close",
    "share-load empty",
    "share-load found",
    "share-unload",
    "share-step fetch",
    "share-step acknowledge",
    "share-step close",
    "share-step expire",
    "share-step stored",
    "share-step failed",
    "share-step skip",
    "share-coordinate",
    "share-store initialize",
    "share-store read",
    "share-store write",
    "share-store delete",
    "share-refused",
    "share-prune",
    "share-group member",
    "share-group leave",
    "share-group reset",
    "share-group settled",
    "share-group delete",
    "share-initialize",
];

/// The events of compaction.
pub const OF_COMPACTION: &[&str] = &["clean", "cleaned", "clean-report", "clean-bound", "discard-log"];

/// Outcomes of an OffsetFetch that waits for the offsets of transactions.
pub const OF_EXACTLY_ONCE: &[&str] = &["stable-fetch stable", "stable-fetch unstable"];

/// Events that depend on a broker's shell, so that a trace of the core alone may lack them.
const OF_SHELL: &[&str] = &["coordinator-hold", "coordinator-release", "txn-isolation", "share-configure"];

/// Events that are not actions of the model.
const NO_ACTIONS: &[&str] = &["create", "switch-elr", "delete-topic", "log-start", "forget-producers"];

/// How often each action and outcome occurred.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Coverage {
    /// By the model's action names. A `start` of a node that ran before counts as a `crash` and a `restart`.
    pub actions: BTreeMap<&'static str, u64>,
    /// By the names in [`OUTCOMES`], [`OUTSIDE_MODEL`], [`OF_GROUPS`], [`OF_TRANSACTIONS`], [`OF_QUORUM`],
    /// [`OF_SHARES`], [`OF_COMPACTION`] and [`OF_EXACTLY_ONCE`], or else by the name of the event.
    pub outcomes: BTreeMap<&'static str, u64>,
    /// The checks that the oracle had to skip.
    pub unchecked: BTreeSet<Unchecked>,
}

impl Coverage {
    /// Actions that never occurred.
    pub fn missing_actions(&self) -> Vec<&'static str> {
        // Actions without an event cannot be covered.
        let shows = |name: &&str| !Action::UNTRACED.contains(name) && !self.actions.contains_key(name);
        Action::NAMES.iter().copied().filter(shows).collect()
    }

    /// Outcomes of the model that never occurred.
    pub fn missing_outcomes(&self) -> Vec<&'static str> {
        OUTCOMES.iter().copied().filter(|name| !self.outcomes.contains_key(name)).collect()
    }

    /// Adds the coverage of another trace.
    pub fn add(&mut self, other: &Coverage) {
        self.unchecked.extend(&other.unchecked);
        for (name, n) in &other.actions {
            *self.actions.entry(name).or_default() += n;
        }
        for (name, n) in &other.outcomes {
            *self.outcomes.entry(name).or_default() += n;
        }
    }

    /// Counts an accepted event of a group coordinator, of transactions or of share groups.
    pub(super) fn coordinated(&mut self, event: &Event) {
        let what = match event {
            Event::GroupLoad(e) => if e.groups.is_empty() { "empty" } else { "found" }.to_owned(),
            Event::GroupHeartbeat(e) => match &e.state {
                Some(state) if state.epoch < 0 => "leaves".to_owned(),
                Some(state) if state.classic => "classic".to_owned(),
                Some(state) => named(state.status),
                None => code(e.error),
            },
            Event::GroupJoin(e) => named(e.joining),
            Event::GroupGeneration(e) => if e.members.is_empty() { "empty" } else { "members" }.to_owned(),
            Event::GroupSubscribe(e) => code(e.error),
            Event::GroupSync(e) => code(e.error),
            Event::OffsetCommit(e) => code(e.error),
            _ => of_share_group(event).map_or_else(|| of_transaction(event), str::to_owned),
        };
        self.outcome(event.name(), &what);
    }

    /// Counts an outcome of groups, transactions, the quorum, share groups or the cleaner.
    pub(super) fn outcome(&mut self, step: &str, what: &str) {
        let lists = [OF_QUORUM, OF_GROUPS, OF_TRANSACTIONS, OF_SHARES, OF_COMPACTION, OF_EXACTLY_ONCE, OF_SHELL];
        let known = listed(&lists, step, what);
        debug_assert!(known.is_some(), "the outcome {step} {what} is not listed");
        if let Some(name) = known {
            *self.outcomes.entry(name).or_default() += 1;
        }
    }

    /// Counts an accepted event.
    pub(super) fn count(&mut self, node: NodeId, event: &Event, seen: Seen) {
        match event {
            Event::CheckFetch(check) => {
                let (receive, respond) = crate::kafka::as_whole_steps(check);
                let steps = [(!check.waited).then_some(receive), respond];
                return steps.iter().flatten().for_each(|step| self.count(node, step, seen));
            }
            // The model has no action for these steps of Apache Kafka.
            Event::RecordFetch(_) | Event::ApplyConfig(_) | Event::BumpEpoch(_) => return,
            Event::DiscardLog(_) => return self.outcome(event.name(), ""),
            _ => {}
        }
        let mut outcome = |prefix: &str, rest: &str| {
            let known = listed(&[OUTCOMES, OUTSIDE_MODEL], prefix, rest);
            debug_assert!(known.is_some() || seen.mutant, "the outcome {prefix} {rest} is not listed");
            if let Some(name) = known {
                *self.outcomes.entry(name).or_default() += 1;
            }
        };
        match event {
            Event::Start { clean, .. } => {
                outcome("start", if seen.first { "first" } else { "again" });
                if seen.shorter {
                    outcome("start", "shorter");
                }
                if *clean {
                    outcome("start", "clean");
                }
            }
            Event::Register { changes, .. }
            | Event::Fence { changes, .. }
            | Event::Unfence { changes, .. }
            | Event::ShutDown { changes, .. } => {
                if changes.is_empty() {
                    outcome(event.name(), "plain");
                }
                if matches!(event, Event::Register { clean: true, .. }) {
                    outcome("register", "clean");
                }
                for leader in changes.iter().map(|c| c.state.leader) {
                    let what = match leader {
                        None if seen.orphan => "leaves-elr",
                        None => "leaderless",
                        Some(_) if seen.led => "elects",
                        Some(_) => "leaves-isr",
                    };
                    outcome(event.name(), what);
                }
            }
            Event::Elect { unclean, .. } => outcome("elect", if *unclean { "unclean" } else { "clean" }),
            Event::Reassign { target, change, .. } => outcome(
                "reassign",
                match (target, change.state.adding.is_empty() && change.state.removing.is_empty()) {
                    (None, _) => "back",
                    (Some(_), true) => "complete",
                    (Some(_), false) if seen.reassigning => "changed",
                    (Some(_), false) => "begun",
                },
            ),
            Event::Configure { changes, .. } => {
                outcome("configure", if changes.is_empty() { "plain" } else { "min-isr" });
            }
            Event::AlterPartition { error, completed, .. } => {
                outcome("alter-partition", &code(*error));
                if completed.is_some() {
                    outcome("alter-partition", "completes");
                }
            }
            Event::Apply { state, .. } => outcome(
                "apply",
                match state.leader {
                    _ if !state.replicas.is_empty() && !state.replicas.contains(&node) => "removed",
                    None => "leaderless",
                    Some(leader) if leader == node => "leader",
                    Some(_) => "follower",
                },
            ),
            Event::Produce { acks, .. } => outcome(
                "produce",
                match acks {
                    0 => "acks=0",
                    1 => "acks=1",
                    _ => "acks=all",
                },
            ),
            Event::Ack { error, .. } => outcome("ack", &code(*error)),
            Event::Receive { answer, .. } => match answer {
                FetchResult::Ok => outcome("receive", "ok"),
                FetchResult::Diverging { .. } => outcome("receive", "diverging"),
                FetchResult::Error(error) => outcome("receive", &code(*error)),
            },
            Event::Respond { error: ErrorCode::None, end, fetch_offset, .. } => {
                outcome("respond", if end > fetch_offset { "records" } else { "empty" });
            }
            Event::Respond { error, .. } => outcome("respond", &code(*error)),
            Event::Fetched { effect, .. } => outcome(
                "fetched",
                match effect {
                    FetchEffect::Appended => "appended",
                    FetchEffect::Truncated => "truncated",
                    FetchEffect::Ignored => "ignored",
                    FetchEffect::BegunAnew => "begun-anew",
                },
            ),
            Event::Read { .. } => outcome("read", if seen.follows { "follower" } else { "leader" }),
            Event::ProposeIsr { isr, .. } => {
                outcome("propose-isr", if isr.len() > seen.isr { "expand" } else { "shrink" });
            }
            Event::LearnIsr { error, .. } => outcome("learn-isr", &code(*error)),
            // What it does to partitions is the outcome of the `fence` before it.
            Event::Unregister { .. } => {}
            other => outcome(other.name(), ""),
        }
        let mut action = |name: &str| {
            let known = Action::NAMES.iter().find(|n| **n == name);
            debug_assert!(known.is_some() || NO_ACTIONS.contains(&name), "{name} is not an action");
            if let Some(name) = known {
                *self.actions.entry(name).or_default() += 1;
            }
        };
        match event {
            Event::Start { clean, .. } => {
                action("restart");
                if !seen.first {
                    action(if *clean { "stop" } else { "crash" });
                }
            }
            other => action(other.name()),
        }
    }
}

/// Finds the listed name "`step` `what`". `what` may be empty.
fn listed(lists: &[&[&'static str]], step: &str, what: &str) -> Option<&'static str> {
    let len = step.len() + what.len() + usize::from(!what.is_empty());
    let is_it = |name: &&str| name.len() == len && name.ends_with(what) && name.starts_with(step);
    lists.iter().find_map(|list| list.iter().copied().find(is_it))
}

/// The facts, other than the event itself, that determine the event's outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Seen {
    /// A rule of the model is switched off, so unlisted outcomes can occur.
    pub mutant: bool,
    /// It is the node's first start.
    pub first: bool,
    /// A log became shorter.
    pub shorter: bool,
    /// The event changes the leader of a partition.
    pub led: bool,
    /// The partition had no leader before and after.
    pub orphan: bool,
    /// A reassignment was in progress.
    pub reassigning: bool,
    /// The replica is not the leader.
    pub follows: bool,
    /// The size of the leader's ISR.
    pub isr: usize,
}

/// The outcome of an event of share groups, if it can have several.
fn of_share_group(event: &Event) -> Option<&'static str> {
    Some(match event {
        Event::ShareLoad(e) if e.state.ranges.is_empty() => "empty",
        Event::ShareLoad(_) => "found",
        Event::ShareStep(e) => match e.step {
            ShareAction::Fetch { .. } => "fetch",
            ShareAction::Acknowledge { .. } => "acknowledge",
            ShareAction::Close { .. } => "close",
            ShareAction::Expire { .. } => "expire",
            ShareAction::Answer { stored: true, .. } => "stored",
            ShareAction::Answer { stored: false, .. } => "failed",
            ShareAction::Skip { .. } => "skip",
        },
        Event::ShareStore(e) => match e.request {
            ShareCall::Initialize { .. } => "initialize",
            ShareCall::Read { .. } => "read",
            ShareCall::Write(_) => "write",
            ShareCall::Delete => "delete",
        },
        Event::ShareGroup(e) => match e.change {
            ShareGroupChange::Member(_) => "member",
            ShareGroupChange::Leave(_) => "leave",
            ShareGroupChange::Reset => "reset",
            ShareGroupChange::Settled => "settled",
            ShareGroupChange::Delete => "delete",
        },
        _ => return None,
    })
}

/// The outcome of an event of transactions; empty if it has only one.
fn of_transaction(event: &Event) -> String {
    let answer = |outcome: &TxnOutcome| match outcome {
        TxnOutcome::Stores(state) => named(state.phase),
        TxnOutcome::Repeats => "repeats".to_owned(),
        TxnOutcome::Refuses(error) => named(error),
    };
    let word = match event {
        Event::TxnInit(e) => return answer(&e.outcome),
        Event::TxnAdd(e) => return answer(&e.outcome),
        Event::TxnEnd(e) => return answer(&e.outcome),
        Event::TxnLoad(e) if e.transactions.is_empty() => "empty",
        Event::TxnLoad(e) if e.transactions.iter().any(|txn| txn.resumes) => "resumes",
        Event::TxnLoad(_) => "found",
        Event::TxnAsk(e) if e.older => "verify",
        Event::TxnAsk(_) => "add",
        Event::TxnAppend(e) if e.unverified => "unverified",
        Event::TxnAppend(e) if e.guard.is_some() => "opens",
        Event::TxnAppend(_) => "continues",
        Event::TxnMarker(e) => match e.outcome {
            MarkerOutcome::Refuses(error) => return named(error),
            _ if e.forced => "forced",
            _ if e.commit => "commit",
            _ => "abort",
        },
        Event::TxnRead(e) if e.aborted.is_empty() => "plain",
        Event::TxnRead(_) => "aborted",
        Event::TxnOffsetCommit(e) if e.commit.error == ErrorCode::None => "accepted",
        Event::TxnOffsetCommit(_) => "refused",
        Event::StableFetch(e) if e.unstable.is_empty() => "stable",
        Event::StableFetch(_) => "unstable",
        _ => "",
    };
    word.to_owned()
}

fn code(error: ErrorCode) -> String {
    named(error)
}

/// The name as written in a trace.
fn named(value: impl serde::Serialize) -> String {
    match serde_json::to_value(value) {
        Ok(serde_json::Value::String(name)) => name,
        _ => String::new(),
    }
}
