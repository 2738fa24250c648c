//! What model and core must agree on after each step, in the model's terms.

use bellwether_core::share::{RecordState, SharePartition, ShareState, StateRange};
use bellwether_model::set::Set;
use bellwether_model::shares::state::{
    BROKERS, Broker, Entry, MEMBERS, Pending, Progress, RECORDS, Role, Stage, State, Stored, Write,
};

use crate::model_based::{Compared, same};

#[derive(PartialEq, Eq, Debug)]
pub(super) struct View {
    /// `None` for a broker that has not loaded the state.
    pub(super) leaders: [Option<Loaded>; BROKERS],
    pub(super) stored: Stored,
    /// In ascending order.
    pub(super) writes: Vec<Write>,
    /// What each member was given and has not acknowledged.
    pub(super) given: [Set; MEMBERS],
    pub(super) confirmed: Set,
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct Loaded {
    state_epoch: u8,
    start: u8,
    end: u8,
    records: [(Entry, Pending); RECORDS],
}

impl View {
    pub(super) fn of(state: &State) -> View {
        let loaded = |broker: Broker| {
            let Broker { role, state_epoch, start, end, records, .. } = broker;
            let records = records.map(|record| (record.entry, record.pending));
            (role == Role::Loaded).then_some(Loaded { state_epoch, start, end, records })
        };
        let in_flight = state.writes.iter().filter(|write| write.progress != Progress::Free);
        let mut writes: Vec<Write> = in_flight.map(without_history).collect();
        writes.sort_unstable();
        let given = state.members.map(|member| member.given);
        View {
            leaders: state.brokers.map(loaded),
            stored: state.stored,
            writes,
            given,
            confirmed: state.history.confirmed,
        }
    }

    /// Fails for the first part in which the core's view differs from this view of the model.
    pub(super) fn compare(&self, core: &View) -> Compared {
        same("leaders", &core.leaders, &self.leaders)?;
        same("stored", &core.stored, &self.stored)?;
        same("writes", &core.writes, &self.writes)?;
        same("given", &core.given, &self.given)?;
        same("confirmed", &core.confirmed, &self.confirmed)
    }
}

pub(super) fn without_history(write: &Write) -> Write {
    Write { resets: 0, ..*write }
}

pub(super) fn loaded(partition: &SharePartition) -> Loaded {
    let mut records = [Default::default(); RECORDS];
    for (offsets, record) in partition.records() {
        let pending = match (record.write, record.lock) {
            (None, _) => Pending::No,
            (Some(_), Some(_)) => Pending::Timed,
            (Some(_), None) => Pending::Expired,
        };
        records[offsets.start as usize..offsets.end as usize].fill((entry(record.state, record.deliveries), pending));
    }
    let (state_epoch, offsets) = (partition.state_epoch() as u8, partition.in_flight());
    Loaded { state_epoch, start: offsets.start as u8, end: offsets.end as u8, records }
}

pub(super) fn stored(state: &ShareState) -> Stored {
    Stored {
        is_missing: false,
        // The model begins with the first leader's epoch, and the core without one.
        leader_epoch: state.leader_epoch.max(0) as u8,
        state_epoch: state.state_epoch as u8,
        start: state.start.map(|start| start as u8),
        entries: entries(&state.ranges),
    }
}

pub(super) fn entries(ranges: &[StateRange]) -> [Entry; RECORDS] {
    let mut entries = [Entry::default(); RECORDS];
    for StateRange { offsets, state, deliveries } in ranges {
        entries[offsets.start as usize..offsets.end as usize].fill(entry(*state, *deliveries));
    }
    entries
}

fn entry(state: RecordState, deliveries: i16) -> Entry {
    let stage = match state {
        RecordState::Available => Stage::Available,
        RecordState::Acquired => Stage::Acquired,
        RecordState::Acknowledged => Stage::Acknowledged,
        RecordState::Archived => Stage::Archived,
    };
    Entry { stage, count: deliveries as u8 }
}
