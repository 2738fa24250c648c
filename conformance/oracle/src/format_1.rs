//! Finds the files of a run that have format 1, which get the allowances of the releases up to 574b05c.
//!
//! Format 1 does not say which release wrote it, so the oracle allows whatever one of those releases did:
//!
//! - A group coordinator writes no `group-owners`, and lacks the rules that came with that event.
//! - After a failover, a group coordinator refuses an assignment that names a client outside the group.
//! - A transaction coordinator fences a producer after it has aborted the transaction of the producer's last epoch.
//! - The controller completes a reassignment only once every replica that stays is in sync.
//! - A log is compacted without any event of a cleaner.
//!
//! A file with a later format gets none of these, so a missing event cannot switch a check off. The formats of a run
//! differ only during a rolling upgrade.

use std::collections::BTreeSet;

use crate::reader::RunEvents;

/// The indexes of a run's files that have format 1.
#[derive(Clone, Debug, Default)]
pub(crate) struct FilesInFormat1(BTreeSet<usize>);

/// Which allowances an event gets.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Format1 {
    /// The event is in a file with format 1, so an earlier release may have taken the step.
    pub in_file: bool,
    /// Some file of the run has format 1, so an earlier release may have compacted the log that the event is about.
    pub in_run: bool,
}

impl FilesInFormat1 {
    pub(crate) fn of(run: &dyn RunEvents) -> Self {
        let files = run.files().into_iter().enumerate();
        FilesInFormat1(files.filter(|(_, file)| file.header.format == 1).map(|(index, _)| index).collect())
    }

    /// The allowances for the events of a file.
    pub(crate) fn for_file(&self, file: usize) -> Format1 {
        Format1 { in_file: self.0.contains(&file), in_run: !self.0.is_empty() }
    }
}
