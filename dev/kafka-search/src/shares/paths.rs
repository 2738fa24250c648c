//! Turns a random path of the model of Kafka into a history.
//!
//! Kafka need not stay on the path: one timer covers a whole batch, for example. The judges see what Kafka does.

use bellwether_model::kafka::Protocol;
use bellwether_model::shares::state::{Entry, Progress, RECORDS, State, Write};
use bellwether_model::shares::{Action, Shares};
use bellwether_model_tests::model_based::shares::{bound, random};
use bellwether_trace::Acknowledgement::{Accept, Reject, Release, Renew};

use super::steps::{Settings, Step};

const NEWEST: u8 = u8::MAX;

pub fn history(seed: u64) -> Vec<Step> {
    let bound = bound(seed);
    let mut model = Shares::new(bound);
    model.config.rules = Protocol::Kafka44.rules();
    let (records, batch) = (bound.records as u8, bound.batch as u8);
    // The model's only transaction holds the record in the middle of the log.
    let produce = |base: u8| Step::Produce {
        records: batch.min(records - base),
        transactional: bound.transactional && base == (records - 1) / 2,
    };
    let mut steps = vec![Step::Configure(Settings {
        limit: bound.limit as u8,
        window: bound.window as u16,
        latest: bound.latest && !bound.added,
        read_committed: bound.transactional,
        updates_per_snapshot: 3,
    })];
    steps.extend((0..State::new(&bound).log.end).step_by(batch.into()).map(produce));
    // The model sorts its writes, and a history counts them in the order in which they were sent.
    let (mut requests, mut responses) = (Vec::new(), Vec::new());
    for step in random(model, seed).steps {
        let (before, after) = (&step.before, &step.after);
        let write = |nth: u8| &before.writes[usize::from(nth)];
        let fetch = |member, batches| Step::Fetch { member, records: 100, exact: false, batches };
        let served_by = |broker| before.members.iter().position(|member| member.session == Some(broker));
        match step.action {
            Action::Produce => steps.push(produce(before.log.end)),
            Action::EndTransaction { commit } => steps.push(Step::EndTransaction { commit }),
            Action::Delete { below } => steps.push(Step::Delete { below }),
            Action::Open { member, broker } => steps.push(Step::Open { member: member.into(), broker: broker.into() }),
            Action::Fetch { member, until } => {
                let differs = |at: &u8| (0..2).any(|b| before.broker(b).record(*at) != after.broker(b).record(*at));
                let batches = (0..until).find(differs).map(|from| until.div_ceil(batch) - from / batch);
                steps.extend(batches.map(|batches| fetch(member.into(), batches)));
            }
            Action::Acknowledge { member, offset, kind } => {
                let kinds = vec![[Accept, Release, Reject, Renew][kind as usize]];
                steps.push(Step::Acknowledge { member: member.into(), from: offset, kinds });
            }
            Action::ReleaseAgain { member, .. } => steps.push(Step::AcknowledgeAgain { member: member.into() }),
            Action::Close { member } => steps.push(Step::Close { member: member.into() }),
            Action::Load { .. } | Action::Skip { .. } if before == after => {}
            Action::Load { broker } => {
                steps.extend(served_by(broker).map(|member| fetch(member, 1)));
                steps.extend([Step::Store { nth: NEWEST, refused: false }, Step::Answer { nth: NEWEST, lost: false }]);
            }
            Action::Skip { broker } => steps.extend(served_by(broker).map(|member| fetch(member, 1))),
            Action::Unload { .. } => {
                let idle = (0..before.members.len()).filter(|member| before.members[*member].session.is_none());
                steps.extend(idle.map(|member| Step::Disconnect { member }));
            }
            Action::Expire { broker, offset } | Action::Misfire { broker, offset } => {
                let cancelled = matches!(step.action, Action::Misfire { .. });
                steps.push(Step::Expire { broker: broker.into(), offset, cancelled });
            }
            Action::Elect => steps.push(Step::Elect),
            Action::Resign { .. } => steps.push(Step::Resign),
            Action::Store { nth } => {
                steps.extend(take(&mut requests, write(nth)).map(|nth| Step::Store { nth, refused: false }));
                responses.push(content(write(nth)));
            }
            Action::Fail { nth } if write(nth).progress == Progress::Sent => {
                steps.extend(take(&mut requests, write(nth)).map(|nth| Step::Lose { nth }));
            }
            Action::Answer { nth } | Action::Fail { nth } => {
                let lost = matches!(step.action, Action::Fail { .. });
                steps.extend(take(&mut responses, write(nth)).map(|nth| Step::Answer { nth, lost }));
            }
            Action::Repeat { nth } => {
                steps.extend(take(&mut requests.clone(), write(nth)).map(|nth| Step::Repeat { nth }))
            }
            Action::Reset { to } => steps.push(Step::Reset { to }),
            Action::InitializeAgain => steps.push(Step::InitializeAgain),
            Action::InitializeAdded => {}
            Action::Append { .. }
            | Action::AppendRead { .. }
            | Action::Commit
            | Action::FailOver { .. }
            | Action::LoadFromDeposed { .. } => unreachable!("these bounds have no failovers"),
        }
        let mut older = requests.clone();
        let sent = after.writes.iter().filter(|write| write.progress == Progress::Sent);
        requests.extend(sent.filter(|write| take(&mut older, write).is_none()).map(content));
    }
    steps
}

type Content = (u8, u8, u8, [Entry; RECORDS]);

fn content(write: &Write) -> Content {
    (write.leader_epoch, write.state_epoch, write.start, write.entries)
}

/// Removes a write from a queue, and returns its place.
fn take(queue: &mut Vec<Content>, write: &Write) -> Option<u8> {
    let place = queue.iter().position(|queued| *queued == content(write))?;
    queue.remove(place);
    Some(place as u8)
}
