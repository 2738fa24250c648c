//! Describes steps in words: who sends what to whom.

use super::action::{Action, Call, Config, Target, owners};
use super::state::{
    Client, Group, MEMBERS, MemberId, PARTITIONS, Phase, Reply, ReplyKind, Request, RequestKind, Set, Stage, State,
    Status,
};
use super::step::{deposed_view, reported};

/// The name of a coordinator that has a successor.
pub(crate) const DEPOSED: &str = "old coordinator";

/// A set of partitions.
fn parts(set: Set) -> String {
    let names: Vec<String> = set.iter().map(|p| format!("p{p}")).collect();
    if reported(set).is_none() {
        return "partitions that it does not report".to_owned();
    }
    if names.is_empty() { "nothing".to_owned() } else { names.join(" and ") }
}

fn shares(target: &Target) -> String {
    let of = |m: MemberId| {
        (0..PARTITIONS as u8).filter(|p| owners(*target)[usize::from(*p)] == m + 1).fold(Set::default(), Set::with)
    };
    let all =
        (0..MEMBERS as MemberId).filter(|m| !of(*m).is_empty()).map(|m| format!("{} to member {m}", parts(of(m))));
    if *target == Target::default() { "nothing".to_owned() } else { all.collect::<Vec<_>>().join(", ") }
}

/// Describes a client's state after a rejection, with the name of the error.
fn refusal(before: &Client, after: &Client, consumer: bool) -> &'static str {
    match after.stage {
        Stage::Gone => "FENCED_INSTANCE_ID",
        Stage::Joining if consumer && before.epoch > 0 => "refused, it gives up its partitions and rejoins",
        Stage::Joining if after.epoch == 0 => "UNKNOWN_MEMBER_ID",
        Stage::Joining if before.epoch > 0 => "ILLEGAL_GENERATION or REBALANCE_IN_PROGRESS, it must rejoin",
        _ => "refused",
    }
}

fn member_state(group: &Group, m: MemberId) -> String {
    let known = group.member(m);
    let status = match known.status {
        Status::Stable => "stable",
        Status::Unrevoked => "unrevoked",
        Status::Unreleased => "unreleased",
    };
    let revoking =
        if known.revoking.is_empty() { String::new() } else { format!(", to give up {}", parts(known.revoking)) };
    format!("epoch {}, {status}, {}{revoking}", known.epoch, parts(known.assigned))
}

/// Describes the new phase of a classic group.
fn phase(before: &Group, after: &Group) -> String {
    let name = |p: Phase| match p {
        Phase::Empty => "Empty",
        Phase::Preparing => "PreparingRebalance",
        Phase::Completing => "CompletingRebalance",
        Phase::Stable => "Stable",
    };
    if (before.phase, before.epoch) == (after.phase, after.epoch) {
        return String::new();
    }
    format!("; the group is {}, generation {}", name(after.phase), after.epoch)
}

fn request(l: &Request) -> String {
    match l.kind {
        RequestKind::Nothing => "nothing".to_owned(),
        RequestKind::Heartbeat => format!("heartbeat of epoch {}, it has {}", l.epoch, parts(l.set)),
        RequestKind::Sync => format!("SyncGroup of generation {}", l.epoch),
        RequestKind::Commit => format!("OffsetCommit of epoch {}, {} at {}", l.epoch, parts(l.set), l.offset),
    }
}

fn response(r: &Reply) -> String {
    match r.said {
        ReplyKind::Nothing => "nothing".to_owned(),
        ReplyKind::Heartbeat => format!("epoch {}, {}", r.epoch, parts(r.set)),
        ReplyKind::Joined => format!("generation {}", r.epoch),
        ReplyKind::Synced => format!("assigned {}", parts(r.set)),
        ReplyKind::Committed => format!("{} is committed at {}", parts(r.set), r.epoch),
        ReplyKind::Rejoin => "REBALANCE_IN_PROGRESS".to_owned(),
        ReplyKind::Fenced => "FENCED_INSTANCE_ID".to_owned(),
    }
}

/// Describes a step in one line. `after` is the state that the step leads to.
pub fn describe(before: &State, action: &Action, after: &State, config: &Config) -> String {
    let c = |m: MemberId| before.client(m);
    let then = |m: MemberId| after.client(m);
    let moves = || if config.consumer { String::new() } else { phase(&before.group, &after.group) };
    let topics = |unsubscribed| parts(Set::all(config.partitions as usize).minus(unsubscribed));
    let only = |unsubscribed: Set| {
        if unsubscribed.is_empty() { String::new() } else { format!(", for {} only", topics(unsubscribed)) }
    };
    match *action {
        Action::Enter { member } => format!("client {member}: wants to join"),
        Action::Subscribe { member, unsubscribed } => {
            format!("client {member}: subscribes to {}", topics(unsubscribed))
        }
        Action::Join { member } => {
            let (had, has) = (c(member).owned, then(member).owned);
            let owns = match had {
                _ if had.is_empty() => String::new(),
                _ if had == has => format!(", it keeps {}", parts(had)),
                _ => format!(": UNKNOWN_MEMBER_ID, it gives up {} and rejoins", parts(had)),
            };
            format!("client {member} → coordinator: JoinGroup{}{owns}{}", only(c(member).unsubscribed), moves())
        }
        Action::DelaySync { member, target } => {
            format!(
                "client {member}: gives up on its {}, which assigns {}",
                request(&then(member).late),
                shares(&target)
            )
        }
        Action::CompleteJoin => format!("coordinator: the time to join is over{}", moves()),
        Action::Sync { member, .. } if then(member).stage != Stage::Syncing => {
            format!("client {member} → coordinator: SyncGroup: {}", refusal(c(member), then(member), false))
        }
        Action::Sync { member, target } => {
            let assigns = target.map_or(String::new(), |t| format!(", assigns {}", shares(&t)));
            format!("client {member} → coordinator: SyncGroup of generation {}{assigns}", c(member).epoch)
        }
        Action::Heartbeat { member, target } => {
            let head = format!("client {member} → coordinator: heartbeat of epoch {}", c(member).epoch);
            if then(member).stage != c(member).stage || then(member).epoch != c(member).epoch {
                return format!("{head}: {}", refusal(c(member), then(member), config.consumer));
            }
            let chosen = target.map_or(String::new(), |t| {
                format!("; target assignment of epoch {}: {}", after.group.target_epoch, shares(&t))
            });
            let state = member_state(&after.group, member);
            let has =
                if c(member).owned == c(member).given { parts(c(member).owned) } else { "not reconciled".to_owned() };
            format!(
                "{head}, it has {has}{}{chosen}; member {member}: {state}",
                only(after.group.member(member).unsubscribed)
            )
        }
        Action::Receive { member } => format!("coordinator → client {member}: {}", response(&c(member).reply)),
        Action::Reconcile { member } => {
            let rejoins = if then(member).stage == Stage::Joining { ", and will rejoin" } else { "" };
            format!("client {member}: had {}, has {}{rejoins}", parts(c(member).owned), parts(then(member).owned))
        }
        Action::Leave { member } => format!("client {member} → coordinator: leaves{}", moves()),
        Action::Crash { member } => format!("client {member}: stops for good"),
        Action::Expire { member } => {
            format!("coordinator: the session of member {member} ends{}", moves())
        }
        Action::Resume { member, partition } => {
            let at = then(member).positions[usize::from(partition)];
            format!("client {member} → coordinator: OffsetFetch of p{partition}: {at}")
        }
        Action::Process { member, partition } => {
            format!("client {member}: processes record {} of p{partition}", c(member).positions[usize::from(partition)])
        }
        Action::Commit { member, partition } => {
            let offset = then(member).reply.epoch;
            let epoch = c(member).epoch;
            format!("client {member} → coordinator: OffsetCommit of epoch {epoch}, p{partition} at {offset}: appended")
        }
        Action::Delay { member, call: Call::Heartbeat | Call::Sync | Call::Commit(_) } => {
            format!("client {member}: gives up on its {}", request(&then(member).late))
        }
        Action::Arrive { member, .. } if before.group.member(member).present && !after.group.member(member).present => {
            let late = request(&c(member).late);
            format!("client {member} → coordinator: late {late}, which does not fit; the member is removed{}", moves())
        }
        Action::Arrive { member, target } => {
            let chosen = target.map_or(String::new(), |t| format!("; assigned: {}", shares(&t)));
            let [was, is] = [before, after].map(|state| state.group.member(member).unsubscribed);
            let back = if was == is { String::new() } else { format!(", subscribes to {}", topics(is)) };
            format!("client {member} → coordinator: late {}{back}{chosen}{}", request(&c(member).late), moves())
        }
        Action::Lose { member } => format!("coordinator → client {member}: the response is lost"),
        Action::Replicate => format!("coordinator: the oldest batch is committed{}", moves()),
        Action::Failover { keep } => {
            let gone = before.appended - keep;
            format!("coordinator: another broker leads, {gone} of {} uncommitted batches are lost", before.appended)
        }
        Action::Load => "coordinator: has read the log".to_owned(),
        Action::Retain => "coordinator: removes offsets that are too old".to_owned(),
        Action::Depose { keep } => {
            format!("{}; the {DEPOSED} does not know", describe(before, &Action::Failover { keep }, after, config))
        }
        Action::ResumeDeposed { member, partition } => {
            describe(before, &Action::Resume { member, partition }, after, config).replacen("coordinator", DEPOSED, 1)
        }
        Action::Deposed(step) => {
            let [before, after] = deposed_view(before, step, config).unwrap_or([*before, *after]);
            let text = describe(&before, &step.action(), &after, config).replacen("coordinator", DEPOSED, 1);
            match step.sender().map(|member| &after.client(member).reply) {
                Some(reply) if matches!(reply.said, ReplyKind::Joined | ReplyKind::Synced) => {
                    format!("{text}: {}", response(reply))
                }
                _ => text,
            }
        }
    }
}
