//! The guards of compaction, as functions of plain values. The model's steps and the oracle both use them.

use bellwether_trace::Rule;

use crate::rules::{GuardResult, Rules, require};

/// A cleaning ends at or below the last stable offset. A later record may still be truncated or aborted, so it must
/// replace nothing.
pub fn may_clean<Offset: Ord>(rules: Rules, below: Offset, last_stable: Offset) -> GuardResult {
    require(rules, Rule::CompactionBelowStable, below <= last_stable)
}

/// A replica's reach after a fetch from `fetch_offset`. Any cleaner may have worked up to `committed`. That affects the
/// committed records which the replica copies, and all that it had before a restart, when its reach is `None`.
pub fn reach_after_fetch<Offset: Ord + Copy>(reach: Option<Offset>, fetch_offset: Offset, committed: Offset) -> Offset {
    match reach {
        Some(reach) if fetch_offset >= committed => reach,
        Some(reach) => reach.max(committed),
        None => committed,
    }
}

/// A replica reports the end of its cleaning only if that is at least its reach. Otherwise it may still have a record
/// whose replacement it never got, because another cleaner had replaced that one too.
pub fn may_report<Offset: Ord>(rules: Rules, cleaned: Offset, reach: Option<Offset>) -> GuardResult {
    require(rules, Rule::CompactionCompleteReport, reach.is_some_and(|reach| reach <= cleaned))
}

/// The removal bound, given a report for each assigned replica, in sync or not.
pub fn removal_bound<Offset: Ord + Default>(reports: impl IntoIterator<Item = Offset>) -> Offset {
    reports.into_iter().min().unwrap_or_default()
}

/// A leader may announce no higher removal bound than its reports allow. Tombstones are the first thing that a higher
/// one would remove too early.
pub fn may_announce<Offset: Ord>(rules: Rules, bound: Offset, allowed: Offset) -> GuardResult {
    may_remove_tombstones(rules, bound, allowed)
}

/// A cleaner run must remove the expired tombstones below the removal bound that its replica knows, as far as it has
/// `cleaned` them before. `limit` is where the run stops removing them.
pub fn uses_bound<Offset: Ord + Copy>(rules: Rules, limit: Offset, bound: Offset, cleaned: Offset) -> GuardResult {
    require(rules, Rule::CompactionFollowersLearn, limit >= bound.min(cleaned))
}

/// The removal bound as a replica knows it.
pub fn known_bound<Offset: Default>(rules: Rules, bound: Offset, leads: bool) -> Offset {
    if leads || rules.holds(Rule::CompactionFollowersLearn) { bound } else { Offset::default() }
}

/// Tombstones below `end` may be removed only if every replica has removed the values that they delete.
pub fn may_remove_tombstones<Offset: Ord>(rules: Rules, end: Offset, bound: Offset) -> GuardResult {
    require(rules, Rule::CompactionKeepTombstones, end <= bound)
}

/// ABORT markers below `end` may be removed only if every replica has removed the aborted records.
pub fn may_remove_aborts<Offset: Ord>(rules: Rules, end: Offset, bound: Offset) -> GuardResult {
    require(rules, Rule::CompactionKeepAborts, end <= bound)
}

/// COMMIT markers below `end` whose records this replica has removed may be removed only if every replica has removed
/// those records too. The records that replaced them are below this replica's reach.
pub fn may_remove_commits<Offset: Ord>(rules: Rules, end: Offset, reach: Option<Offset>, bound: Offset) -> GuardResult {
    require(rules, Rule::CompactionKeepCommits, end <= bound && reach.is_some_and(|reach| reach <= bound))
}

/// A producer's first marker in the log may be removed, if it is a COMMIT, only while the log starts at 0. Otherwise the
/// records of its transaction may be below the log start here, and still be in the log of another replica, unless
/// this one is `alone`.
pub fn may_remove_first_commit<Offset: Default + Eq>(rules: Rules, log_start: Offset, alone: bool) -> GuardResult {
    require(rules, Rule::CompactionKeepFirstCommit, alone || log_start == Offset::default())
}

/// A broker may become a replica only without records from before its removal. The removal bound has not waited for it
/// since then, so it may have missed a tombstone or a marker.
pub fn may_return(rules: Rules, has_old_records: bool) -> GuardResult {
    require(rules, Rule::CompactionDiscardOldLog, !has_old_records)
}
