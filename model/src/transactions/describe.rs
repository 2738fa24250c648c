//! Describes steps in words: who sends what to whom.

use super::action::{Action, Call, Config, Trigger};
use super::state::{Guard, Message, MessageKind, OUTPUT, PARTITIONS, Phase, RecordStatus, Stage, State, Txn};

fn partition_name(partition: u8) -> &'static str {
    if partition == OUTPUT { "the output" } else { "the offsets" }
}

pub(super) fn outcome(commit: bool) -> &'static str {
    if commit { "COMMIT" } else { "ABORT" }
}

fn phase_name(phase: Phase) -> &'static str {
    match phase {
        Phase::Empty => "Empty",
        Phase::Ongoing => "Ongoing",
        Phase::PrepareCommit => "PrepareCommit",
        Phase::PrepareAbort => "PrepareAbort",
        Phase::CompleteCommit => "CompleteCommit",
        Phase::CompleteAbort => "CompleteAbort",
    }
}

/// The coordinator's new state, if it has changed.
fn moves(before: &State, after: &State, config: &Config) -> String {
    if before.txn == after.txn {
        return String::new();
    }
    format!("; the transaction is {}", transaction(after.txn, config))
}

fn transaction(txn: Txn, config: &Config) -> String {
    let partitions: Vec<&str> = txn.partitions.iter().map(partition_name).collect();
    let with = if partitions.is_empty() { String::new() } else { format!(" with {}", partitions.join(" and ")) };
    let next = if txn.has_next_id { ", and a new producer id follows" } else { "" };
    format!("{} in {}{with}{next}", phase_name(txn.phase), config.epochs.name(txn.epoch))
}

/// A failover while the log has this many uncommitted records.
fn failover(before: &State, uncommitted: u8, after: &State, config: &Config) -> String {
    let record = transaction(after.last_record(), config);
    match after.appended_len {
        0 if uncommitted == 0 => format!("another broker takes over{}", moves(before, after, config)),
        0 => format!("another broker takes over, and lacks what is not committed{}", moves(before, after, config)),
        _ if after.is_loading() => format!("another broker takes over, and waits for the commit of {record}"),
        _ => format!("another broker takes over, and acts on an uncommitted record: {record}"),
    }
}

/// What makes the coordinator append a record.
fn cause(trigger: Trigger, state: &State, config: &Config) -> String {
    match trigger {
        Trigger::Call(Call::Init(producer)) => format!("process {producer} → coordinator: InitProducerId"),
        Trigger::Call(Call::Add(producer, partition)) => {
            format!("process {producer} → coordinator: AddPartitionsToTxn for {}", partition_name(partition))
        }
        Trigger::Call(Call::Produce(producer, partition)) => {
            format!("{} → coordinator: AddPartitionsToTxn for process {producer}", partition_name(partition))
        }
        Trigger::Call(Call::End(producer, commit)) => {
            format!("process {producer} → coordinator: EndTxn {}", outcome(commit))
        }
        Trigger::Call(Call::Marker(_) | Call::Complete) => "coordinator: all markers are written".to_owned(),
        Trigger::Late(nth) => format!("late: {} arrives", message(&state.late[usize::from(nth)], state, config)),
        Trigger::Timeout => "coordinator: the transaction has taken too long".to_owned(),
    }
}

/// A step of the deposed coordinator.
fn deposed(before: &State, trigger: Trigger, after: &State, config: &Config) -> String {
    let usual = || describe(before, &trigger.into(), after, config);
    match trigger {
        Trigger::Call(Call::Marker(partition)) => {
            let marker = before.deposed.0.unwrap_or_default().markers[usize::from(partition)];
            let (to, epoch) = (partition_name(partition), config.epochs.name(marker.epoch));
            let then = records(before, after, partition);
            format!("deposed coordinator → {to}: marker {} of {epoch}{then}", outcome(marker.commit))
        }
        Trigger::Call(Call::Produce(..)) | Trigger::Late(_) => {
            usual() + "; the leader has asked the deposed coordinator"
        }
        _ => usual().replacen("coordinator", "deposed coordinator", 1),
    }
}

/// What a step did to the records of a partition.
fn records(before: &State, after: &State, partition: u8) -> String {
    let count = |state: &State, status| {
        state.attempts.iter().filter(|attempt| attempt.records[usize::from(partition)] == status).count()
    };
    match (count(before, RecordStatus::Open), count(after, RecordStatus::Open)) {
        (some, 0) if some > 0 => format!("; it ends the transaction that is open there ({some} records)"),
        (some, more) if more > some => "; the record is in the log".to_owned(),
        _ => String::new(),
    }
}

fn message(l: &Message, state: &State, config: &Config) -> String {
    let (to, epoch) = (partition_name(l.partition), config.epochs.name(l.epoch));
    match l.kind {
        MessageKind::Nothing => "nothing".to_owned(),
        MessageKind::Init if l.epoch > 0 => format!("InitProducerId to bump {epoch}"),
        MessageKind::Init => "InitProducerId".to_owned(),
        MessageKind::Add => format!("AddPartitionsToTxn for {to} in {epoch}"),
        MessageKind::Produce | MessageKind::Asked if config.delays_first_commit(l.partition) => {
            let offset = state.attempts[usize::from(l.attempt)].input;
            format!("the first of two offset commits (offset {offset}) in {epoch}")
        }
        MessageKind::Produce => format!("a record for {to} in {epoch}"),
        MessageKind::Asked => match l.guard {
            Guard::Unneeded => format!("a record for {to} in {epoch}, whose transaction was open"),
            Guard::Valid | Guard::Spent => {
                format!("a record for {to} in {epoch}, which the coordinator knew")
            }
        },
        MessageKind::End => format!("EndTxn {} in {epoch}", outcome(l.commit)),
        MessageKind::Marker => format!("a marker {} for {to} in {epoch}", outcome(l.commit)),
        MessageKind::Complete => "the completion of an earlier transaction".to_owned(),
    }
}

fn is_stopped(before: &State, after: &State, producer: u8) -> bool {
    let stage = |state: &State| state.producers[usize::from(producer)].stage;
    stage(before) != Stage::Out && stage(after) == Stage::Out
}

/// Describes a step in one line. `after` is the state that the step leads to.
pub fn describe(before: &State, action: &Action, after: &State, config: &Config) -> String {
    let epoch = |producer: u8| config.epochs.name(before.producers[usize::from(producer)].epoch);
    let moves = || moves(before, after, config);
    let fenced = |producer| if is_stopped(before, after, producer) { ": refused, the process stops" } else { "" };
    match *action {
        Action::Start { producer } => format!("process {producer}: starts"),
        Action::Init { producer } => {
            let told = match after.producers[usize::from(producer)] {
                now if now.stage == Stage::Ready => format!(": {}", config.epochs.name(now.epoch)),
                now if now.stage == Stage::Out => fenced(producer).to_owned(),
                _ => ": CONCURRENT_TRANSACTIONS".to_owned(),
            };
            let epoch = before.producers[usize::from(producer)].epoch;
            let asked = message(&Message { kind: MessageKind::Init, epoch, ..Message::default() }, before, config);
            format!("process {producer} → coordinator: {asked}{told}{}", moves())
        }
        Action::Begin { producer } => {
            let now = &after.producers[usize::from(producer)];
            format!(
                "process {producer}: begins a transaction for input {} in {}",
                now.position,
                config.epochs.name(now.epoch)
            )
        }
        Action::Add { producer, partition } => {
            let to = partition_name(partition);
            format!("process {producer} → coordinator: AddPartitionsToTxn for {to}{}{}", fenced(producer), moves())
        }
        Action::Produce { producer, partition } => {
            let to = partition_name(partition);
            let then = records(before, after, partition);
            format!("process {producer} → {to}: a record in {}{}{then}{}", epoch(producer), fenced(producer), moves())
        }
        Action::End { producer, commit } => {
            let asked = format!("EndTxn {} in {}", outcome(commit), epoch(producer));
            let told = match after.producers[usize::from(producer)].stage {
                Stage::Ready => ": done",
                Stage::Out => ": refused, the process stops",
                _ if before.is_loading() => ": COORDINATOR_LOAD_IN_PROGRESS",
                _ => ": CONCURRENT_TRANSACTIONS",
            };
            format!("process {producer} → coordinator: {asked}{told}{}", moves())
        }
        Action::Bump { producer } => {
            format!("process {producer}: gives up {}, as after a failed batch", epoch(producer))
        }
        Action::Crash { producer } => format!("process {producer}: stops without notice"),
        Action::Marker { partition } => {
            let commit = before.txn.phase == Phase::PrepareCommit;
            let then = records(before, after, partition);
            let to = partition_name(partition);
            format!("coordinator → {to}: marker {} of {}{then}", outcome(commit), config.epochs.name(before.txn.epoch))
        }
        Action::Complete => format!("coordinator: all markers are written{}", moves()),
        Action::Timeout => format!("coordinator: the transaction has taken too long{}", moves()),
        Action::Interrupt { trigger, .. } => {
            let failover = failover(before, before.appended_len + 1, after, config);
            format!("{}; before the append is committed, {failover}", cause(trigger, before, config))
        }
        Action::Elect { .. } | Action::Restore => {
            format!("coordinator: {}", failover(before, before.appended_len, after, config))
        }
        Action::Depose { .. } => {
            format!("coordinator: does not learn that {}", failover(before, before.appended_len, after, config))
        }
        Action::Deposed { trigger } => deposed(before, trigger, after, config),
        Action::Replicate if before.appended_len > 0 => {
            format!("coordinator: a record that it has loaded is committed{}", moves())
        }
        Action::Replicate => "coordinator: its decision is replicated".to_owned(),
        Action::Failover
            if (before.txn.phase, before.txn.epoch) == (after.txn.phase, after.txn.epoch)
                && before.txn != after.txn
                && before.appended_len == 0 =>
        {
            let lost = if before.txn.previous_epoch == after.txn.previous_epoch {
                "other producer id"
            } else {
                "previous epoch"
            };
            format!("coordinator: another broker takes over, and does not find the {lost} in the log")
        }
        Action::Failover => format!("coordinator: {}", failover(before, before.appended_len, after, config)),
        Action::Delay { call } => {
            let sent = after
                .late
                .iter()
                .zip(&before.late)
                .find(|(now, then)| now != then)
                .map(|(now, _)| message(now, before, config));
            let by = match call {
                Call::Init(p) | Call::Add(p, _) | Call::Produce(p, _) | Call::End(p, _) => format!("process {p}"),
                Call::Marker(_) | Call::Complete => "coordinator".to_owned(),
            };
            format!("{by}: sends {}, which is late", sent.unwrap_or_default())
        }
        Action::Arrive { nth } => {
            let arrived = &before.late[usize::from(nth)];
            let changed = (0..PARTITIONS as u8).map(|p| records(before, after, p)).collect::<String>();
            format!("late: {} arrives{changed}{}", message(arrived, before, config), moves())
        }
        Action::Forget { partition } => format!("{}: forgets the producer", partition_name(partition)),
        Action::Look => "consumer → the output: Fetch with read_committed".to_owned(),
        Action::Read => "the output → consumer: the records up to the last stable offset".to_owned(),
    }
}
