//! Describes steps in words: who sends what to whom.

use super::action::{Acknowledgement, Action};
use super::state::{Entry, Progress, RECORDS, Role, Stage, State, Stored, Write};
use crate::set::Set;

const COORDINATOR: &str = "share coordinator";
pub const DEPOSED: &str = "deposed coordinator";

/// Describes the entries whose state is known, such as `record 1 Available (count 2)`.
pub fn entries(entries: [Entry; RECORDS]) -> Vec<String> {
    let known = entries.into_iter().enumerate().filter(|(_, entry)| entry.stage != Stage::Unknown);
    known.map(|(offset, Entry { stage, count })| format!("record {offset} {stage:?} (count {count})")).collect()
}

fn contents(start: Option<u8>, known: [Entry; RECORDS]) -> String {
    let start = start.map_or("no start offset".to_owned(), |start| format!("start offset {start}"));
    [start].into_iter().chain(entries(known)).collect::<Vec<_>>().join(", ")
}

fn write(write: &Write) -> String {
    format!("the write of {}", contents(Some(write.start), write.entries))
}

/// What a step has changed in a broker that stays loaded.
fn changes(before: &State, after: &State, broker: u8) -> String {
    let (before, after) = (before.broker(broker), after.broker(broker));
    if after.role != Role::Loaded {
        return if before.role == Role::Loaded { "; it drops its state".to_owned() } else { String::new() };
    }
    let mut text = String::new();
    for (offset, (old, new)) in before.records.iter().zip(&after.records).enumerate() {
        if old.entry != new.entry && new.entry.stage != Stage::Unknown {
            text += &format!("; record {offset} is {:?} (count {})", new.entry.stage, new.entry.count);
        }
    }
    if before.start != after.start {
        text += &format!("; the start offset is {}", after.start);
    }
    text
}

fn confirmations(before: &State, after: &State) -> String {
    let new = after.history.confirmed.minus(before.history.confirmed);
    new.iter().map(|offset| format!("; the member is told that record {offset} is finished")).collect()
}

fn offsets(set: Set) -> String {
    if set.is_empty() { "nothing".to_owned() } else { set.to_string() }
}

/// A step in words.
pub fn describe(before: &State, action: Action, after: &State) -> String {
    let changed = |broker| changes(before, after, broker);
    let request = |member: u8, text: String| {
        let broker = before.member(member).session.or(after.member(member).session).unwrap_or(0);
        format!("member {member} → broker {broker}: {text}{}{}", changed(broker), confirmations(before, after))
    };
    let sent = |nth: u8| &before.writes[usize::from(nth)];
    let loaded = |broker: u8, stored: Stored| {
        let (read, known) = (contents(stored.start, stored.entries), after.broker(broker));
        format!("broker {broker}: {read}; it begins at offset {} in leader epoch {}", known.start, known.leader_epoch)
    };
    match action {
        Action::Produce => format!("log: a batch is appended, up to offset {}", after.log.end),
        Action::EndTransaction { commit: true } => "log: the transaction commits".to_owned(),
        Action::EndTransaction { commit: false } => "log: the transaction aborts".to_owned(),
        Action::Delete { below } => format!("log: the records below offset {below} are deleted"),
        Action::Open { member, .. } => request(member, "opens a share session".to_owned()),
        Action::Fetch { member, .. } => {
            let broker = before.member(member).session.unwrap_or(0);
            let locks = |state: &State| state.broker(broker).locks[usize::from(member)];
            request(member, format!("fetches, and gets {}", offsets(locks(after).minus(locks(before)))))
        }
        Action::Acknowledge { member, offset, kind } => {
            let verb = match kind {
                Acknowledgement::Accept => "accepts",
                Acknowledgement::Release => "releases",
                Acknowledgement::Reject => "rejects",
                Acknowledgement::Renew => "renews the lock of",
            };
            let broker = before.member(member).session.map(|broker| before.broker(broker));
            let is_passed = broker.is_some_and(|broker| offset < broker.start);
            let is_taken = before.brokers != after.brokers || after.member(member).given.contains(offset);
            let remark = match (is_passed, is_taken) {
                (true, _) => ", which is below the start offset",
                (_, false) => ", which has no effect",
                _ => "",
            };
            request(member, format!("{verb} record {offset}{remark}"))
        }
        Action::ReleaseAgain { member, offset } => {
            request(member, format!("its earlier release of record {offset} arrives again"))
        }
        Action::Close { member } => request(member, "its share session ends".to_owned()),
        Action::Load { broker } => format!("{COORDINATOR} → {}", loaded(broker, before.stored)),
        Action::LoadFromDeposed { broker } => {
            let memory = before.coordinator.deposed.0.unwrap_or_default();
            format!("{DEPOSED} → {}", loaded(broker, memory.stored))
        }
        Action::Append { nth } => {
            format!(
                "broker {} → {COORDINATOR}: {} is appended, but not committed",
                sent(nth).broker(),
                write(sent(nth))
            )
        }
        Action::AppendRead { broker } => {
            let epoch = before.broker(broker).leader_epoch;
            format!("broker {broker} → {COORDINATOR}: reads; leader epoch {epoch} is appended, but not committed")
        }
        Action::Commit => {
            format!("{COORDINATOR}: commits a batch; it has {}", contents(after.stored.start, after.stored.entries))
        }
        Action::FailOver { keep } => match before.coordinator.uncommitted {
            0 => format!("{COORDINATOR}: a successor takes over"),
            all => format!("{COORDINATOR}: a successor takes over, with {keep} of {all} uncommitted batches"),
        },
        Action::Unload { broker } => format!("broker {broker}: has no share sessions left{}", changed(broker)),
        Action::Skip { broker } => format!("broker {broker}: finds its next fetch offset deleted{}", changed(broker)),
        Action::Expire { broker, offset } => {
            format!("broker {broker}: the lock of record {offset} expires{}", changed(broker))
        }
        Action::Misfire { broker, offset } => {
            format!("broker {broker}: a cancelled timer of record {offset} runs{}", changed(broker))
        }
        Action::Elect => format!("broker {}: is elected in leader epoch {}", after.leader(), after.used.elections),
        Action::Resign { broker } => format!("broker {broker}: stops leading"),
        Action::Store { nth } => {
            let stored = &after.stored;
            let result = match *stored == before.stored {
                true => "nothing changes".to_owned(),
                false => format!("it has {}", contents(stored.start, stored.entries)),
            };
            format!("broker {} → {COORDINATOR}: {} arrives; {result}", sent(nth).broker(), write(sent(nth)))
        }
        Action::Answer { nth } => {
            let (broker, what) = (sent(nth).broker(), write(sent(nth)));
            let result = if sent(nth).progress == Progress::Stored { "is stored" } else { "is fenced" };
            format!(
                "{COORDINATOR} → broker {broker}: {what} {result}{}{}",
                changed(broker),
                confirmations(before, after)
            )
        }
        Action::Fail { nth } => {
            let when = if sent(nth).progress == Progress::Stored { " after it was stored" } else { "" };
            format!("broker {}: {} fails{when}{}", sent(nth).broker(), write(sent(nth)), changed(sent(nth).broker()))
        }
        Action::Repeat { nth } => format!("broker {}: sends {} again", sent(nth).broker(), write(sent(nth))),
        Action::Reset { to } => {
            format!("{COORDINATOR}: the start offset is reset to {to} in state epoch {}", after.stored.state_epoch)
        }
        Action::InitializeAdded => {
            let stored = contents(after.stored.start, after.stored.entries);
            format!("{COORDINATOR}: the added partition is initialised; it has {stored}")
        }
        Action::InitializeAgain => {
            let stored = contents(after.stored.start, after.stored.entries);
            format!("{COORDINATOR}: the last initialisation arrives again; it has {stored}")
        }
    }
}
