//! The reference log: what the partition should contain, as a plain list. It shares no code with the broker's log.

use bytes::Bytes;

/// What an entry has to do with transactions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Role {
    Plain,
    /// A record of the open transaction of this producer id.
    Open(i64),
    Committed,
    Aborted,
    Marker,
}

/// A record or a transaction marker. Its offset is its index in the reference log.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub key: Option<Bytes>,
    pub value: Option<Bytes>,
    pub time: i64,
    pub leader_epoch: i32,
    pub role: Role,
    /// For the last entry of a batch, the size of that batch. Otherwise 0.
    pub batch_bytes: usize,
    /// Whether compaction may have removed the entry. Each replica compacts on its own schedule.
    pub is_obsolete: bool,
}

#[derive(Default)]
pub(super) struct ReferenceLog {
    entries: Vec<Entry>,
    pub start: i64,
    /// The current leader epoch.
    pub leader_epoch: i32,
}

impl ReferenceLog {
    pub fn end(&self) -> i64 {
        self.entries.len() as i64
    }

    pub fn push(&mut self, (key, value, time): (Option<Bytes>, Option<Bytes>, i64), role: Role, batch_bytes: usize) {
        self.entries.push(Entry {
            key,
            value,
            time,
            leader_epoch: self.leader_epoch,
            role,
            batch_bytes,
            is_obsolete: false,
        });
    }

    /// The entries that have not been deleted, with their offsets.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = (i64, &Entry)> + Clone {
        let all = self.entries.iter().enumerate().map(|(offset, entry)| (offset as i64, entry));
        all.filter(|(offset, _)| *offset >= self.start)
    }

    /// Where the open transaction of a producer begins.
    pub fn first_open(&self, producer: i64) -> Option<i64> {
        self.entries().find(|(_, entry)| entry.role == Role::Open(producer)).map(|(offset, _)| offset)
    }

    pub fn last_stable(&self) -> i64 {
        self.entries().find(|(_, entry)| matches!(entry.role, Role::Open(_))).map_or(self.end(), |(offset, _)| offset)
    }

    pub fn decide(&mut self, producer: i64, commit: bool) {
        let open = self.entries.iter_mut().filter(|entry| entry.role == Role::Open(producer));
        open.for_each(|entry| entry.role = if commit { Role::Committed } else { Role::Aborted });
    }

    /// Marks what compaction may remove now: aborted records, and those whose key has a later committed value.
    pub fn allow_compaction(&mut self) {
        let (stable, mut later) = (self.last_stable() as usize, Vec::new());
        for entry in self.entries[..stable].iter_mut().rev().filter(|entry| entry.role != Role::Marker) {
            entry.is_obsolete |= entry.role == Role::Aborted || later.contains(&entry.key);
            if entry.role != Role::Aborted {
                later.push(entry.key.clone());
            }
        }
    }

    /// Whether a broker may return the offset `found` as the first of `entries`. It may skip obsolete entries.
    pub fn can_be_first<'a>(mut entries: impl Iterator<Item = (i64, &'a Entry)>, found: Option<i64>) -> bool {
        entries.find(|(offset, entry)| Some(*offset) == found || !entry.is_obsolete).map(|(offset, _)| offset) == found
    }
}
