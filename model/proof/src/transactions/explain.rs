//! Names the actions of `transactions.spec` that a step of the model stands for.
//!
//! In the model, one step sends a request, handles it and delivers the response. Here those are separate actions. A
//! request that is refused needs no action, unless it is an EndTxn.

use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::guards::{Reply, decision};
use bellwether_model::transactions::{Action, Call, OFFSETS, OUTPUT, Phase, RecordStatus, Stage};

use super::{History, Names, State, call, record};
use crate::tie::Calls;

pub(super) fn step(names: &Names, before: &State, action: Action, after: &State, calls: &mut Calls) {
    match call(action) {
        Some(Call::Produce(producer, partition)) => {
            calls.push(names.send_record, &[producer.into(), record(before.epoch_of(producer), partition)]);
        }
        Some(Call::End(producer, commit)) => {
            calls.push(names.send_end, &[producer.into(), before.epoch_of(producer).into(), commit.into()]);
        }
        Some(Call::Marker(partition)) => {
            calls.push(
                names.send_marker,
                &[
                    partition.into(),
                    before.model.txn.epoch.into(),
                    (before.model.txn.phase == Phase::PrepareCommit).into(),
                ],
            );
        }
        _ => {}
    }
    if let Action::Interrupt { .. } = action {
        return interrupt(names, before, after, calls);
    }
    after.facts.iter().for_each(|fact| handle(names, action, *fact, after, calls));
    let stage = |producer: u8| after.model.producers[usize::from(producer)].stage;
    match action {
        Action::Crash { producer } | Action::Produce { producer, .. } | Action::End { producer, .. }
            if stage(producer) == Stage::Out =>
        {
            calls.push(names.stop, &[producer.into()]);
        }
        Action::Bump { producer } => calls.push(names.stop, &[producer.into()]),
        Action::Init { producer } if stage(producer) == Stage::Ready => {
            calls.push(names.receive_epoch, &[producer.into(), after.epoch_of(producer).into()]);
        }
        Action::Begin { producer } => {
            if before.model.producers[usize::from(producer)].fresh {
                fetch_offsets(names, before, calls);
            }
            let epoch = before.epoch_of(producer).into();
            calls.push(names.begin, &[producer.into(), epoch, epoch]);
        }
        Action::Produce { producer, partition } => {
            calls.push(names.acknowledge, &[record(before.epoch_of(producer), partition)]);
        }
        Action::End { producer, commit } if stage(producer) == Stage::Ready => {
            let (epoch, next) = (before.epoch_of(producer).into(), after.epoch_of(producer).into());
            calls.push(names.respond_to_end, &[epoch, commit.into()]);
            calls.push(names.receive_outcome, &[producer.into(), epoch, commit.into(), next]);
        }
        Action::Marker { partition } => calls.push(names.count_marker, &[partition.into()]),
        Action::Complete => calls.push(names.complete, &[]),
        Action::Timeout => calls.push(names.time_out, &[after.model.txn.epoch.into()]),
        Action::Replicate if before.model.is_loading() => commit_loaded(names, before, after, calls),
        Action::Forget { partition } => calls.push(names.forget, &[partition.into()]),
        Action::Look => {
            for (epoch, _) in (0..).zip(&after.history).filter(|(_, txn)| txn.fetching) {
                calls.push(names.look, &[record(epoch, OUTPUT)]);
            }
        }
        _ => {}
    }
}

/// The coordinator appends a record, and is replaced. The specification notes the record only if it is a decision.
fn interrupt(names: &Names, before: &State, after: &State, calls: &mut Calls) {
    if let Some(appended) = after.model.uncommitted().last().or(after.model.lost.as_ref())
        && let Some(commit) = decision(appended.phase)
    {
        calls.push(
            names.append_decision,
            &[before.sender(before.model.txn.epoch), commit.into(), appended.epoch.into()],
        );
    }
    calls.push(names.fail_over, &[]);
}

/// The record that a new coordinator has loaded is committed, and takes effect. Nobody gets a response.
fn commit_loaded(names: &Names, before: &State, after: &State, calls: &mut Calls) {
    let (old, new) = (before.model.txn, after.model.txn);
    let (sender, epoch, next) = (before.sender(old.epoch), old.epoch.into(), new.epoch.into());
    match new.phase {
        Phase::Empty => calls.push(names.init, &[0, next]),
        Phase::Ongoing => {
            for partition in new.partitions.minus(old.partitions).iter() {
                calls.push(names.add, &[sender, record(old.epoch, partition), epoch]);
            }
        }
        Phase::PrepareCommit => calls.push(names.end, &[sender, epoch, true.into(), next]),
        // The record does not say what has caused the abort.
        Phase::PrepareAbort => calls.push(names.time_out, &[next]),
        Phase::CompleteCommit | Phase::CompleteAbort => {
            old.partitions.iter().for_each(|partition| calls.push(names.count_marker, &[partition.into()]));
            calls.push(names.complete, &[]);
        }
    }
}

/// What a broker does with a message.
fn handle(names: &Names, action: Action, fact: Fact, after: &State, calls: &mut Calls) {
    let next = after.model.txn.epoch.into();
    let produce = |epoch, partition| [after.sender(epoch), record(epoch, partition), epoch.into()];
    let is_deposed = matches!(action, Action::Deposed { .. });
    match fact {
        Fact::Serve { .. } => calls.push(names.fail_over, &[]),
        Fact::Init { reply: Reply::Stores(_), .. } => {
            // The response to a late request is lost, so any process can stand for its sender.
            let process = if let Action::Init { producer } = action { producer.into() } else { 0 };
            calls.push(names.init, &[process, next]);
        }
        Fact::Init { reply: Reply::StoresAndWaits(_), .. } => calls.push(names.fence, &[next]),
        Fact::Add { epoch, partition, reply: Reply::Stores(_) } => {
            calls.push(names.add, &produce(epoch, partition));
        }
        Fact::Add { epoch, partition, reply: Reply::Repeats } => {
            let [process, record, epoch] = produce(epoch, partition);
            calls.push(names.verify, &[process, record, epoch, is_deposed.into()]);
        }
        Fact::Append { epoch, partition: OUTPUT, outcome: Ok(Appended::Duplicate { .. }), .. } => {
            calls.push(names.find_duplicate, &produce(epoch, OUTPUT));
        }
        // A second copy of an offset is appended, which changes nothing in the model.
        Fact::Append { epoch, partition, outcome: Ok(_), .. } => {
            calls.push(names.append, &produce(epoch, partition));
        }
        Fact::End { epoch, commit, reply: Reply::Stores(_) } => {
            calls.push(names.end, &[after.sender(epoch), epoch.into(), commit.into(), next]);
        }
        Fact::End { epoch, reply: Reply::Fenced | Reply::Invalid, .. } => {
            calls.push(names.refuse_end, &[epoch.into(), is_deposed.into()]);
        }
        Fact::Marker { partition, marker, commit, outcome: Ok(()) } => {
            if is_deposed {
                let decided = (marker.epoch - 1) as _;
                calls.push(names.repeat_decision, &[partition.into(), decided, commit.into(), marker.epoch as _]);
            }
            calls.push(names.write_marker, &[partition.into(), marker.epoch as _, commit.into()]);
        }
        Fact::Read { unstable, unlisted } => {
            for (epoch, txn) in (0..).zip(&after.history) {
                let status = txn.records[usize::from(OUTPUT)];
                let (open, aborted) = (status == RecordStatus::Open, status == RecordStatus::Aborted);
                if txn.fetching || open && unstable || aborted && unlisted {
                    calls.push(names.read, &[record(epoch, OUTPUT), (aborted && txn.fetching).into()]);
                }
            }
        }
        _ => {}
    }
}

/// The model has only the group's offset. For each input below it, the last offset that was stored must count.
fn fetch_offsets(names: &Names, state: &State, calls: &mut Calls) {
    let is_stored = |txn: &History| txn.records[usize::from(OFFSETS)] != RecordStatus::Missing;
    let stored = (0..).zip(&state.history).filter(|(_, txn)| is_stored(txn));
    for (epoch, txn) in stored.clone() {
        let is_last = stored.clone().all(|(other_epoch, other)| other_epoch <= epoch || other.input != txn.input);
        calls.push(
            names.fetch_offset,
            &[record(epoch, OFFSETS), (is_last && txn.input < state.model.offset).into(), false.into()],
        );
    }
}
