//! A state as bytes, and its canonical form: brokers are interchangeable.

use super::state::{RECORDS, Record, Replica, Role, State, Used};
use crate::set::Set;

const ROLES: [Role; 4] = [Role::Unassigned, Role::Behind, Role::InSync, Role::Leader];
/// Stands for `None` in half a byte.
const UNKNOWN: u8 = 15;

fn pair(high: u8, low: u8) -> u8 {
    high << 4 | low
}

fn halves(byte: u8) -> (u8, u8) {
    (byte >> 4, byte & 15)
}

fn known(half: u8) -> Option<u8> {
    (half != UNKNOWN).then_some(half)
}

fn code(record: Record) -> u8 {
    match record {
        Record::None => 0,
        Record::Value { key } => 2 + key,
        Record::Tombstone { key } => 4 + key,
        Record::Transactional { key, commits: false } => 6 + key,
        Record::Transactional { key, commits: true } => 8 + key,
        Record::Marker { commit } => 10 + u8::from(commit),
    }
}

fn record(code: u8) -> Record {
    let key = code % 2;
    match code / 2 {
        0 => Record::None,
        1 => Record::Value { key },
        2 => Record::Tombstone { key },
        3 | 4 => Record::Transactional { key, commits: code >= 8 },
        _ => Record::Marker { commit: key == 1 },
    }
}

/// Appends a state to `out`.
pub fn pack(state: &State, out: &mut Vec<u8>) {
    out.extend(state.history.chunks_exact(2).map(|two| pair(code(two[0]), code(two[1]))));
    for replica in &state.replicas {
        out.extend([
            replica.records.0,
            pair(replica.role as u8, replica.open.unwrap_or(UNKNOWN)),
            pair(replica.start, replica.end),
            pair(replica.cleaned, replica.reach.unwrap_or(UNKNOWN)),
            pair(replica.report, replica.heard),
        ]);
    }
    let used = &state.used;
    out.push(pair(state.committed, state.bound));
    out.extend([pair(used.values, used.tombstones), pair(used.commits, used.aborts), used.shrinks, used.elections]);
    out.extend([used.crashes, used.lossy, used.wipes, used.reassigns, used.interrupts, used.deletions]);
}

/// The inverse of [`pack`].
pub fn unpack(bytes: &[u8]) -> State {
    let mut bytes = bytes.iter().copied();
    let mut next = || bytes.next().expect("a packed state");
    let mut history = [Record::None; RECORDS];
    for two in history.chunks_exact_mut(2) {
        let (first, second) = halves(next());
        two.copy_from_slice(&[record(first), record(second)]);
    }
    let replicas = std::array::from_fn(|_| {
        let records = Set(next());
        let [(role, open), (start, end), (cleaned, reach), (report, heard)] = std::array::from_fn(|_| halves(next()));
        let (role, open, reach) = (ROLES[usize::from(role)], known(open), known(reach));
        Replica { role, start, end, records, open, cleaned, reach, report, heard }
    });
    let (committed, bound) = halves(next());
    let ((values, tombstones), (commits, aborts)) = (halves(next()), halves(next()));
    let [shrinks, elections, crashes, lossy, wipes, reassigns, interrupts, deletions] = std::array::from_fn(|_| next());
    let used = Used {
        values,
        tombstones,
        commits,
        aborts,
        shrinks,
        elections,
        crashes,
        lossy,
        wipes,
        reassigns,
        interrupts,
        deletions,
    };
    State { history, replicas, committed, bound, used }
}

/// Writes the same bytes for all states that differ only in the numbering of the first `brokers` brokers.
pub fn symmetric(state: &State, brokers: usize, out: &mut Vec<u8>) {
    let mut sorted = *state;
    sorted.replicas[..brokers].sort_unstable();
    pack(&sorted, out);
}
